import { type KeyboardEvent, type ReactNode, type RefObject, useState } from 'react';
import { t as canned } from '../canned/locales';
import { type Edit, formatText, type Style } from '../conversation/composer/formatText';
import { replaceText } from '../conversation/composer/replaceText';
import { useCommand, useTip } from '../keyboard/KeyListener';
import { Icon } from '../ui/Icon';
import { t } from './locales';
import { heading, table } from './markdown';

interface Props {
  box: RefObject<HTMLTextAreaElement | null>;
  choosePicture: () => void;
  /** Undefined while the centre has no inbox, and so no article has an address. */
  chooseArticle: (() => void) | undefined;
}

interface Tool {
  name: string;
  sign: ReactNode;
  run: () => void;
  /** The command whose key does the same. */
  command?: string;
}

/** The buttons that format an article. They are one tab stop, and the arrow keys move between them. */
export function Toolbar({ box, choosePicture, chooseArticle }: Props) {
  const tip = useTip();
  const [active, setActive] = useState(0);
  const apply = (edit: (text: string, from: number, to: number) => Edit) => () => {
    const field = box.current!;
    replaceText(field, edit(field.value, field.selectionStart, field.selectionEnd));
  };
  const format = (style: Style) => apply((text, from, to) => formatText(text, from, to, style));
  const level = (n: number) => apply((text, from, to) => heading(text, from, to, n));
  const columns = [1, 2].map((n) => t('tableColumn', { n }));
  const addTable = apply((text, _from, to) => table(text, to, columns));
  useCommand('bold', () => document.activeElement === box.current && format('bold')());
  useCommand('italic', () => document.activeElement === box.current && format('italic')());

  const tools: Tool[] = [
    { name: `${t('toolHeading')} (H2)`, sign: <b>H2</b>, run: level(2) },
    { name: `${t('toolSubheading')} (H3)`, sign: <b>H3</b>, run: level(3) },
    { name: t('bold'), sign: <b>B</b>, run: format('bold'), command: 'bold' },
    { name: t('italic'), sign: <i>I</i>, run: format('italic'), command: 'italic' },
    { name: canned('link'), sign: <Icon name="link" />, run: format('link') },
    { name: canned('bullets'), sign: <Icon name="list" />, run: format('bullets') },
    { name: canned('numbers'), sign: <Icon name="numbers" />, run: format('numbers') },
    { name: canned('code'), sign: '<>', run: format('code') },
    { name: t('toolTable'), sign: <Icon name="table" />, run: addTable },
    { name: t('toolPicture'), sign: <Icon name="picture" />, run: choosePicture },
  ];
  if (chooseArticle) tools.push({ name: t('toolArticleLink'), sign: <Icon name="file" />, run: chooseArticle });

  function moveFocus(event: KeyboardEvent) {
    const right = document.dir === 'rtl' ? -1 : 1;
    const targets = { ArrowRight: active + right, ArrowLeft: active - right, Home: 0, End: -1 };
    if (!(event.key in targets)) return;
    event.preventDefault();
    const buttons = [...event.currentTarget.querySelectorAll('button')];
    buttons.at(targets[event.key as keyof typeof targets] % buttons.length)!.focus();
  }

  return (
    <div className="article-toolbar" role="toolbar" aria-label={canned('formatting')} onKeyDown={moveFocus}>
      {tools.map(({ name, sign, run, command }, index) => (
        <button
          key={name}
          type="button"
          className="ib"
          aria-label={name}
          title={command ? tip(command, name) : name}
          tabIndex={index === active ? 0 : -1}
          onFocus={() => setActive(index)}
          onPointerDown={(e) => e.preventDefault()}
          onClick={run}
        >
          <span aria-hidden="true">{sign}</span>
        </button>
      ))}
    </div>
  );
}
