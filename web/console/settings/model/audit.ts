import type { components } from '../../../client/gen/api';
import { authorName } from '../../format/author';
import { full, moment } from '../../format/clock';
import { wallTime } from '../../format/snooze';
import { daysAsked } from '../../reports/report';
import { ruleFieldName } from '../../rules/auditText';
import { presenceWord } from '../../session/me';
import { list, t } from '../../supervise/locales';
import { SETTINGS } from '../gen/settings';
import { t as s } from '../locales';
import { type Key, keyOf, type Kind, KINDS } from './config';
import { contentLabel, contentValue, hasEarlierValue } from './contentFields';
import { field } from './fields';
import { integrationLabel, integrationValue } from './integrationFields';
import { sideOfChange } from './references';

export type Entry = components['schemas']['AuditEntry'];
export type Page = components['schemas']['AuditOK'];
type Change = NonNullable<Entry['changes']>[number];

export const ENTRY_KINDS = [
  'settings',
  'rights',
  'state',
  'export',
  'observed',
  'take_over',
  'intervention',
  'removal',
  'display',
  'content',
  'panel',
  'approval',
  'sign_in',
  'ban',
] as const;

/** The body of the command `audit` for what the address of the page says. Days are those of the centre. */
export function auditQuery(search: URLSearchParams, zone: string): Record<string, string | number> {
  const kind = ENTRY_KINDS.find((w) => w === search.get('kind'));
  const who = search.get('who');
  return { ...daysAsked(search, zone), ...(kind && { kind }), ...(who && { who }) };
}

/** Stands for any rule or policy in `Words`. */
export const RULE: Key = 'rule';

/** Stands for the inbox of an article in `Words`. */
export const INBOX: Key = 'article-inbox';

/** Formats the value of a field of the settings, see `useValueText`. */
export type Words = (key: Key, name: string, value: unknown) => string;

const kindOf = (entry: Entry) => KINDS.find((kind) => kind === entry.object?.kind);
const setting = (kind: Kind | undefined, name: string) =>
  kind !== undefined && SETTINGS[kind].some((one) => one.name === name);

const ofKey = (entry: Entry) => entry.object?.kind === 'api_key';

const ofRule = ({ object }: Entry) => object?.kind === 'rule' || object?.kind === 'policy';

/** Reports whether the entry is about the deletion of a rule or a policy. */
const deletesRule = (entry: Entry): boolean => ofRule(entry) && entry.changes?.[0]?.field === 'deleted';

const KEY_FIELDS = { permissions: 'keyPermissions', queues: 'keyQueues', until: 'keyExpires' } as const;

/** The changes to list. Every API key has a token, and `changeText` says that one was revoked. */
export function changesOf(entry: Entry): Change[] {
  if (deletesRule(entry)) return [];
  return (entry.changes ?? []).filter((c) => !ofKey(entry) || (c.field !== 'token' && c.field !== 'revoked'));
}

/** Reports whether the value before a change is shown. */
export function showsBefore(entry: Entry, change: Change): boolean {
  return entry.kind === 'content' ? hasEarlierValue(change.field) : !entry.new;
}

/** A field that has no label is named as in the protocol, such as `smtp.host`. */
export function fieldName(entry: Entry, { field: name }: Change): string {
  const kind = kindOf(entry);
  if (setting(kind, name)) return field(kind!, name).label;
  if (entry.kind === 'content') return contentLabel(name);
  if (ofRule(entry)) return ruleFieldName(name);
  if (ofKey(entry) && name === 'role') return field('agent', name).label;
  if (ofKey(entry) && name in KEY_FIELDS) return s(KEY_FIELDS[name as keyof typeof KEY_FIELDS]);
  if (name === 'outbound') return t('auditOutbound');
  if (name === 'key_version') return t('auditKeyVersion');
  if (name === 'overlap_until') return t('auditOverlapUntil');
  return name === 'by_hand' ? t('openOrClose') : (integrationLabel(entry.object?.kind, name) ?? name);
}

