import { authorName } from '../format/author';
import { KINDS } from '../settings/model/config';
import { fieldsOf } from '../settings/model/fields';
import { type Change, type Day, timeText } from './halfHours';
import { t } from './locales';

/** Returns a sentence for each changed field. The server sends only the values of numbers and flags. */
function fieldTexts({ object, changes = [] }: Change): string[] {
  const kind = KINDS.find((k) => k === object.kind);
  return changes.map(({ field: name, from, to }) => {
    const field = kind && fieldsOf(kind).find((f) => f.name === name);
    if (!field) return name === 'by_hand' ? t('intradayByHand') : name;
    if (from === undefined && to === undefined) return t('intradayChanged', { name: field.label });
    const [before, after] = [from, to].map((value) => field.words(value ?? 0, {}));
    return t('intradayChangedTo', { name: field.label, from: before!, to: after! });
  });
}

/** The object of a change, and what has happened to it. */
export function ChangeText({ change }: { change: Change }) {
  const { object, joined = [], left = [] } = change;
  const texts = [
    ...(change.new ? [t('intradayCreated')] : []),
    ...joined.map(({ name }) => t('intradayJoined', { name })),
    ...left.map(({ name }) => t('intradayLeft', { name })),
    ...fieldTexts(change),
  ];
  return (
    <>
      <bdi>{object.name || t('intradayCentre')}</bdi>
      {' · '}
      {texts.join(' · ') || t('intradayRuleChanged')}
    </>
  );
}

/** The changes of settings of a day. */
export function IntradayChanges({ day: { changes, more_changes: more, zone } }: { day: Day }) {
  return (
    <section className="card intraday-changes">
      <h2>{t('intradayChanges')}</h2>
      {more && <p>{t('intradayMoreChanges')}</p>}
      {changes.length === 0 ? (
        !more && <p>{t('intradayNoChanges')}</p>
      ) : (
        <ol>
          {changes.map((change, n) => (
            <li key={n}>
              <b className="num">{timeText(change.at, zone)}</b>
              <span>
                <ChangeText change={change} /> {change.by && <bdi className="meta">{authorName(change.by)}</bdi>}
              </span>
            </li>
          ))}
        </ol>
      )}
    </section>
  );
}
