import { Link } from 'react-router';
import { list, t } from './locales';
import { type Page, pageOf, PAGES, useReportLink } from './pages';
import type { Metric } from './report';

/** The pages of the reports, each with the question that it answers. */
export function ReportList({ current }: { current: Metric }) {
  const linkTo = useReportLink();
  return (
    <nav className="rep-list" aria-label={t('allReports')}>
      {(Object.keys(PAGES) as Page[]).map((page) => (
        <Link key={page} {...linkTo(PAGES[page][0]!)} aria-current={page === pageOf(current) ? 'page' : undefined}>
          {list('reportPages')[page]} <small>{list('reportQuestions')[page]}</small>
        </Link>
      ))}
    </nav>
  );
}
