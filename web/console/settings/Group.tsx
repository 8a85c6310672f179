import type { ReactNode } from 'react';
import { useEditorState } from './editorContext';
import { Controls } from './Fields';
import { t } from './locales';
import { type Key, kindOf, same } from './model/config';
import { field } from './model/fields';
import { isInert } from './model/overruled';
import { Section, type SectionProps } from './Section';
import { useValueText } from './useValueText';

interface Props extends Omit<SectionProps, 'children'> {
  of: Key;
  /** The settings, in their order. */
  names: readonly string[];
  /** The line while all settings have their defaults. */
  plain?: string;
  /** The controls, if they are not the usual ones. */
  children?: ReactNode;
}

/** A folded section. Its line states the settings that differ from their defaults, or else the first one. */
export function Group({ of: key, names, summary, plain, children, ...section }: Props) {
  const { config, edits } = useEditorState();
  const words = useValueText();
  if (!config) return null;
  const of = edits.of(config, key) ?? {};
  const fields = names.map((name) => field(kindOf(key), name));
  const effective = fields.filter((f) => !isInert(config, edits, key, f.name));
  const set = effective.filter(
    (f) => !same(of[f.name], undefined, f.name) && f.write(of[f.name]) !== f.write(undefined),
  );
  const line = (set.length > 0 ? set : effective.slice(0, 1)).map((f) => {
    const value = words(key, f.name, of[f.name]);
    if (f.type === 'flag' && of[f.name] && fields.length > 1) return f.label;
    return fields.length === 1 || f.label.startsWith(section.title)
      ? value
      : t('labelValue', { label: f.label, value });
  });
  return (
    <Section
      {...section}
      summary={
        <>
          {!edits.fresh.has(key) && names.some((name) => edits.edit(key, name)) && (
            <span className="was">{t('notSaved')}</span>
          )}
          {summary ?? ((set.length === 0 && plain) || line.join(' · '))}
        </>
      }
    >
      {children ?? <Controls of={key} names={names} />}
    </Section>
  );
}
