// What an e-mail to a third party includes of the conversations that are merged into its own.
import { download, type Row, upload } from '@parley/client';
import type { Live } from '../session/live';
import { type ForwardForm, NOTHING, type SourceChoice, selected, seqsOf } from './forwardForm';
import { forwardable } from './useMessages';

/** Returns the merged conversations that the form shows, also those that are merged into them. */
function sourcesOf(live: Live, row: Row): Row[] {
  return (row.merged ?? []).flatMap(({ conv }) => {
    const source = live.store.state.rows.get(conv);
    return source && !source.deleted_at ? [source, ...sourcesOf(live, source)] : [];
  });
}

/** Returns what is selected in the merged conversations, and whether all of it is loaded. */
export function readSources(live: Live, row: Row, form: ForwardForm) {
  const choices: SourceChoice[] = [];
  let complete = true;
  for (const source of sourcesOf(live, row)) {
    const { conv } = source;
    const selection = form.sources[conv] ?? NOTHING;
    const thread = live.thread(conv);
    complete &&= seqsOf(selection).every((seq) => thread.reaches(seq));
    choices.push({ conv, ...selected(selection, forwardable(thread.events, source)) });
  }
  return { choices, complete };
}

/** Uploads the selected files to a conversation, because a message can only have files of its own. Errors: Refusal. */
export async function copyFiles({ access }: Live, choices: readonly SourceChoice[], to: string): Promise<void> {
  for (const { conv, files } of choices)
    for (const file of files) await upload(access, to, file.name, await download(access, conv, file));
}
