import { Navigate, Route, Routes } from 'react-router';
import './settings.css';
import { Empty } from '../view/bits';
import { useLive, useLiveState } from '../view/context';
import { page } from '../view/later';
import { t } from '../words/settings';
import { AgentsPage } from './agents';
import { Begin } from './begin';
import { BenchProvider } from './bench-context';
import { CentrePage } from './centre';
import { InboxPage } from './inbox';
import { InboxesPage } from './inboxes';
import { Leave } from './leave';
import { LabelsPage, PropertyPage } from './properties';
import { QueuePage } from './queue';
import { QueuesPage } from './queues';

const ArticlesPage = page(
  'supervise',
  () => import('./articles'),
  (m) => m.ArticlesPage,
);
const AuditPage = page(
  'supervise',
  () => import('./audit'),
  (m) => m.AuditPage,
);
const GridPage = page(
  'supervise',
  () => import('./grid'),
  (m) => m.GridPage,
);

/** What supervisors can open, too. */
const SHARED = (
  <>
    <Route path="articles" element={<ArticlesPage />} />
    <Route path="queues" element={<QueuesPage />} />
    <Route path="queues/:id" element={<QueuePage />} />
    <Route path="members" element={<GridPage />} />
  </>
);

/** The settings of the centre. Supervisors can open those of their queues only; the server enforces the same rule. */
export function Settings() {
  const role = useLiveState((s) => s.self?.role) ?? useLive().session.agent.role;
  if (role === 'agent') {
    return (
      <>
        <div className="top">
          <h1>{t('settings')}</h1>
        </div>
        <Empty icon="lock" title={t('onlyAdmins')}>
          {t('askAdmin')}
        </Empty>
      </>
    );
  }
  if (role === 'supervisor') {
    return (
      <BenchProvider>
        <Routes>
          {SHARED}
          <Route path="*" element={<Navigate to="/settings/queues" replace />} />
        </Routes>
        <Leave />
      </BenchProvider>
    );
  }
  return (
    <BenchProvider>
      <Routes>
        <Route index element={<Begin />} />
        <Route path="centre" element={<CentrePage />} />
        {SHARED}
        <Route path="inboxes" element={<InboxesPage />} />
        <Route path="inboxes/:id" element={<InboxPage />} />
        <Route path="inboxes/:id/:tab" element={<InboxPage />} />
        <Route path="agents" element={<AgentsPage />} />
        <Route path="agents/:id" element={<AgentsPage />} />
        <Route path="audit" element={<AuditPage />} />
        <Route path="labels" element={<LabelsPage />} />
        <Route path="labels/:id" element={<PropertyPage />} />
        <Route path="*" element={<Navigate to="/settings" replace />} />
      </Routes>
      <Leave />
    </BenchProvider>
  );
}
