import { useId, useState } from 'react';
import { compareNames } from '../format/names';
import { languageName } from '../offers/Offers';

/** The languages that are offered. Texts and articles can have any language, also one that the chat itself lacks. */
const CODES =
  'ar bg bn ca cs da de el en es et fa fi fr he hi hr hu id it ja ko lt lv ms nb nl pl pt ro ru sk sl sr sv th tr uk ur vi ' +
  'zh zh-Hant';

/**
 * A language, chosen from a list that typing narrows. value is its code; '' stands for what the placeholder says.
 * When the field is left, a code or the beginning of only one name is completed, and any other text is dropped.
 */
export function LanguageInput({
  value,
  set,
  without = [],
  ...input
}: {
  value: string;
  set: (code: string) => void;
  without?: readonly string[];
  placeholder: string;
  'aria-label'?: string;
}) {
  const list = useId();
  const [typed, setTyped] = useState<string | null>(null);
  const options = CODES.split(' ')
    .filter((code) => !without.includes(code))
    .map((code) => ({ code, name: languageName(code) }))
    .sort((a, b) => compareNames(a.name, b.name));
  const change = (text: string) => {
    const chosen = options.find(({ name }) => name.toLowerCase() === text.trim().toLowerCase());
    setTyped(chosen ? null : text);
    if (chosen || (text === '' && value)) set(chosen?.code ?? '');
  };
  const complete = () => {
    const text = typed?.trim().toLowerCase();
    setTyped(null);
    if (!text) return;
    const byCode = options.find(({ code }) => code.toLowerCase() === text);
    const byName = options.filter(({ name }) => name.toLowerCase().startsWith(text));
    if (byCode) set(byCode.code);
    else if (byName.length === 1) set(byName[0]!.code);
  };
  return (
    <>
      <input
        {...input}
        className="in"
        type="text"
        autoComplete="off"
        list={list}
        value={typed ?? (value && languageName(value))}
        onChange={(e) => change(e.target.value)}
        onBlur={complete}
      />
      <datalist id={list}>
        {options.map(({ code, name }) => (
          <option key={code} value={name} />
        ))}
      </datalist>
    </>
  );
}
