import { type FocusEvent, Fragment, type ReactNode, useState } from 'react';
import { Link } from 'react-router';
import { Strips } from '../shell/Strips';
import { Icon, type IconName } from '../ui/Icon';
import { Empty, Skeleton } from '../ui/Placeholders';
import { Conflicts } from './Conflicts';
import { useEditor, useEditorState } from './editorContext';
import { EmptiedQueues } from './EmptiedQueues';
import { BarPlace } from './FormBar';
import { Leavers } from './Leavers';
import { t } from './locales';
import { type Key } from './model/config';
import { ObjectActions } from './ObjectActions';
import { useReveal } from './reveal';
import { SaveBar } from './SaveBar';
import { Unsaved } from './Unsaved';

interface Props {
  /** The parent pages, from the settings down, each with its name and address. */
  crumbs: readonly (readonly [string, string])[];
  title: string;
  /** The object that the page edits; the title shows whether it has unsaved changes. */
  of?: Key;
  /** Buttons beside the title. They appear when the configuration is loaded, because an earlier click would do nothing. */
  actions?: ReactNode;
  /** Tabs above the form. */
  jump?: ReactNode;
  /** A live preview, in a panel beside the form. */
  preview?: ReactNode;
  /** The form takes the full width, as for a table. */
  full?: boolean;
  /** Placeholders are shown instead of the form. */
  loading?: boolean;
  children: ReactNode;
}

/** A page of the settings: its title, one column with the form, and the save bar. */
export function Page({ crumbs, title, of, actions, jump, preview, full = false, loading = false, children }: Props) {
  const { config, broken } = useEditorState();
  const editor = useEditor();
  const up = crumbs.at(-1);
  const [barPlace, setBarPlace] = useState<HTMLElement | null>(null);
  useReveal(of);
  const leaveField = (e: FocusEvent) => {
    const { typing } = editor.state;
    if (typing && !document.getElementById(typing)?.contains(e.relatedTarget)) editor.setTyping('');
  };
  return (
    <>
      <div className="top settop">
        {up && (
          <Link className="ib back1" to={up[1]} aria-label={t('backTo', { page: up[0] })}>
            <Icon name="cleft" />
          </Link>
        )}
        {crumbs.map(([name, to]) => (
          <Fragment key={to}>
            <Link className="crumb" to={to}>
              {name}
            </Link>
            <Icon name="cright" className="sm" />
          </Fragment>
        ))}
        <h1 className="cut" title={title} dir="auto">
          {title}
        </h1>
        {of && <Unsaved of={of} />}
        <span className="grow" />
        {config && actions}
        {of && <ObjectActions of={of} />}
        {config && <span className="meta num version">{t('versionN', { version: config.version })}</span>}
      </div>
      <Strips />
      {jump}
      <div className={`set ${full ? 'full' : ''}`} onBlur={leaveField}>
        {broken ? (
          <div className="form" role="alert">
            <Empty icon="oct" title={t('settingsNotRead')}>
              {broken}
              <br />
              <button type="button" className="btn" style={{ marginTop: 10 }} onClick={() => void editor.load()}>
                {t('tryAgain')}
              </button>
            </Empty>
          </div>
        ) : (
          <form className="form" aria-label={title} noValidate onSubmit={(e) => e.preventDefault()}>
            <Conflicts />
            <BarPlace value={barPlace}>{config && !loading ? children : <Skeleton rows={6} height={60} />}</BarPlace>
          </form>
        )}
        {preview && config && <aside className="preview">{preview}</aside>}
      </div>
      <Leavers />
      <EmptiedQueues />
      <SaveBar />
      <div ref={setBarPlace} className="bar-place" />
    </>
  );
}

/** Shown if an object does not exist, for example because it was deleted. */
export function Gone({ what, to, icon }: { what: string; to: string; icon: IconName }) {
  return (
    <Page crumbs={[[t('settings'), '/settings']]} title={t('notFound')}>
      <Empty icon={icon} title={t('noSuch', { what })}>
        {t('olderLink')}
        <br />
        <Link className="btn" style={{ marginTop: 10 }} to={to}>
          {t('showAllEntries')}
        </Link>
      </Empty>
    </Page>
  );
}
