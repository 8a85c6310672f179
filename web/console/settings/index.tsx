import { Navigate, Route, Routes, useLocation } from 'react-router';
import { withAuditTexts } from '../history/auditTexts';
import { loadNamespace } from '../i18n';
import { lazyPage } from '../ui/lazyComponent';
import { usePhone } from '../ui/mediaQuery';
import { AgentPage } from './AgentPage';
import { AgentsPage } from './AgentsPage';
import { CentrePage } from './CentrePage';
import { Checklist } from './Checklist';
import { ConfirmLeave } from './ConfirmLeave';
import { EditorProvider } from './editorContext';
import { InboxesPage } from './InboxesPage';
import { InboxPage } from './InboxPage';
import { t } from './locales';
import { Page } from './Page';
import { firstPage, mayOpen } from './paths';
import { LabelsPage, PropertyPage } from './PropertyPage';
import { MailConnected } from './MailConnect';
import { QueuePage } from './QueuePage';
import { QueuesPage } from './QueuesPage';
import { RolePage, RolesPage } from './RolesPage';
import { SettingsNav } from './SettingsNav';
import { SkillsPage } from './SkillsPage';
import { TeamPage, TeamsPage } from './TeamsPage';
import './settings.css';

const ApiKeysPage = lazyPage(
  'settings',
  () => import('./ApiKeysPage'),
  (m) => m.ApiKeysPage,
);
// Articles share texts with the audit log, the composer's toolbar and the lists.
const articles = () =>
  loadNamespace('supervise', loadNamespace('canned', loadNamespace('lists', import('../articles'))));
const ArticlePage = lazyPage('articles', articles, (m) => m.ArticlePage);
const CategoriesPage = lazyPage('articles', articles, (m) => m.CategoriesPage);
const ArticlesPage = lazyPage('articles', articles, (m) => m.ArticlesPage);
const AuditPage = lazyPage(
  'supervise',
  () => withAuditTexts(import('./AuditPage')),
  (m) => m.AuditPage,
);
const QuestionsPage = lazyPage(
  'questions',
  () => import('../questions/QuestionsPage'),
  (m) => m.QuestionsPage,
);
const CannedPage = lazyPage(
  'canned',
  () => import('../canned/CannedPage'),
  (m) => m.CannedPage,
);
const GridPage = lazyPage(
  'supervise',
  () => import('./GridPage'),
  (m) => m.GridPage,
);
const BotsPage = lazyPage(
  'bots',
  () => loadNamespace('integrations', loadNamespace('assistant', import('../bots/BotsPage'))),
  (m) => m.BotsPage,
);
const PanelsPage = lazyPage(
  'panels',
  () => loadNamespace('integrations', import('../panels/PanelsPage')),
  (m) => m.PanelsPage,
);
const MeaningPage = lazyPage(
  'meaning',
  () => loadNamespace('integrations', loadNamespace('assistant', import('../meaning/MeaningPage'))),
  (m) => m.MeaningPage,
);
const SignInPage = lazyPage(
  'signin',
  () => loadNamespace('integrations', import('../signin/SignInPage')),
  (m) => m.SignInPage,
);
const WebhooksPage = lazyPage(
  'webhooks',
  () => loadNamespace('integrations', import('../webhooks/WebhooksPage')),
  (m) => m.WebhooksPage,
);
// Rules use texts of the lists, too.
const rules = () => loadNamespace('lists', import('../rules'));
const RulesPage = lazyPage('rules', rules, (m) => m.RulesPage);
const PoliciesPage = lazyPage('rules', rules, (m) => m.PoliciesPage);

/** What supervisors can open, too. */
const SHARED = (
  <>
    <Route path="articles/questions" element={<QuestionsPage />} />
    <Route path="articles/categories" element={<CategoriesPage />} />
    <Route path="articles/:id" element={<ArticlePage />} />
    <Route path="articles" element={<ArticlesPage />} />
    <Route path="canned" element={<CannedPage />} />
    <Route path="queues" element={<QueuesPage />} />
    <Route path="queues/:id" element={<QueuePage />} />
    <Route path="members" element={<GridPage />} />
    <Route path="rules" element={<RulesPage />} />
    <Route path="rules/:id" element={<RulesPage />} />
    <Route path="service-levels" element={<PoliciesPage />} />
    <Route path="service-levels/:id" element={<PoliciesPage />} />
  </>
);

/** The settings of the centre. The role decides which pages open; the server enforces the same rule. */
export function Settings() {
  const { pathname } = useLocation();
  const isList = usePhone() && pathname === '/settings';
  return (
    <EditorProvider>
      {mayOpen(pathname) ? (
        <Pages />
      ) : isList ? (
        <Page crumbs={[]} title={t('settings')}>
          <SettingsNav />
        </Page>
      ) : (
        <Navigate to={firstPage()} replace />
      )}
      <ConfirmLeave />
    </EditorProvider>
  );
}

function Pages() {
  return (
    <Routes>
      <Route index element={<Checklist />} />
      <Route path="centre" element={<CentrePage />} />
      {SHARED}
      <Route path="inboxes" element={<InboxesPage />} />
      <Route path="inboxes/:id" element={<InboxPage />} />
      <Route path="inboxes/:id/:tab" element={<InboxPage />} />
      <Route path="mail-connected" element={<MailConnected />} />
      <Route path="agents" element={<AgentsPage />} />
      <Route path="agents/:id" element={<AgentPage />} />
      <Route path="skills" element={<SkillsPage />} />
      <Route path="teams" element={<TeamsPage />} />
      <Route path="teams/:id" element={<TeamPage />} />
      <Route path="roles" element={<RolesPage />} />
      <Route path="roles/:id" element={<RolePage />} />
      <Route path="api-keys" element={<ApiKeysPage />} />
      <Route path="bots" element={<BotsPage />} />
      <Route path="bots/:id" element={<BotsPage />} />
      <Route path="panels" element={<PanelsPage />} />
      <Route path="panels/:id" element={<PanelsPage />} />
      <Route path="webhooks" element={<WebhooksPage />} />
      <Route path="webhooks/:id" element={<WebhooksPage />} />
      <Route path="articles/meaning" element={<MeaningPage />} />
      <Route path="sign-in" element={<SignInPage />} />
      <Route path="audit" element={<AuditPage />} />
      <Route path="labels" element={<LabelsPage />} />
      <Route path="labels/:id" element={<PropertyPage />} />
      <Route path="*" element={<Navigate to="/settings" replace />} />
    </Routes>
  );
}
