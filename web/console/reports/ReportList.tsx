import { type MouseEvent, useState } from 'react';
import { Link, useNavigate, useSearchParams } from 'react-router';
import { Icon } from '../ui/Icon';
import { list, t } from './locales';
import type { Metric } from './report';

/** Each report but the overview is in one group. */
export const REPORT_GROUPS = {
  service: ['service_level', 'waiting', 'first_response', 'abandoned', 'satisfaction', 'rating_response'],
  sla: ['sla_attainment', 'first_reply_target', 'next_reply_target', 'resolution_target'],
  conversations: [
    'volume',
    'resolution',
    'messages',
    'reopened',
    'repeat_contacts',
    'merged',
    'transfers',
    'overflow_out',
    'overflow_in',
  ],
  agents: ['handling', 'occupancy', 'states'],
  automation: ['deflected', 'bot_resolved', 'bot_handovers', 'bot_satisfaction', 'rule_runs', 'program_replies'],
  tools: ['tool_calls', 'tool_failures', 'tool_rejections', 'tool_cancellations'],
} satisfies Record<string, Metric[]>;

/** The parameters of the address that stay when another report is chosen. */
const KEPT = new Set([
  'period',
  'first',
  'last',
  'inbox',
  'queue',
  'team',
  'agent',
  'where',
  'by',
  'attribute',
  'hours',
]);

function pathOf(metric: Metric, search: URLSearchParams): string {
  const kept = [...search].filter(([name]) => KEPT.has(name));
  return `/reports?${new URLSearchParams([['figure', metric], ...kept])}`;
}

/** The reports by subject. In a narrow window a button unfolds the list. */
export function ReportList({ current }: { current: Metric }) {
  const [search] = useSearchParams();
  const [open, setOpen] = useState(false);
  const navigate = useNavigate();
  const follow = (e: MouseEvent, metric: Metric) => {
    setOpen(false);
    if (e.metaKey || e.ctrlKey || e.shiftKey || e.altKey) return;
    // The filters are those of the browser's address: the page may not have drawn the last choice yet.
    e.preventDefault();
    const to = pathOf(metric, new URLSearchParams(location.search));
    void navigate(to, { replace: to === `/reports${location.search}` });
  };
  const entry = (metric: Metric) => (
    <Link
      to={pathOf(metric, search)}
      aria-current={metric === current ? 'page' : undefined}
      onClick={(e) => follow(e, metric)}
    >
      {list('figureNames')[metric]}
    </Link>
  );
  return (
    <nav className={`rep-list ${open ? 'open' : ''}`} aria-label={t('allReports')}>
      <button type="button" className="btn" aria-expanded={open} onClick={() => setOpen(!open)}>
        {t('reportChosen', { name: list('figureNames')[current]! })}
        <Icon name="cdown" className="sm" />
      </button>
      <div>
        {entry('overview')}
        {Object.entries(REPORT_GROUPS).map(([group, metrics]) => (
          <div key={group}>
            <p id={`rep-${group}`}>{list('reportGroups')[group]}</p>
            <ul aria-labelledby={`rep-${group}`}>
              {metrics.map((metric) => (
                <li key={metric}>{entry(metric)}</li>
              ))}
            </ul>
          </div>
        ))}
      </div>
    </nav>
  );
}
