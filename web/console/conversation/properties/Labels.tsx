import type { Row } from '@parley/client';
import { type KeyboardEvent, useEffect, useId, useRef, useState } from 'react';
import { compareNames } from '../../format/names';
import { search } from '../../keyboard/paletteSearch';
import { t } from '../../lists/locales';
import type { Properties } from '../../session/centre';
import { useLive, useLiveState } from '../../session/context';
import { errorText } from '../../session/errorText';
import type { Label } from '../../settings/model/config';
import { Icon } from '../../ui/Icon';
import { Keys } from '../../ui/Keys';
import { Pager } from '../../ui/Pager';
import { Sheet } from '../../ui/Sheet';
import './labels.css';

/** Labels on a page of the picker. */
const PAGE = 30;

/** Identifies the conversation or customer to which labels and attributes belong. */
export type Subject = { conv: string } | { contact: string };

const NONE: Properties = {
  labels: [],
  attributes: [],
  required: {},
  partial: false,
  members: {},
  seeAll: [],
  teams: [],
  skills: [],
};

/** Returns the labels and attributes of the centre; empty until they are loaded. */
export function useProperties(): Properties {
  return useLiveState((s) => s.properties) ?? NONE;
}

/** The priorities with their names, the most urgent first. Normal is not shown in lists. */
export const PRIORITIES = {
  urgent: 'priorityUrgent',
  high: 'priorityHigh',
  normal: 'priorityNormal',
  low: 'priorityLow',
} as const;

const TONES = { urgent: 'bad', high: 'warn', low: '' };

/** The labels with the given ids, each in its colour, behind the priority if it is not normal. */
export function Chips({ ids = [], priority }: { ids?: readonly string[]; priority?: Row['priority'] }) {
  const { labels } = useProperties();
  return (
    <>
      {priority && (
        <span className={`chip lb ${TONES[priority]}`} title={t('convPriority')}>
          <span className="vh">{t('convPriority')}: </span>
          {t(PRIORITIES[priority])}
        </span>
      )}
      {ids
        .flatMap((id) => labels.find((l) => l.id === id) ?? [])
        .map((l) => (
          <Chip key={l.id} label={l} />
        ))}
    </>
  );
}

const Chip = ({ label: { name, color } }: { label: Label }) => (
  <bdi className={`chip lb ${color ?? ''}`} title={name}>
    {name}
  </bdi>
);

/** The sheet that changes the labels of a conversation, opened from its header. */
export function ConvLabels({ row, close }: { row: Row; close: () => void }) {
  return <LabelPicker of={{ conv: row.conv }} present={row.labels ?? []} close={close} />;
}

/** Changes the labels of one conversation or customer. */
export function LabelPicker({
  of,
  present,
  changed,
  close,
}: {
  of: Subject;
  present: readonly string[];
  changed?: () => void;
  close: () => void;
}) {
  const live = useLive();
  const toggle = (change: LabelChange) => {
    live.connection
      .call('label', { ...of, ...change })
      .then(changed, (error: unknown) => live.toast(`${t('labelsNotChanged')}. ${errorText(error)}`, { bad: true }));
  };
  return <LabelSheet present={present} toggle={toggle} close={close} several />;
}

/** One label that is added or removed, as the command `label` has it. */
export type LabelChange = { add: string[] } | { remove: string[] };

/** Changes a label of several conversations: it is removed if all of them have it, otherwise added. */
export function ManyLabels({
  of,
  run,
  close,
}: {
  of: readonly { labels?: readonly string[] }[];
  run: (change: LabelChange) => void;
  close: () => void;
}) {
  const present = (of[0]?.labels ?? []).filter((l) => of.every(({ labels }) => labels?.includes(l)));
  return <LabelSheet present={present} toggle={(change) => (close(), run(change))} close={close} />;
}

/**
 * Finds labels by their name or group. Enter adds or removes a label and closes the sheet; with several, Shift+Enter
 * keeps it open.
 */
