import { type ReactNode, useId, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { durationText } from '../format/units';
import { Icon } from '../ui/Icon';
import { t } from './locales';
import { LEVELS, MAX_NAME, MAX_REQUIREMENTS, type Requirement, type Skill, skillKey } from './skills';
import './skills.css';

interface ListProps<T> {
  value: readonly T[];
  /** The skills that agents have. */
  names: readonly string[];
  set: (value: T[]) => void;
}

/** Edits the skills of an agent. */
export function SkillList({ value, names, set }: ListProps<Skill>) {
  const others = names.filter((name) => !value.some((s) => skillKey(s.name) === skillKey(name)));
  return (
    <SkillRows value={value} set={set} add={t('addSkill')} fresh={{ name: '', level: 3 }}>
      {(skill, put) => (
        <>
          <NameInput name={skill.name} names={others} set={(name) => put({ ...skill, name })} />
          <select
            className="in"
            aria-label={t('levelOfSkill', { name: skill.name })}
            value={skill.level}
            onChange={(e) => put({ ...skill, level: Number(e.target.value) })}
          >
            {LEVELS.map((n) => (
              <option key={n} value={n}>
                {t('skillLevel', { n })}
              </option>
            ))}
          </select>
        </>
      )}
    </SkillRows>
  );
}

/** The times for which a skill can be required. A time that was set through the API is added to them. */
const TIMES = [10, 20, 30, 45, 60, 120, 180, 300, 600, 900, 1_800, 3_600, 7_200, 14_400, 86_400].map((s) => s * 1_000);

/** Edits the skills that a topic or a conversation requires. With `typed`, a name need not be one of names. */
export function RequirementList({ value, names, set, typed = false }: ListProps<Requirement> & { typed?: boolean }) {
  const unused = names.find((name) => !value.some((r) => skillKey(r.name) === skillKey(name)));
  const name = typed ? '' : (unused ?? names[0]);
  const fresh = name === undefined || value.length >= MAX_REQUIREMENTS ? undefined : { name };
  return (
    <SkillRows<Requirement> value={value} set={set} add={t('requireSkill')} fresh={fresh}>
      {(r, put) => {
        // The fields keep the server's order, because the settings compare values as text.
        const change = (part: Partial<Requirement>) => put({ name: r.name, level: r.level, for_ms: r.for_ms, ...part });
        return (
          <>
            {typed ? (
              <NameInput name={r.name} names={names} set={(next) => change({ name: next })} />
            ) : (
              <select
                className="in skill-name"
                aria-label={t('skillName')}
                value={r.name}
                onChange={(e) => change({ name: e.target.value })}
              >
                {(names.includes(r.name) ? names : [r.name, ...names]).map((one) => (
                  <option key={one} value={one} dir="auto">
                    {one}
                  </option>
                ))}
              </select>
            )}
            <select
              className="in"
              aria-label={t('levelOfSkill', { name: r.name })}
              value={r.level ?? 1}
              onChange={(e) => change({ level: e.target.value === '1' ? undefined : Number(e.target.value) })}
            >
              {LEVELS.map((n) => (
                <option key={n} value={n}>
                  {n === 1 ? t('anyLevel') : t('skillLevel', { n: `${n}+` })}
                </option>
              ))}
            </select>
            <select
              className="in"
              aria-label={t('timeOfSkill', { name: r.name })}
              value={r.for_ms ?? 0}
              onChange={(e) => change({ for_ms: Number(e.target.value) || undefined })}
            >
              {[...new Set([0, r.for_ms ?? 0, ...TIMES])]
                .sort((a, b) => a - b)
                .map((ms) => (
                  <option key={ms} value={ms}>
                    {ms === 0 ? t('requiredAlways') : t('requiredFor', { time: durationText(ms) })}
                  </option>
                ))}
            </select>
          </>
        );
      }}
    </SkillRows>
  );
}

/** A row of controls for each entry, and a button that adds `fresh`. The focus follows what is added or removed. */
function SkillRows<T extends { name: string }>({
  value,
  set,
  add,
  fresh,
  children,
}: Omit<ListProps<T>, 'names'> & {
  add: string;
  fresh: T | undefined;
  children: (entry: T, put: (entry: T) => void) => ReactNode;
}) {
  const box = useRef<HTMLDivElement>(null);
  const setAndFocus = (next: T[], selector: string) => {
    flushSync(() => set(next));
    box.current?.querySelector<HTMLElement>(selector)?.focus();
  };
  return (
    <div className="skill-rows" ref={box}>
      {value.map((entry, i) => (
        <div className="skill-row" key={i}>
          {children(entry, (next) => set(value.with(i, next)))}
          <button
            type="button"
            className="ib sm"
            aria-label={t('removeSkill', { name: entry.name })}
            title={t('remove')}
            onClick={() => setAndFocus(value.toSpliced(i, 1), '.btn')}
          >
            <Icon name="x" className="sm" />
          </button>
        </div>
      ))}
      {fresh && (
        <button
          type="button"
          className="btn sm ghost"
          data-first
          onClick={() => setAndFocus([...value, fresh], '.skill-row:last-of-type .skill-name')}
        >
          <Icon name="plus" className="sm" />
          {add}
        </button>
      )}
    </div>
  );
}

/** A name with suggestions. Spaces around it are shown while it is typed, and are never part of the value. */
function NameInput({ name, names, set }: { name: string; names: readonly string[]; set: (name: string) => void }) {
  const list = useId();
  const [typed, setTyped] = useState('');
  return (
    <>
      <input
        className="in skill-name"
        type="text"
        dir="auto"
        autoComplete="off"
        list={list}
        maxLength={MAX_NAME}
        aria-label={t('skillName')}
        placeholder={t('skillName')}
        value={typed.trim() === name ? typed : name}
        onChange={(e) => (setTyped(e.target.value), set(e.target.value.trim()))}
      />
      <datalist id={list}>
        {names.map((one) => (
          <option key={one} value={one} />
        ))}
      </datalist>
    </>
  );
}
