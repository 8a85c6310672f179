import { oneLine } from '../format/text';
import { Icon } from '../ui/Icon';

/**
 * A line about a call, as engine/conversation/summary.go writes it. The group has title, arguments and outcome, but not
 * the result, which the conversation shows.
 */
const CALL =
  /^- ((?:[^`\n]|`[^`\n]*`)*?: (?:done|not done|sent|awaiting approval|failed|unknown|rejected)\b[^`\n]*).*/gm;
const MAX_CALLS = 3;

/** The summary of a handover in an offer: the bot's text, and the first calls of its tools. */
export function BotSummary({ summary }: { summary: string }) {
  const calls = Array.from(summary.matchAll(CALL), ([, call]) => call!.replaceAll('`', '').trimEnd());
  const text = oneLine(summary.replace(CALL, ''));
  const lines = [text, ...[...new Set(calls)].slice(0, MAX_CALLS)].filter(Boolean);
  return lines.map((line) => (
    <p key={line} className="bot-summary" dir="auto" title={line}>
      <Icon name="bot" className="sm" /> {line}
    </p>
  ));
}
