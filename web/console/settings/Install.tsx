import { useState } from 'react';
import { copyText } from '../../kit/copy';
import { helpCentreAddress } from '../articles/links';
import { address, ROOT } from '../root';
import { Icon } from '../ui/Icon';
import { t } from './locales';
import { Section } from './Section';

/** Returns the HTML that a site adds to its pages. The key is not secret. */
export function snippet(origin: string, inbox: string, proactive: boolean): string {
  const chat = `<script async src="${origin}/widget.js" data-key="${inbox}"></script>`;
  return proactive ? `${chat}\n<script async src="${origin}/proactive.js?key=${inbox}"></script>` : chat;
}

/** Returns a link that opens the chat of the page that it stands in, or else the hosted page. */
function link(page: string, inside: string): string {
  return `<a href="${page}" data-parley>${inside}</a>`;
}

export function Install({
  id,
  fresh,
  origins,
  proactive,
  remembers,
}: {
  id: string;
  fresh: boolean;
  origins: readonly string[];
  proactive: boolean;
  /** The inbox has remember_on_site. */
  remembers: boolean;
}) {
  const text = snippet(address(), id, proactive);
  const lines = t(proactive ? 'linesWord' : 'lineWord');
  const page = `${address()}/chat/${id}`;
  const own = [t('linkText'), `<img src="${page}.svg" alt="${t('linkText')}" width="32" height="32">`]
    .map((inside) => link(page, inside))
    .join('\n');
  return (
    <>
      <Section id="snippet" title={t('onYourSite')} means={proactive ? t('twoLinesMean') : t('oneLineMeans')}>
        {fresh ? (
          <p className="hint wide">{t('saveInboxFirst')}</p>
        ) : (
          <div className="wide">
            <pre className="code" tabIndex={0} aria-label={t('linesToPaste', { lines })}>
              {text}
            </pre>
            <div className="row">
              <Copy text={text} what={lines} />
              <a className="btn sm" href={`${ROOT}shop/?key=${id}`} target="_blank" rel="noreferrer">
                {t('tryOnPage')}
              </a>
            </div>
          </div>
        )}
      </Section>
      {!fresh && (
        <>
          <Section id="page" title={t('hostedPage')} means={t('hostedMeans')}>
            <div className="wide">
              <pre className="code" tabIndex={0} aria-label={t('hostedAddress')}>
                {page}
              </pre>
              <div className="row">
                <Copy text={page} what={t('addressWord')} />
                <a className="btn sm" href={page} target="_blank" rel="noreferrer">
                  {t('openIt')}
                </a>
              </div>
            </div>
          </Section>
          <Section id="help-centre" title={t('helpCentre')} means={t('helpCentreMeans')}>
            <div className="wide">
              <pre className="code" tabIndex={0} aria-label={t('helpCentre')}>
                {helpCentreAddress(id)}
              </pre>
              <div className="row">
                <Copy text={helpCentreAddress(id)} what={t('addressWord')} />
                <a className="btn sm" href={helpCentreAddress(id)} target="_blank" rel="noreferrer">
                  {t('openHelpCentre')}
                </a>
              </div>
            </div>
          </Section>
          <Section id="links" title={t('ownLinks')} means={t('ownLinksMean')}>
            <div className="wide">
              <pre className="code" tabIndex={0} aria-label={t('ownLinks')}>
                {own}
              </pre>
              <div className="row">
                <Copy text={own} what={t('linesWord')} />
                <img src={`${page}.svg`} alt="" width="28" height="28" />
              </div>
              <p className="hint">{t('ownLinksWork')}</p>
            </div>
          </Section>
        </>
      )}
      <Section id="policy" title={t('strictPages')} means={t('strictMeans')}>
        <div className="wide">
          <p className="hint">{t('twoSources')}</p>
          <pre
            className="code"
            tabIndex={0}
            aria-label={t('policySources')}
          >{`script-src ${location.origin}\nframe-src ${location.origin} blob:`}</pre>
        </div>
      </Section>
      <Section id="where" title={t('whereItWorks')} means={t('setUnderPrivacy')}>
        <p className="wide">
          {origins.length === 0 ? t('onAnySite') : t('onTheseSites', { sites: origins.join(', ') })}
        </p>
        {remembers && <p className="wide">{t('rememberMeans')}</p>}
      </Section>
    </>
  );
}

/**
 * A button that copies a text and confirms it. If the browser does not allow that, it asks the user to select and
 * copy the text.
 */
export function Copy({ text, what, primary = false }: { text: string; what: string; primary?: boolean }) {
  const [said, setSaid] = useState('');
  const copy = async () => {
    try {
      await copyText(text);
      setSaid(t('copied'));
    } catch {
      setSaid(t('markAndCopy'));
    }
    setTimeout(() => setSaid(''), 4_000);
  };
  return (
    <>
      <button type="button" className={`btn sm ${primary ? 'pri' : ''}`} onClick={() => void copy()}>
        <Icon name="copy" className="sm" />
        {t('copyThe', { what })}
      </button>
      <span className="meta" role="status">
        {said}
      </span>
    </>
  );
}
