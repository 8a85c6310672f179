import { type ReactNode, useState } from 'react';
import { Link, Navigate, useNavigate, useParams } from 'react-router';
import { sortedByName } from '../format/names';
import { address } from '../root';
import { errorText } from '../session/errorText';
import type { Result } from '../session/subscriptions';
import { t as settingsText } from '../settings/locales';
import { Gone, Page } from '../settings/Page';
import { Icon } from '../ui/Icon';
import { Empty, Skeleton } from '../ui/Placeholders';
import { Credentials, type Secrets } from './Credentials';
import { t } from './locales';
import type { ManageEvents } from './Manage';
import './integrations.css';

export interface Entry {
  id?: string | undefined;
  name?: string | undefined;
}

export interface FormProps<T, L> {
  /** Undefined for a new one. */
  entry: T | undefined;
  list: L;
  /** The credentials of a new entry are shown, and those of another one only with `show`. */
  saved: (credentials: Secrets & { id: string }, show?: boolean) => void;
}

interface Props<T, L> {
  /** The address of the list. An entry is at `path/:id`, and a new one at `path/new`. */
  path: string;
  /** The page of the manual. */
  help: string;
  texts: { title: string; hint: string; create: string; none: string };
  subscription: Result<L> & { refresh: () => void };
  entries: (list: L) => T[];
  /** What the list shows below the name of an entry. */
  summary: (entry: T) => ReactNode;
  form: (props: FormProps<T, L>) => ReactNode;
  /** What the page of a saved entry shows below its form, such as `Attempts` and `Manage`. */
  details: (entry: T & { id: string }, events: ManageEvents) => ReactNode;
}

/** The list of one kind of integrations, and the page of each. A form has its own button in place of the save bar. */
export function IntegrationsPage<T extends Entry, L>(props: Props<T, L>) {
  const { path, texts } = props;
  const { id } = useParams();
  const navigate = useNavigate();
  const { value: list, error, refresh } = props.subscription;
  const [created, setCreated] = useState<(Secrets & { id: string }) | null>(null);
  const [deletedId, setDeletedId] = useState('');
  const entries = list === undefined ? undefined : sortedByName(props.entries(list));
  const entry = entries?.find((one) => one.id === id);
  const home = [settingsText('settings'), '/settings'] as const;
  const fault = error && (
    <p className="fault" role="alert">
      {errorText(error)}{' '}
      <button type="button" className="btn sm" onClick={refresh}>
        {settingsText('tryAgain')}
      </button>
    </p>
  );
  const loading = !error && <Skeleton rows={3} height={56} />;
  if (id === undefined) {
    return (
      <Page
        crumbs={[home]}
        title={texts.title}
        actions={
          <Link className="btn sm" to={`${path}/new`}>
            <Icon name="plus" className="sm" />
            {texts.create}
          </Link>
        }
      >
        <p className="hint integrations-hint">
          {texts.hint}{' '}
          <a href={`${address()}/help/${props.help}`} target="_blank" rel="noopener">
            {t('integrationGuide')}
          </a>
        </p>
        {fault}
        {!entries ? (
          loading
        ) : entries.length === 0 ? (
          <Empty icon="link" title={texts.none} />
        ) : (
          <ul className="integrations" aria-label={texts.title}>
            {entries.map((one) => (
              <li key={one.id}>
                <Link to={`${path}/${one.id}`} dir="auto">
                  {one.name}
                </Link>
                {props.summary(one)}
              </li>
            ))}
          </ul>
        )}
      </Page>
    );
  }
  // The form is removed first, so that it does not ask about its unsaved changes.
  if (id === deletedId) return <Navigate to={path} replace />;
  const fresh = created?.id === id ? created : null;
  if (entries && !entry && id !== 'new' && !fresh) return <Gone what={t('anIntegration')} to={path} icon="link" />;
  const saved: FormProps<T, L>['saved'] = (credentials, show) => {
    refresh();
    if (!entry || show) setCreated(credentials);
    if (!entry) void navigate(`${path}/${credentials.id}`, { replace: true });
  };
  const events: ManageEvents = {
    replaced: (secrets) => setCreated({ ...fresh, ...secrets, id }),
    deleted: () => (refresh(), setDeletedId(id)),
  };
  return (
    <Page crumbs={[home, [texts.title, path]]} title={id === 'new' ? texts.create : (entry?.name ?? texts.title)}>
      <div className="integration" key={id}>
        {fault}
        {fresh && (fresh.secret || fresh.token) && <Credentials secrets={fresh} close={() => setCreated({ id })} />}
        {list === undefined || (!entry && id !== 'new') ? loading : props.form({ entry, list, saved })}
        {entry && props.details({ ...entry, id }, events)}
      </div>
    </Page>
  );
}