export function valueOf(entry: Entry, { field: name, from, to }: Change, value: unknown, words: Words): string {
  const kind = kindOf(entry);
  if (setting(kind, name)) {
    const side = sideOfChange(field(kind!, name), value, value === from ? to : from);
    return words(keyOf(kind!, entry.object?.id), name, side);
  }
  if (entry.kind === 'content')
    return name === 'inbox' && value ? words(INBOX, name, value) : contentValue(name, value);
  if (ofRule(entry)) return words(RULE, name, value);
  if (ofKey(entry) && name === 'role') return field('agent', name).words(value, {} as never);
  if (ofKey(entry) && Array.isArray(value))
    return (value as string[])
      .map((one) => (name === 'queues' ? words(keyOf('queue', one), 'queue', one) : one))
      .join(', ');
  if (integrationLabel(entry.object?.kind, name)) return integrationValue(name, value, from ?? to);
  if ((name === 'until' || name === 'overlap_until') && typeof value === 'number') return full(value);
  if (name === 'outbound') return list('auditOutbounds')[String(value)] ?? '';
  if (name !== 'by_hand') return value === undefined ? s('none') : String(value);
  const { open, until } = (value ?? {}) as { open?: boolean; until?: number };
  // A change by hand is ended by setting its end to that moment.
  if (open === undefined || (until && until <= entry.at)) return t('byHours');
  const state = t(open ? 'handOpen' : 'handClosed');
  return until ? t('handUntil', { state, time: moment(until) }) : state;
}

export function whoDid({ by, did }: Entry): string {
  if (did === 'sign_in_failed') return t('auditUnknownWho');
  return authorName(by) || (by.kind === 'operator' ? t('operatorName') : 'parley');
}

const DID = {
  deleted: 'auditDeleted',
  restored: 'auditRestored',
  erased: 'auditErased',
  made: 'auditLinkMade',
  ended: 'auditLinkEnded',
} as const;

/** The texts for a conversation that an agent had, and for one that nobody had. */
const INTERVENED = {
  resolved: ['auditResolvedOf', 'auditResolved'],
  transferred: ['auditTransferredOf', 'auditTransferred'],
  assigned: ['auditAssignedOf', 'auditAssigned'],
} as const;

const SET_ASIDE = {
  accepted_mail: 'auditMailAccepted',
  erased_mail: 'auditMailErased',
  accepted_sender: 'auditSenderAccepted',
  removed_sender: 'auditSenderRemoved',
} as const;

function signInText({ did, by, object, attempts = 1 }: Entry): string {
  const name = object?.name ?? '';
  if (did === 'set_password') return by.id === object?.id ? t('auditOwnPassword') : t('auditPasswordSet', { name });
  if (did === 'issued_link') return t('auditSignInLink', { name });
  if (did === 'signed_in_by_sso') return t('auditSignedInBySso');
  if (did === 'set_second_factor') return t('auditFactorSet', { name });
  if (did === 'removed_second_factor') return t('auditFactorRemoved', { name });
  if (did === 'sign_in_failed') return t(object ? 'auditSignInFailed' : 'auditSignInUnknown', { name, n: attempts });
  return t(did === 'signed_in' ? 'auditSignedIn' : 'auditSignedInByLink');
}

function banText({ did, contact: id = '', until }: Entry): string {
  if (did === 'lifted_ban') return t('auditBanLifted', { id });
  return until ? t('auditBannedUntil', { id, time: full(until) }) : t('auditBanned', { id });
}

