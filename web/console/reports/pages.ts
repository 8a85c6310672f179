import type { MouseEvent } from 'react';
import { useNavigate, useSearchParams } from 'react-router';
import type { Metric } from './report';

/** The pages of the reports. Each answers one question, and opens with its first metric. */
export const PAGES = {
  overview: ['overview'],
  conversations: ['volume', 'transfers', 'overflow_out', 'overflow_in', 'merged'],
  waiting: ['service_level', 'waiting', 'first_response', 'ticket_first_reply', 'abandoned'],
  sla: ['sla_attainment', 'first_reply_target', 'next_reply_target', 'resolution_target'],
  outcome: ['satisfaction', 'rating_response', 'resolution', 'messages', 'reopened', 'repeat_contacts'],
  agents: ['handling', 'occupancy', 'states'],
  automation: ['bot_resolved', 'bot_handovers', 'bot_satisfaction', 'deflected', 'rule_runs', 'program_replies'],
  tools: ['tool_calls', 'tool_failures', 'tool_rejections', 'tool_cancellations'],
} satisfies Record<string, Metric[]>;

export type Page = keyof typeof PAGES;

export const pageOf = (metric: Metric): Page =>
  (Object.keys(PAGES) as Page[]).find((page) => (PAGES[page] as Metric[]).includes(metric))!;

/** The parameters of the address that stay when another report is chosen. */
const KEPT = new Set('period first last inbox queue team agent where by attribute hours'.split(' '));

/** The parameters of another report with the same period and filters. */
export const searchFor = (metric: Metric, search: URLSearchParams): URLSearchParams =>
  new URLSearchParams([['figure', metric], ...[...search].filter(([name]) => KEPT.has(name))]);

/** Returns a function that gives the properties of a link to another report. */
export function useReportLink(): (metric: Metric) => { to: string; onClick: (e: MouseEvent) => void } {
  const [search] = useSearchParams();
  const navigate = useNavigate();
  return (metric) => ({
    to: `/reports?${searchFor(metric, search)}`,
    onClick(e) {
      if (e.metaKey || e.ctrlKey || e.shiftKey || e.altKey) return;
      // The filters are those of the browser's address: the page may not have drawn the last choice yet.
      e.preventDefault();
      const to = `/reports?${searchFor(metric, new URLSearchParams(location.search))}`;
      void navigate(to, { replace: to === `/reports${location.search}` });
    },
  });
}