function LabelSheet({
  present,
  toggle: change,
  close,
  several = false,
}: {
  present: readonly string[];
  toggle: (change: LabelChange) => void;
  close: () => void;
  several?: boolean;
}) {
  const { labels } = useProperties();
  const [typed, setTyped] = useState('');
  const [at, setAt] = useState(0);
  const list = useId();
  const box = useRef<HTMLDivElement>(null);
  useEffect(
    () => void box.current?.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'nearest' }),
    [at, typed],
  );
  const toggle = (id: string) => change(present.includes(id) ? { remove: [id] } : { add: [id] });
  const entries = labels
    .filter((l) => !l.archived || present.includes(l.id))
    .map((l) => ({
      id: l.id,
      name: l.name,
      group: l.group ?? '',
      also: l.group,
      icon: 'tag',
      label: l,
      run: () => toggle(l.id),
    }));
  const found = search(
    entries.sort((a, b) => compareNames(a.group, b.group)),
    typed,
    [],
    entries.length,
  );
  // The page is that of the active entry, so the arrow keys lead through all pages.
  const from = at - (at % PAGE);
  const drawn = found.slice(from, from + PAGE);
  const keys = (e: KeyboardEvent) => {
    const to = { ArrowDown: at + 1, ArrowUp: at - 1 }[e.key];
    if (to !== undefined) void (e.preventDefault(), setAt((to + found.length) % Math.max(1, found.length)));
    else if (e.key === 'Enter') {
      e.preventDefault();
      found[at]?.run();
      if (e.shiftKey) e.currentTarget.querySelector('input')?.select();
      else if (found[at]) close();
    }
  };
  return (
    <Sheet label={t('labels')} close={close} bare className="pal labelpick">
      <div className="q" onKeyDown={keys}>
        <Icon name="tag" />
        <input
          role="combobox"
          aria-expanded="true"
          aria-controls={list}
          aria-activedescendant={found[at] && `${list}-${at}`}
          aria-autocomplete="list"
          aria-label={t('findLabel')}
          placeholder={t('findLabel')}
          autoComplete="off"
          spellCheck={false}
          autoFocus
          value={typed}
          onChange={(e) => (setTyped(e.target.value), setAt(0))}
        />
        <kbd aria-hidden="true">Esc</kbd>
      </div>
      <div className="hits" role="listbox" id={list} aria-label={t('labels')} aria-multiselectable="true" ref={box}>
        {[...new Set(drawn.map((e) => e.group))].map((group) => (
          <div key={group} role="group" aria-label={group || t('labels')}>
            {group !== '' && (
              <div className="over cut" aria-hidden="true" dir="auto">
                {group}
              </div>
            )}
            {drawn.map(
              (e, i) =>
                e.group === group && (
                  <div
                    key={e.id}
                    role="option"
                    id={`${list}-${from + i}`}
                    aria-selected={from + i === at}
                    aria-checked={present.includes(e.id)}
                    className="hit"
                    onPointerMove={() => setAt(from + i)}
                    onClick={e.run}
                  >
                    <Icon name="check" />
                    <Chip label={e.label} />
                  </div>
                ),
            )}
          </div>
        ))}
      </div>
      <p className="meta none" role="status">
        {found.length > 0 ? '' : t(labels.length > 0 ? 'noLabelFound' : 'noLabelsYet')}
      </p>
      <div className="row foot meta">
        <Pager
          page={from / PAGE}
          size={PAGE}
          total={found.length}
          label={t('labels')}
          turn={(to) => setAt(to * PAGE)}
        />
        {several && (
          <>
            <Keys keys={['Shift', 'Enter']} />
            {t('enterForMore')}
          </>
        )}
        <button type="button" className="btn sm" onClick={close}>
          {t('close')}
        </button>
      </div>
    </Sheet>
  );
}
