import { Refusal } from '@parley/client';
import { type Key, t } from '../lists/locales';
import { errorText } from '../session/errorText';

/** Refusals about the agent who was to get a conversation, as sentences with the agent's name. */
const AGENT: Record<string, { other: Key; you: Key }> = {
  full: { other: 'agentFull', you: 'youFull' },
  offline: { other: 'agentOffline', you: 'youOffline' },
  on_call: { other: 'agentOnCall', you: 'youOnCall' },
  on_break: { other: 'agentOnBreak', you: 'youOnBreak' },
  not_accepting: { other: 'agentNotAccepting', you: 'youNotAccepting' },
  not_member: { other: 'agentNotMember', you: 'youNotMember' },
};

/** `Jonas Berger is on a call`; undefined if the refusal is not about the agent. agent '': the reader. */
export function aboutAgent(error: unknown, agent: string, queue: string): string | undefined {
  const why = error instanceof Refusal ? AGENT[error.code] : undefined;
  return why && t(agent === '' ? why.you : why.other, { name: agent, queue });
}

/** Why an agent did not get a conversation. */
export function assignRefusal(error: unknown, agent: string, queue: string): string {
  return aboutAgent(error, agent, queue) ?? errorText(error);
}
