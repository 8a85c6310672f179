import type { Part } from '../conversation/timeline/activity';

/** Shows the sentence of a rule or a policy, with its values in bold. */
export function SentenceText({ parts }: { parts: readonly Part[] }) {
  return parts.map((part, i) =>
    typeof part === 'string' ? (
      part
    ) : (
      <b key={i}>
        <bdi>{part.b}</bdi>
      </b>
    ),
  );
}
