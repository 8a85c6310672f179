import { ended } from './view';
import type { Conv, Who } from './wire';

type Choices = readonly { value?: string }[];

/** Whether these are the one button with which a customer withdraws a change. */
export function withdraws(choices: Choices = []): boolean {
  return choices.length === 1 && choices[0]!.value?.startsWith('parley:tool:') === true;
}

/**
 * Whether the buttons of the latest message are shown. Those of a bot are not once it has handed the conversation over.
 * The button that withdraws a change is shown while that awaits approval, also after later messages.
 */
export function takesChoice(conv: Conv, author: Who, choices?: Choices): boolean {
  if (withdraws(choices)) return conv.awaits_approval === true;
  return author.kind === 'bot' ? conv.status === 'bot' : !ended(conv);
}
