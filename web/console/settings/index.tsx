import { Navigate, Route, Routes } from 'react-router';
import './settings.css';
import { Empty } from '../ui/bits';
import { useLive, useLiveState } from '../session/context';
import { page } from '../ui/lazyComponent';
import { t } from './locales';
import { AgentsPage } from './AgentsPage';
import { Begin } from './Checklist';
import { BenchProvider } from './editorContext';
import { CentrePage } from './CentrePage';
import { InboxPage } from './InboxPage';
import { InboxesPage } from './InboxesPage';
import { Leave } from './ConfirmLeave';
import { LabelsPage, PropertyPage } from './PropertyPage';
import { QueuePage } from './QueuePage';
import { QueuesPage } from './QueuesPage';

const ArticlesPage = page(
  'supervise',
  () => import('./ArticlesPage'),
  (m) => m.ArticlesPage,
);
const AuditPage = page(
  'supervise',
  () => import('./AuditPage'),
  (m) => m.AuditPage,
);
const GridPage = page(
  'supervise',
  () => import('./GridPage'),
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
