import { ended } from './view';
import type { Conv, Who } from './wire';

/**
 * Whether the buttons of the latest message are shown. Those of a bot are not once it has handed the conversation over,
 * except the one that withdraws a change while that awaits approval.
 */
export function takesChoice(conv: Conv, author: Who, choices: readonly { value?: string }[] = []): boolean {
  const withdraws = choices.length === 1 && choices[0]!.value?.startsWith('parley:tool:');
  return author.kind === 'bot' && !withdraws ? conv.status === 'bot' : !ended(conv);
}
