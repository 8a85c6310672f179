import { useRef } from 'react';
import { flushSync } from 'react-dom';
import { Icon } from '../ui/Icon';
import { useEditorState } from './editorContext';
import { t } from './locales';
import { activeIn, idOf, type Key } from './model/config';
import { conditionText, type OverflowStep, stepsOf, timeText } from './model/overflow';
import { Order } from './Order';
import { Row } from './Row';
import { useField } from './useField';

const MAX_STEPS = 5;

/** The times of a step. A time that was set through the API is added to them. */
const TIMES = [0, 10, 20, 30, 45, 60, 90, 120, 180, 300, 600, 900, 1_800, 3_600].map((s) => s * 1_000);

/** The steps by which waiting chats move to other queues. */
export function OverflowField({ of: key }: { of: Key }) {
  const { config } = useEditorState();
  const b = useField(key, 'overflow');
  const list = useRef<HTMLUListElement>(null);
  const steps = stepsOf(b.value);
  const others = activeIn(config).filter((q) => q.id !== idOf(key));
  const change = (at: number, part: Partial<OverflowStep>) => b.set(steps.with(at, { ...steps[at]!, ...part }));
  const add = () => {
    flushSync(() => b.set([...steps, { queue: others[0]!.id, after_ms: 60_000 }]));
    list.current?.querySelector<HTMLElement>('li:last-child select')?.focus();
  };
  return (
    <Row b={b} group below titled>
      <ul className="asked" ref={list}>
        {steps.map((step, i) => (
          <li key={i}>
            <select
              className="in"
              aria-label={t('overflowQueueOf', { n: i + 1 })}
              value={step.queue}
              onChange={(e) => change(i, { queue: e.target.value })}
            >
              {!others.some((q) => q.id === step.queue) && <option value={step.queue}>{t('pickQueue')}</option>}
              {others.map((q) => (
                <option key={q.id} value={q.id} dir="auto">
                  {q.name}
                </option>
              ))}
            </select>
            <select
              className="in"
              aria-label={t('overflowTimeOf', { n: i + 1 })}
              value={step.after_ms ?? 0}
              onChange={(e) => change(i, { after_ms: Number(e.target.value) || undefined })}
            >
              {[...new Set([...TIMES, step.after_ms ?? 0])]
                .sort((x, y) => x - y)
                .map((ms) => (
                  <option key={ms} value={ms}>
                    {timeText(ms)}
                  </option>
                ))}
            </select>
            <select
              className="in"
              aria-label={t('overflowConditionOf', { n: i + 1 })}
              value={step.when ?? ''}
              onChange={(e) => change(i, { when: (e.target.value || undefined) as OverflowStep['when'] })}
            >
              {([undefined, 'full', 'closed', 'unstaffed'] as const).map((when) => (
                <option key={when ?? ''} value={when ?? ''}>
                  {conditionText({ ...step, when })}
                </option>
              ))}
            </select>
            <span className="ends">
              <Order name={t('overflowStep', { n: i + 1 })} list={steps} at={i} put={b.set} />
            </span>
          </li>
        ))}
      </ul>
      <button
        type="button"
        className="btn sm"
        disabled={others.length === 0 || steps.length >= MAX_STEPS}
        onClick={add}
      >
        <Icon name="plus" className="sm" />
        {t('addOverflowStep')}
      </button>
      {others.length === 0 && <p className="hint">{t('overflowNeedsQueue')}</p>}
    </Row>
  );
}
