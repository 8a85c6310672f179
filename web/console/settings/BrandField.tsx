import { useEditor } from './editorContext';
import { useTyped } from './Fields';
import { t } from './locales';
import {
  contrast,
  inkOn,
  isColour,
  LEAST,
  LEAST_EDGE,
  nearestPassing,
  ratioText,
  SURFACE,
  tidyColour,
} from './model/contrast';
import { Row } from './Row';
import { useField } from './useField';

/** The widget's default colour; the dark scheme uses its own shade of it. */
const OWN = '#0b6c80';

const SEEN = {
  light: { good: 'standsOutLight', bad: 'hardOnLight' },
  dark: { good: 'standsOutDark', bad: 'hardOnDark' },
} as const;

/**
 * The field for the brand colour. It shows how readable text is on the colour, and its contrast with the chat in the
 * light and dark schemes.
 */
export function BrandField({ of: key }: { of: string }) {
  const editor = useEditor();
  const b = useField(key, 'brand');
  const typed = useTyped(b);
  const text = String(b.value ?? '');
  const colour = isColour(text) ? text : OWN;
  const { ink, ratio } = inkOn(colour);
  const better = nearestPassing(colour);
  const edges = (['light', 'dark'] as const).map((scheme) => ({ scheme, ratio: contrast(colour, SURFACE[scheme]) }));
  return (
    <Row b={b} below>
      <div className="colours">
        <input type="color" aria-label={t('pickColour')} value={colour} onChange={(e) => b.set(e.target.value)} />
        <div className={`in ${b.fault ? 'bad' : ''}`}>
          <input
            {...b.aria}
            {...typed}
            onBlur={() => (typed.onBlur(), b.type(tidyColour(b.text)))}
            type="text"
            spellCheck={false}
            autoComplete="off"
            placeholder={OWN}
            maxLength={9}
          />
          <span className="u">{text === '' ? t('defaultColour') : ''}</span>
        </div>
        <span className="swatch" style={{ background: colour, color: ink }} aria-hidden="true">
          {t('send')}
        </span>
        <span className={`chip ${ratio >= LEAST ? 'ok' : 'bad'}`}>{t('textRatio', { ratio: ratioText(ratio) })}</span>
      </div>
      {isColour(text) && better !== colour && (
        <p className="offer-shade">
          <span className="sw8" style={{ background: better }} aria-hidden="true" />
          <button type="button" className="btn sm" onClick={() => editor.set(key, 'brand', better)}>
            {t('takeShade', { colour: better, ratio: ratioText(inkOn(better).ratio) })}
          </button>
          <span className="hint">{t('nearestShade')}</span>
        </p>
      )}
      <p className="hint">
        {text === '' || text === OWN
          ? t('ownShade')
          : edges
              .map((e) => t(SEEN[e.scheme][e.ratio >= LEAST_EDGE ? 'good' : 'bad'], { ratio: ratioText(e.ratio) }))
              .join('. ')}
      </p>
    </Row>
  );
}
