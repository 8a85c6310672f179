import { useLiveState } from '../session/context';
import { allows } from '../session/role';
import { lazyComponent } from '../ui/lazyComponent';

/** Whether an assistant helps agents. None of its parts is loaded or shown otherwise. */
export const useAssisted = () => useLiveState((s) => s.centre?.assistant === true) && allows('assistant.use');

const translation = () => import('./Translation');

export const Translation = lazyComponent('assistant', translation, (m) => m.Translation);
export const TranslateButton = lazyComponent('assistant', translation, (m) => m.TranslateButton);
export const ComposerTools = lazyComponent(
  'assistant',
  () => import('./ComposerTools'),
  (m) => m.ComposerTools,
);
export const SummaryButton = lazyComponent(
  'assistant',
  () => import('./SummaryButton'),
  (m) => m.SummaryButton,
);
