import { loadNamespace } from '../i18n';
import { lazyComponent } from '../ui/lazyComponent';

// This is not in lazyAssistant.ts, because a tool call shows the actions of a message, which import that file.
export const ToolCall = lazyComponent(
  'assistant',
  () => loadNamespace('lists', import('./ToolCall')),
  (m) => m.ToolCall,
);
