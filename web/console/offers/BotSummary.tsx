import { oneLine } from '../format/text';
import { Icon } from '../ui/Icon';

/** A line about a call, as engine/conversation/summary.go writes it: name, arguments and outcome. */
const CALL = /^- ([\w-]+) `\{([^`]*?)\}?`(: [^`\n]+).*/gm;
/** The same, or the beginning at which a long summary was cut. */
const CALL_OR_REST = /^- [\w-]+ `\{.*/gm;
const MAX_CALLS = 3;

/** Returns a call without its result, which the conversation shows. */
function callLabel([, name, json = '', outcome = '']: RegExpMatchArray): string {
  const args = json.replaceAll('":', ': ').replaceAll(',"', ', ').replaceAll('"', '');
  return `${name}${args && ` (${args})`}${outcome.trimEnd()}`;
}

/** The summary of a handover in an offer: the bot's text, and the first calls of its tools. */
export function BotSummary({ summary }: { summary: string }) {
  const calls = Array.from(summary.matchAll(CALL), callLabel);
  const text = oneLine(summary.replace(CALL_OR_REST, ''));
  const lines = [text, ...[...new Set(calls)].slice(0, MAX_CALLS)].filter(Boolean);
  return lines.map((line) => (
    <p key={line} className="bot-summary" dir="auto" title={line}>
      <Icon name="bot" className="sm" /> {line}
    </p>
  ));
}
