import { GainMark, ImportPreview, rowFaultText } from '../files/ImportPreview';
import { ImportSheet } from '../files/ImportSheet';
import { t as files } from '../files/locales';
import { type OpenFile, useSource } from '../files/source';
import { t } from '../supervise/locales';
import { useEditor } from './editorContext';
import { type Agent, keyOf, type Queue } from './model/config';
import { type Fault, readGrid } from './model/grid';
import { rankOf, withRank } from './model/members';

const FAULTS = { column: 'gridColumn', agent: 'gridAgent', twice: 'gridTwice', rank: 'gridRank' } as const;

const faultText = (f: Fault) =>
  f.what === 'cells' || f.what === 'quote'
    ? rowFaultText({ ...f, what: f.what })
    : t(FAULTS[f.what], { row: f.row, name: f.name });

/** The ranks that a file changes. They are entered in the grid, and saved with the save bar. */
export function GridImport({
  file,
  agents,
  queues,
  close,
}: {
  file: OpenFile;
  agents: readonly Agent[];
  queues: readonly Queue[];
  close: () => void;
}) {
  const editor = useEditor();
  const source = useSource(file);
  const found = readGrid(source.text, agents, queues);
  const places = found?.places ?? [];
  const apply = () => {
    for (const p of places)
      editor.each([keyOf('agent', p.agent)], 'queues', (a) =>
        withRank((a as unknown as Agent).queues, p.queue, p.rank),
      );
  };
  const rank = (n: number | null | undefined) => String(n ?? t('gridNoRank'));
  return (
    <ImportSheet name={file.name} action={t('gridApply')} run={places.length > 0 ? apply : null} close={close}>
      <ImportPreview
        source={source}
        problem={found ? undefined : t('noLoginColumn')}
        summary={places.length === 0 ? t('fileChangesNothing') : t('fileChanges', { n: places.length })}
        faults={found?.faults.map(faultText) ?? []}
        columns={[files('rowNumber'), t('gridWho'), t('queue'), t('gridRankNow'), t('gridRankNew')]}
        rows={places}
        cells={(p) => {
          const agent = agents.find((a) => a.id === p.agent)!;
          return [
            p.row,
            agent.name,
            queues.find((q) => q.id === p.queue)!.name,
            rank(rankOf(agent, p.queue)),
            rankOf(agent, p.queue) === undefined ? (
              <>
                {rank(p.rank)} <GainMark>{files('gainJoins')}</GainMark>
              </>
            ) : (
              rank(p.rank)
            ),
          ];
        }}
      />
    </ImportSheet>
  );
}
