import { lazyComponent, lazySheet } from '../ui/lazyComponent';

export const MergeSheet = lazySheet(
  'merging',
  () => import('./MergeSheet'),
  (m) => m.MergeSheet,
);
export const MergedSource = lazyComponent(
  'merging',
  () => import('./MergedSource'),
  (m) => m.MergedSource,
);
export const MergedBanner = lazyComponent(
  'merging',
  () => import('./MergedBanner'),
  (m) => m.MergedBanner,
);
export const RemainingSources = lazyComponent(
  'merging',
  () => import('./RemainingSources'),
  (m) => m.RemainingSources,
);
