import type { ReactNode, RefObject } from 'react';
import { t } from '../../canned/locales';
import { t as main } from '../../i18n';
import { inText, useCommand, useTip } from '../../keyboard/KeyListener';
import { Icon } from '../../ui/Icon';
import { formatText, type Style } from './formatText';
import { replaceText } from './replaceText';
import './formatting.css';

interface Props {
  box: RefObject<HTMLTextAreaElement | null>;
}

/** The buttons that format the selected text. */
export function Formatting({ box }: Props) {
  const tip = useTip();
  const press = (style: Style) => () => {
    const field = box.current;
    if (!field || (document.activeElement !== field && inText(document.activeElement))) return false;
    replaceText(field, formatText(field.value, field.selectionStart, field.selectionEnd, style));
    return true;
  };
  useCommand('bold', press('bold'));
  useCommand('italic', press('italic'));
  const button = (style: Style, name: string, sign: ReactNode, title = name) => (
    <button
      type="button"
      className="ib sm"
      aria-label={name}
      title={title}
      onPointerDown={(e) => e.preventDefault()}
      onClick={press(style)}
    >
      <span aria-hidden="true">{sign}</span>
    </button>
  );
  return (
    <span className="fmt" role="group" aria-label={t('formatting')}>
      {button('bold', main('bold'), <b>B</b>, tip('bold', main('bold')))}
      {button('italic', main('italic'), <i>I</i>, tip('italic', main('italic')))}
      {button('struck', t('struck'), <s>S</s>)}
      {button('code', t('code'), '<>')}
      {button('link', t('link'), <Icon name="link" />)}
      {button('bullets', t('bullets'), <Icon name="list" />)}
      {button('numbers', t('numbers'), <Icon name="numbers" />)}
      {button('quote', t('quote'), '❝')}
    </span>
  );
}
