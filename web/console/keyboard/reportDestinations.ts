import { list, t } from '../reports/locales';
import { METRICS } from '../reports/report';
import type { Destination } from './paletteSearch';

/** Returns a destination for each report. */
export function reportDestinations(): Destination[] {
  const common = { group: t('reports'), icon: 'chart', also: t('reports') };
  return [
    ...METRICS.map((metric) => ({
      ...common,
      id: `report.${metric}`,
      name: list('figureNames')[metric]!,
      path: `/reports?figure=${metric}`,
    })),
    { ...common, id: '/reports/staffing', name: t('staffing'), path: '/reports/staffing' },
    { ...common, id: '/reports/intraday', name: t('intraday'), path: '/reports/intraday' },
  ];
}
