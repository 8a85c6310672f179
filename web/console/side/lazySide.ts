import { lazyComponent, lazySheet } from '../ui/lazyComponent';

export const ForwardSheet = lazySheet(
  'side',
  () => import('./ForwardSheet'),
  (m) => m.ForwardSheet,
);
export const SideMessage = lazyComponent(
  'side',
  () => import('./SideMessage'),
  (m) => m.SideMessage,
);
export const CopyFields = lazyComponent(
  'side',
  () => import('./CopyFields'),
  (m) => m.CopyFields,
);
export const SideMark = lazyComponent(
  'side',
  () => import('./SideMark'),
  (m) => m.SideMark,
);
export const SideNews = lazyComponent(
  'side',
  () => import('./SideNews'),
  (m) => m.SideNews,
);
export const ThirdPartyFiles = lazyComponent(
  'side',
  () => import('./ThirdPartyFiles'),
  (m) => m.ThirdPartyFiles,
);
