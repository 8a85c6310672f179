import type { Choice } from '@parley/client';
import { unmarked } from '../kit/markup';
import type { Session } from './session';

interface Props {
  session: Session;
  /** The text and the seq of the message. */
  question: string;
  seq: number;
  choices: Choice[];
}

/** The buttons of a message. A press sends a message, and no button works while that is on its way. */
export function Choices({ session, question, seq, choices }: Props) {
  function press(e: MouseEvent, { label, value = label }: Choice): void {
    const conv = session.current!;
    // The second click of a double click may hit a button of the next message, because a bot answers at once.
    if (e.detail > 1 || session.outbox.of(conv).some((item) => item.state !== 'failed')) return;
    // From the log, Tab leads to the next buttons. The text field would open the keyboard of a phone.
    (e.currentTarget as HTMLElement).closest<HTMLElement>('.wb')!.focus({ preventScroll: true });
    session.outbox.post(conv, { text: label, choice: { seq, value } });
  }
  return (
    <div class="choices" role="group" aria-label={unmarked(question)}>
      {choices.map((choice) => (
        <button key={choice.value} type="button" class="btn" dir="auto" onClick={(e) => press(e, choice)}>
          {choice.label}
        </button>
      ))}
    </div>
  );
}
