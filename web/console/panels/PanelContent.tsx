import type { components } from '../../client/gen/api';
import { t } from './locales';
import './panels.css';

export type Content = components['schemas']['PanelOK'];
export type Button = components['schemas']['PanelButton'];

interface Props {
  content: Content;
  /** Undefined while no button can be pressed. */
  press?: ((button: Button) => void) | undefined;
}

/** The server passes a boolean on as its text in JSON. */
const shown = (value: string) => (value === 'true' ? t('panelYes') : value === 'false' ? t('panelNo') : value);

/** The fields, links and buttons of a panel. All of it is text, and the server has checked the links. */
export function PanelContent({ content, press }: Props) {
  if (content.sections.length === 0 && !content.message) return <p className="meta">{t('panelEmpty')}</p>;
  return content.sections.map(({ title, fields, links, buttons }, n) => (
    <div key={n} className="panel-section">
      {title && <h3 dir="auto">{title}</h3>}
      {fields && (
        <dl className="kv">
          {fields.flatMap(({ label, value, url }, i) => [
            <dt key={`label ${i}`}>
              <bdi>{label}</bdi>
            </dt>,
            <dd key={`value ${i}`}>
              {url ? <Outside url={url} label={shown(value) || url} /> : <bdi>{shown(value)}</bdi>}
            </dd>,
          ])}
        </dl>
      )}
      {links?.map((link, i) => (
        <Outside key={i} {...link} />
      ))}
      {buttons && (
        <div className="row">
          {buttons.map((button, i) => (
            <button
              key={i}
              type="button"
              className="btn sm"
              aria-disabled={!press}
              onClick={(e) => e.detail < 2 && press?.(button)}
            >
              <bdi className="cut" title={button.label}>
                {button.label}
              </bdi>
            </button>
          ))}
        </div>
      )}
    </div>
  ));
}

function Outside({ url, label }: { url: string; label: string }) {
  return (
    <a href={url} title={url} target="_blank" rel="noopener noreferrer">
      <bdi>{label}</bdi>
    </a>
  );
}
