import { lazyComponent } from '../ui/lazyComponent';

// Only conversations in messaging channels load these parts and their texts.
const replyWindow = () => import('./ReplyWindow');
export const TimeLeft = lazyComponent('channels', replyWindow, (m) => m.TimeLeft);
export const ReplyBlocked = lazyComponent('channels', replyWindow, (m) => m.ReplyBlocked);
export const DeliveryState = lazyComponent(
  'channels',
  () => import('./DeliveryState'),
  (m) => m.DeliveryState,
);
const remarks = () => import('./messageRemarks');
export const WrittenAt = lazyComponent('channels', remarks, (m) => m.WrittenAt);
export const DeleteQuestion = lazyComponent('channels', remarks, (m) => m.DeleteQuestion);
export const MessageParts = lazyComponent(
  'channels',
  () => import('./MessageParts'),
  (m) => m.MessageParts,
);
