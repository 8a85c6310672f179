import { lazyComponent, lazySheet } from '../ui/lazyComponent';

const lists = () => import('./SkillLists');

export const SkillList = lazyComponent('skills', lists, (m) => m.SkillList);
export const RequirementList = lazyComponent('skills', lists, (m) => m.RequirementList);
export const SkillsSheet = lazySheet(
  'skills',
  () => import('./SkillsSheet'),
  (m) => m.SkillsSheet,
);
export const Why = lazyComponent(
  'skills',
  () => import('./Why'),
  (m) => m.Why,
);
export const OffersSheet = lazyComponent(
  'skills',
  () => import('./OffersSheet'),
  (m) => m.OffersSheet,
);
