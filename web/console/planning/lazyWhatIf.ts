import { lazyComponent } from '../ui/lazyComponent';

export const WhatIf = lazyComponent(
  'planning',
  () => import('./WhatIf'),
  (m) => m.WhatIf,
);