/** What somebody did, in a sentence; '' for a change of the settings or of content. */
export function auditActionText(entry: Entry): string {
  const { kind, file = '', number = 0, owner, to, did, contact, team, address } = entry;
  if (kind === 'sign_in')
    return address ? t('auditWithAddress', { text: signInText(entry), address }) : signInText(entry);
  if (did === 'forwarded' || did === 'added_copies') {
    const values = { number: `#${number}`, domains: entry.domains?.join(', ') ?? '' };
    return t(did === 'forwarded' ? 'auditForwarded' : 'auditAddedCopies', values);
  }
  if (kind === 'ban') return banText(entry);
  if (kind === 'approval')
    return t(did === 'approved' ? 'auditApproved' : 'auditDeclined', { tool: entry.tool ?? '', number: `#${number}` });
  if (kind === 'panel')
    return t('auditPanelButton', { button: entry.button ?? '', name: entry.object?.name ?? '', number: `#${number}` });
  if (did && did in SET_ASIDE) return t(SET_ASIDE[did as keyof typeof SET_ASIDE], { n: entry.count ?? 1 });
  if (did === 'redacted_message') return t('auditMessageMasked', { number: `#${number}` });
  if (did === 'deleted_message')
    return t(owner ? 'auditMessageDeleted' : 'auditCustomerMessageDeleted', {
      number: `#${number}`,
      name: owner?.name ?? '',
    });
  if (did === 'merged' || did === 'unmerged')
    return t(did === 'merged' ? 'auditMerged' : 'auditUnmerged', { number, into: entry.into?.number ?? 0 });
  if (contact) return t('auditErasedCustomer', { id: contact });
  if (kind === 'content' || did === 'changed') return '';
  if (did === 'resolved' || did === 'transferred' || did === 'assigned')
    return t(INTERVENED[did][owner ? 0 : 1], {
      number: `#${number}`,
      name: owner?.name ?? '',
      to: to?.name || s('none'),
    });
  if (did && did in DID) return t(DID[did as keyof typeof DID], { number: `#${number}`, name: team || s('none') });
  if (file === 'all-conversations.json') return t('auditExportConversations');
  if (file === 'all-customers.json') return t('auditExportCustomers');
  if (kind === 'export') return t('auditExport', { file });
  if (!owner) return '';
  return t(kind === 'observed' ? 'auditObserved' : 'auditTakeOver', { number: `#${number}`, name: owner.name });
}

/** Whether an object is new or revoked, or what was done to content; '' for changed settings. */
export function changeText(entry: Entry): string {
  if (ofKey(entry) && entry.changes?.some((c) => c.field === 'revoked')) return t('auditRevoked');
  if (deletesRule(entry)) return t('auditGone');
  if (entry.new || entry.did === 'made') return t('auditNew');
  if (entry.kind === 'content' && entry.did === 'restored') return t('auditContentRestored');
  return entry.kind === 'content' ? t(entry.did === 'deleted' ? 'auditGone' : 'auditChanged') : '';
}

export function objectOf({ object }: Entry): string {
  return list('auditKinds')[object?.kind ?? ''] ?? '';
}

/** One line for each change. Times are those of the centre. */
export function auditTable(entries: readonly Entry[], zone: string, words: Words): string[][] {
  const heads = list('auditColumns');
  return [
    ['time', 'who', 'what', 'name', 'field', 'from', 'to'].map((name) => heads[name]!),
    ...entries.flatMap((entry) => {
      const start = [
        `${wallTime(entry.at, zone).replace('T', ' ')}:${new Date(entry.at).toISOString().slice(17, 19)}`,
        whoDid(entry),
        objectOf(entry),
        entry.object?.name ?? '',
      ];
      const actionText = auditActionText(entry);
      if (actionText) return [[...start.slice(0, 2), actionText, '', '', '', '']];
      if (entry.state) return [[...start, t('auditState'), '', presenceWord(entry.state.state, entry.state.reason)]];
      const changes = changesOf(entry);
      if (changes.length === 0) return [[...start, '', '', changeText(entry)]];
      return changes.map((change) => [
        ...start,
        fieldName(entry, change),
        ...(change.secret
          ? ['', t('secretChanged')]
          : [
              showsBefore(entry, change) ? valueOf(entry, change, change.from, words) : '',
              valueOf(entry, change, change.to, words),
            ]),
      ]);
    }),
  ];
}
