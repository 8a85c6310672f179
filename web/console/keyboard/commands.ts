import type { Key } from '../i18n';

/** For how long a resolution can be undone; after it a live conversation is closed for good. */
export const UNDO_MS = 10_000;

/** The group of a command on the `?` sheet and in the palette. */
export type Group = 'offer' | 'conversation' | 'write' | 'list' | 'go' | 'page';

/** One command with its name and key. The part of the page that can execute it registers the function. */
export interface Command {
  id: string;
  name: Key;
  group: Group;
  /** `J`, `Mod+Shift+Y`, `G W` (one after the other); '' = only in palette and menus. */
  key: string;
  /** An icon of the kit. */
  icon: string;
  /** Also available while a text field has the focus. */
  always?: boolean;
  /** Not shown in the palette, because it depends on the focus. */
  keyOnly?: boolean;
  /** The system defines the key, so it cannot be changed. */
  fixed?: boolean;
  /**
   * The command affects other people, so a single letter executes it only if no other letter follows, as it would in a
   * text.
   */
  quiet?: boolean;
}

/** The registry from which keys, tooltips, palette, menus and the `?` sheet are made. */
export const COMMANDS: readonly Command[] = [
  { id: 'accept', name: 'cmdAccept', group: 'offer', key: 'Mod+Shift+Y', icon: 'check', always: true },
  { id: 'decline', name: 'cmdDecline', group: 'offer', key: 'Mod+Shift+X', icon: 'x', always: true },
  { id: 'accept1', name: 'cmdAcceptHere', group: 'offer', key: 'Y', icon: 'check', keyOnly: true, quiet: true },
  { id: 'decline1', name: 'cmdDeclineHere', group: 'offer', key: 'D', icon: 'x', keyOnly: true, quiet: true },
  { id: 'offer', name: 'cmdToOffer', group: 'offer', key: 'O', icon: 'arrow' },
  { id: 'reply', name: 'reply', group: 'conversation', key: 'R', icon: 'reply' },
  { id: 'note', name: 'noteForTeam', group: 'conversation', key: 'N', icon: 'note' },
  { id: 'forward', name: 'cmdForward', group: 'conversation', key: 'Shift+F', icon: 'forward', quiet: true },
  { id: 'sideReply', name: 'cmdSideReply', group: 'conversation', key: 'Shift+R', icon: 'mail', quiet: true },
  { id: 'resolve', name: 'resolve', group: 'conversation', key: 'E', icon: 'check', quiet: true },
  { id: 'reopen', name: 'reopen', group: 'conversation', key: 'Z', icon: 'refresh', quiet: true },
  { id: 'pending', name: 'statusPending', group: 'conversation', key: 'P', icon: 'stPending', quiet: true },
  { id: 'hold', name: 'statusOnHold', group: 'conversation', key: 'Shift+H', icon: 'stHold', quiet: true },
  { id: 'snooze', name: 'cmdSnooze', group: 'conversation', key: 'H', icon: 'stSnoozed', quiet: true },
  { id: 'toBot', name: 'backToBot', group: 'conversation', key: '', icon: 'bot' },
  { id: 'label', name: 'cmdLabel', group: 'conversation', key: 'L', icon: 'tag' },
  { id: 'take', name: 'cmdPick', group: 'conversation', key: '', icon: 'check' },
  { id: 'assign', name: 'cmdAssign', group: 'conversation', key: 'T', icon: 'swap', quiet: true },
  { id: 'transfer', name: 'cmdTransfer', group: 'conversation', key: 'Shift+T', icon: 'arrow', quiet: true },
  { id: 'invite', name: 'cmdInvite', group: 'conversation', key: 'I', icon: 'user', quiet: true },
  { id: 'leave', name: 'cmdLeave', group: 'conversation', key: '', icon: 'power' },
  { id: 'ticket', name: 'cmdTicket', group: 'conversation', key: '', icon: 'note' },
  { id: 'resolveFor', name: 'cmdResolveFor', group: 'conversation', key: '', icon: 'check' },
  { id: 'merge', name: 'cmdMerge', group: 'conversation', key: '', icon: 'merge' },
  { id: 'takeOver', name: 'takeOver', group: 'conversation', key: '', icon: 'swap' },
  { id: 'unassign', name: 'cmdGiveBack', group: 'conversation', key: '', icon: 'stNew' },
  { id: 'mute', name: 'cmdMute', group: 'conversation', key: '', icon: 'moon' },
  { id: 'unmute', name: 'cmdUnmute', group: 'conversation', key: '', icon: 'chat' },
  { id: 'ban', name: 'cmdBan', group: 'conversation', key: '', icon: 'ban' },
  { id: 'copyLink', name: 'cmdCopyLink', group: 'conversation', key: '', icon: 'copy' },
  { id: 'attachments', name: 'attachments', group: 'conversation', key: '', icon: 'clip' },
  { id: 'saveFile', name: 'cmdSaveFile', group: 'conversation', key: '', icon: 'down' },
  { id: 'sendMail', name: 'cmdSendMail', group: 'conversation', key: '', icon: 'mail' },
  { id: 'erase', name: 'cmdErase', group: 'conversation', key: '', icon: 'trash' },
  { id: 'card', name: 'customerCard', group: 'conversation', key: ']', icon: 'user' },
  { id: 'oldest', name: 'cmdOldest', group: 'conversation', key: 'Home', icon: 'up' },
  { id: 'newest', name: 'cmdNewest', group: 'conversation', key: 'End', icon: 'down' },
  { id: 'attach', name: 'attachFile', group: 'write', key: 'Mod+U', icon: 'clip', always: true },
  { id: 'draftReply', name: 'cmdDraftReply', group: 'write', key: '', icon: 'bot', always: true },
  { id: 'translateReply', name: 'cmdTranslateReply', group: 'write', key: '', icon: 'globe', always: true },
  { id: 'bold', name: 'bold', group: 'write', key: 'Mod+B', icon: 'note', always: true, keyOnly: true },
  { id: 'italic', name: 'italic', group: 'write', key: 'Mod+I', icon: 'note', always: true, keyOnly: true },
  {
    id: 'sendResolve',
    name: 'sendAndResolve',
    group: 'write',
    key: 'Mod+Shift+Enter',
    icon: 'check',
    always: true,
    keyOnly: true,
  },
  { id: 'next', name: 'cmdNext', group: 'list', key: 'J', icon: 'list', keyOnly: true },
  { id: 'previous', name: 'cmdPrevious', group: 'list', key: 'K', icon: 'list', keyOnly: true },
  { id: 'unread', name: 'cmdUnread', group: 'list', key: 'U', icon: 'chat', quiet: true },
  { id: 'mark', name: 'cmdMark', group: 'list', key: 'X', icon: 'check', keyOnly: true },
  { id: 'markTo', name: 'cmdMarkTo', group: 'list', key: 'Shift+X', icon: 'check', keyOnly: true },
  { id: 'apply', name: 'applyHeld', group: 'list', key: '.', icon: 'refresh' },
  { id: 'goWork', name: 'myWork', group: 'go', key: 'G W', icon: 'inbox' },
  { id: 'goHome', name: 'waitsForYou', group: 'go', key: '', icon: 'clock' },
  { id: 'goDone', name: 'doneToday', group: 'go', key: 'G D', icon: 'stResolved' },
  { id: 'goAll', name: 'allConversations', group: 'go', key: 'G A', icon: 'list' },
  { id: 'goSearch', name: 'searchTexts', group: 'go', key: 'G F', icon: 'search' },
  { id: 'goQueues', name: 'queues', group: 'go', key: 'G Q', icon: 'stNew' },
  { id: 'goWall', name: 'wall', group: 'go', key: 'G V', icon: 'wall' },
  { id: 'goReports', name: 'reports', group: 'go', key: 'G R', icon: 'chart' },
  { id: 'goSettings', name: 'centreSettings', group: 'go', key: 'G S', icon: 'settings' },
  { id: 'goMe', name: 'mySettings', group: 'go', key: 'G M', icon: 'settings' },
  { id: 'goHelp', name: 'help', group: 'go', key: 'G H', icon: 'help' },
  { id: 'palette', name: 'findAnything', group: 'page', key: 'Mod+K', icon: 'search', always: true, keyOnly: true },
  { id: 'find', name: 'cmdFind', group: 'page', key: '/', icon: 'search', keyOnly: true },
  { id: 'presence', name: 'presence', group: 'page', key: 'B', icon: 'user', quiet: true },
  { id: 'fold', name: 'cmdFold', group: 'page', key: '[', icon: 'cleft' },
  { id: 'save', name: 'cmdSave', group: 'page', key: 'Mod+S', icon: 'check', always: true },
  { id: 'full', name: 'cmdFull', group: 'page', key: 'F', icon: 'wall' },
  { id: 'scheme', name: 'cmdScheme', group: 'page', key: '', icon: 'moon' },
  { id: 'signOut', name: 'signOut', group: 'page', key: '', icon: 'power' },
  { id: 'pane', name: 'cmdPane', group: 'page', key: 'F6', icon: 'arrow', always: true, keyOnly: true, fixed: true },
  {
    id: 'paneBack',
    name: 'cmdPaneBack',
    group: 'page',
    key: 'Shift+F6',
    icon: 'arrow',
    always: true,
    keyOnly: true,
    fixed: true,
  },
  { id: 'back', name: 'cmdBack', group: 'page', key: 'Esc', icon: 'cleft', keyOnly: true, fixed: true },
  { id: '?', name: 'keyboardShortcuts', group: 'page', key: '?', icon: 'key' },
];

const byId = new Map(COMMANDS.map((c) => [c.id, c]));

export function command(id: string): Command {
  const found = byId.get(id);
  if (!found) throw new Error(`no command ${id}`);
  return found;
}
