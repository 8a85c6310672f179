import { ended } from './view';
import type { Conv, Who } from './wire';

/** Whether the buttons of the latest message are shown. Those of a bot are not once it has handed the conversation over. */
export function takesChoice(conv: Conv, author: Who): boolean {
  return author.kind === 'bot' ? conv.status === 'bot' : !ended(conv);
}
