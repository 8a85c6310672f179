import './rating.css';
import { type Conv, Refusal, type Score } from '@parley/client';
import { useEffect, useRef, useState } from 'preact/hooks';
import { down, mail as envelope, meh, reply, sad, smile } from '../kit/conversationIcons';
import { check, oct } from '../kit/icons';
import { useCalm } from './hooks';
import { Icon } from './icon';
import { ratingText } from './ratingTexts';
import type { Session } from './session';
import { autoDir, t, errorText } from './i18n';

const FACES: [Score, string][] = [
  ['bad', sad],
  ['fine', meh],
  ['good', smile],
];

interface Props {
  session: Session;
  conv: Conv;
  /** Returns to the messages and the text field. */
  write: () => void;
  /** Saves the conversation as a text file. */
  keep: () => void;
  /** Sends it by e-mail; undefined if the inbox sends none. */
  mail?: () => void;
}

/** Asks the customer to rate the conversation. The answer can be changed for as long as the server accepts it. */
export function Rating({ session, conv, write, keep, mail }: Props) {
  // Score and comment are stored like the draft of a message, so that they are kept while the visitor looks at the
  // messages.
  const draft = `rating:${conv.conv}`;
  const chosen = `score:${conv.conv}`;
  const [score, setScore] = useState((session.drafts.get(chosen) || conv.score) as Score | undefined);
  const [comment, setComment] = useState(session.drafts.get(draft));
  const [state, setState] = useState<'asking' | 'sending' | 'thanks'>('asking');
  const [fault, setFault] = useState('');
  const thanked = state === 'thanks';
  const calm = useCalm(thanked);
  const box = useRef<HTMLDivElement & HTMLFormElement>(null);
  const wasThanked = useRef(thanked);
  // The button that was pressed is gone, so the focus moves to what has replaced it.
  useEffect(() => {
    if (wasThanked.current !== thanked && document.activeElement === document.body && session.host.focused)
      box.current?.querySelector<HTMLElement>('[role=status], :checked')?.focus();
    wasThanked.current = thanked;
  }, [thanked, session]);
  const name = conv.agent?.name.split(/\s/u)[0];

  function put(text: string): void {
    setComment(text);
    session.drafts.set(draft, text);
  }

  async function submit(event: Event): Promise<void> {
    event.preventDefault();
    if (state === 'sending') return;
    if (!score) return setFault(ratingText('chooseFirst'));
    setFault('');
    setState('sending');
    try {
      await rate(session, score, comment.trim());
      session.drafts.set(draft, '');
      session.drafts.set(chosen, '');
      setState('thanks');
    } catch (error) {
      setState('asking');
      setFault(
        t('notSentBecause', { reason: error instanceof Refusal ? errorText(error.code, error.message) : t('notDone') }),
      );
    }
  }

  const after = (
    <div class="pair">
      <button class="btn" type="button" onClick={keep}>
        <Icon of={down} small />
        {t('saveChat')}
      </button>
      {mail && (
        <button class="btn" type="button" onClick={mail}>
          <Icon of={envelope} small />
          {t('mailIt')}
        </button>
      )}
      <button class="btn" type="button" onClick={write}>
        <Icon of={reply} small />
        {t('writeAgain')}
      </button>
    </div>
  );
  if (thanked && score) {
    return (
      <div ref={box} class="pad thanks" style={calm}>
        <p role="status" tabIndex={-1}>
          <Icon of={check} /> {ratingText('thanks', { score: t(score) })}
        </p>
        <p class="meta">{ratingText('changeable')}</p>
        <button class="btn ghost" type="button" onClick={() => setState('asking')}>
          {ratingText('changeIt')}
        </button>
        {after}
      </div>
    );
  }
  return (
    <form ref={box} class="pad" style={calm} onSubmit={(e) => void submit(e)}>
      <h2 id="rq">{name ? ratingText('howWasWith', { name }) : ratingText('howWas')}</h2>
      <div class="faces" role="radiogroup" aria-labelledby="rq">
        {FACES.map(([value, face]) => (
          <label key={value} class={`${value} ${score === value ? 'on' : ''}`}>
            <input
              type="radio"
              name="score"
              value={value}
              checked={score === value}
              onChange={() => (setScore(value), setFault(''), session.drafts.set(chosen, value))}
            />
            <Icon of={face} />
            {t(value)}
          </label>
        ))}
      </div>
      <div>
        <label class="lbl" for="c">
          {ratingText('anythingToAdd')}
        </label>
        <textarea
          class="in"
          id="c"
          dir={autoDir(comment)}
          maxLength={2000}
          value={comment}
          onInput={(e) => put(e.currentTarget.value)}
        />
      </div>
      {fault && (
        <p class="err" role="alert">
          <Icon of={oct} small />
          {fault}
        </p>
      )}
      <button class="btn pri" type="submit" aria-disabled={state === 'sending'}>
        {ratingText('sendRating')}
      </button>
      {after}
    </form>
  );
}

/** Rates the conversation on screen. Errors: Refusal. */
async function rate(session: Session, score: Score, comment: string): Promise<void> {
  if (!session.conv) return;
  const { conv } = session.conv;
  session.rated = conv;
  await session.connection.call('rate', { conv, score, ...(comment && { comment }) });
  session.page.event('rating_submitted', { score });
}
