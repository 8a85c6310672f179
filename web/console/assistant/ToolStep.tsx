import type { ReactNode } from 'react';
import type { components } from '../../client/gen/api';
import { number } from '../i18n';
import { Icon } from '../ui/Icon';
import { rich } from '../ui/rich';
import { argumentLines } from './argumentLines';
import { list, t } from './locales';
import './toolCall.css';

type Step = Omit<components['schemas']['ToolNote'], 'call'>;

const TONES: Partial<Record<Step['state'], string>> = {
  awaiting_approval: 'warn',
  done: 'ok',
  failed: 'bad',
  unknown: 'bad',
};

/** The tool of a call, its state, the reason for that, and how long the request took. */
export function ToolStep({ step: { name, title, state, reason, status, took_ms: ms } }: { step: Step }) {
  const details = [
    title && name,
    reason && (list('toolReasons')[reason] ?? reason),
    status && state !== 'done' && t('toolStatus', { status: String(status) }),
    ms && t('toolTook', { ms: number(ms) }),
  ].filter(Boolean);
  return (
    <span className="tool-step">
      <b>
        <bdi>{title ?? name ?? t('toolWithoutName')}</bdi>
      </b>{' '}
      <span className={`chip ${TONES[state] ?? ''}`}>{list('toolStates')[state] ?? state}</span>{' '}
      {details.length > 0 && <span>{details.join(' · ')}</span>}
    </span>
  );
}

/** Escapes the characters that could hide a part of the arguments, or show it in another order. */
const escapeInvisible = (text: string) => text.replace(/\p{Cf}/gu, (c) => `\\u{${c.codePointAt(0)!.toString(16)}}`);

interface TextProps {
  kind: 'arguments' | 'result';
  text: string;
  labels?: Step['labels'];
  /** What stands beside the label. */
  children?: ReactNode;
}

/** The arguments or the result of a call, as plain text. */
export function ToolText({ kind, text, labels, children }: TextProps) {
  return (
    <div className="tool-text">
      <div className="row">
        <span>{t(kind === 'arguments' ? 'toolArguments' : 'toolResult')}</span>
        {children}
      </div>
      {text !== '' && <pre dir="ltr">{kind === 'arguments' ? escapeInvisible(argumentLines(text, labels)) : text}</pre>}
    </div>
  );
}

/** How the customer was verified when a change was proposed. `step` is the first one of the call. */
export function ToolProof({ step }: { step: Step | undefined }) {
  if (!step?.proof) return null;
  const proven = step.proof !== 'none';
  return (
    <p className="tool-proof">
      <Icon name={proven ? 'shield' : 'oct'} className={proven ? 'sm t-ok' : 'sm'} />
      <span>
        {step.proof === 'code'
          ? rich(t('toolProofCode'), { email: <bdi>{step.email}</bdi> })
          : t(proven ? 'toolProofSignIn' : 'toolProofNone')}
      </span>
    </p>
  );
}
