import type { Ref } from 'react';
import { blank } from '../../kit/blank';
import { languageAttributes } from '../../kit/document';
import { DocumentView } from '../ui/DocumentView';
import type { Form } from './article';
import { t } from './locales';
import type { Rendering } from './useRendering';

interface Props extends Rendering {
  form: Form;
  /** The element that scrolls. */
  ref?: Ref<HTMLDivElement>;
}

/** Shows an article as its readers see it. */
export function Preview({ form: { title, text }, rendered, error, ref }: Props) {
  return (
    <div className="article-preview">
      <span className="lbl">{t('articlePreview')}</span>
      <div ref={ref} className="article-paper" role="group" aria-label={t('articlePreview')} tabIndex={0}>
        {error && <p className="t-bad">{t('previewOutdated', { why: error })}</p>}
        {!blank(title) && (
          <h2 dir={languageAttributes(rendered ?? {}).dir} translate="no">
            {title}
          </h2>
        )}
        {blank(text) && <p className="hint">{t('previewEmpty')}</p>}
        {!blank(text) && rendered && <DocumentView article={rendered} />}
      </div>
    </div>
  );
}

/** Scrolls the preview by the same share as the text, so that both show about the same place. */
export function scrollAlong(source: HTMLElement, preview: HTMLElement): void {
  const range = (element: HTMLElement) => element.scrollHeight - element.clientHeight;
  preview.scrollTop = (source.scrollTop / Math.max(1, range(source))) * range(preview);
}
