import { useRef } from 'react';
import { Link } from 'react-router';
import { Icon } from '../ui/Icon';
import { useEditorState } from './editorContext';
import { AreaField, Controls, TextField } from './Fields';
import { Group } from './Group';
import { LanguageInput } from './LanguageInput';
import { t } from './locales';
import { activeIn, type Attribute, type Key, type Topic } from './model/config';
import { optionsOf } from './model/fields';
import { ALWAYS, asked, askedForTicket, builtIn, LABELLED } from './model/form';
import { Order } from './Order';
import { Row } from './Row';
import { Section } from './Section';
import { TopicSkills, useSkillHolders } from './SkillFields';
import { useField, withParts } from './useField';

function FallbackLanguage({ of: key }: { of: Key }) {
  const b = useField(key, 'language');
  return (
    <Row b={b}>
      <LanguageInput {...b.aria} value={b.text} set={b.set} placeholder={b.f.none ?? ''} />
    </Row>
  );
}

/** What customers see before the chat: the fields, the topics and the consent. */
export function FormPart({ of: key }: { of: Key }) {
  return (
    <>
      <Section id="begin" title={t('beginning')}>
        <FormFields of={key} />
      </Section>
      <Section id="end" title={t('inTheChat')}>
        <Controls of={key} names={['articles']} />
        <FallbackLanguage of={key} />
        <Controls of={key} names={['ask_email']} />
      </Section>
      <Section id="ratings" title={t('ratingsSection')}>
        <Controls of={key} names={['rating', 'rating_by_email', 'rating_in_messengers']} />
      </Section>
      <Group
        id="rating-options"
        title={t('ratingOptions')}
        of={key}
        names={['rating_delay_ms', 'rating_interval_ms', 'rating_interval_in_chat', 'rating_text']}
      />
      <Group id="topics" title={t('topics')} of={key} names={['topics']}>
        <Topics of={key} />
      </Group>
      <Group
        id="ticket"
        title={t('ticketForm')}

        of={key}
        names={['ticket_form', 'ticket_required']}
      >
        <FormFields of={key} ticket />
      </Group>
      <Group id="consent" title={t('consent')} of={key} names={['consent', 'consent_link']} plain={t('none')}>
        <AreaField of={key} name="consent" placeholder={t('consentExample')} />
        <TextField of={key} name="consent_link" />
      </Group>
      <Group
        id="labels"
        title={t('fieldLabels')}
        means={t('fieldLabelsMean')}
        of={key}
        plain={t('notSet')}
        names={LABELLED.map((one) => `${one}_label`)}
      />
    </>
  );
}

/** The fields before a chat, or those of a ticket. */
function FormFields({ of: key, ticket = false }: { of: Key; ticket?: boolean }) {
  const { config } = useEditorState();
  const form = useField(key, ticket ? 'ticket_form' : 'form');
  const must = useField(key, ticket ? 'ticket_required' : 'form_required');
  const none = useField(key, 'no_form');
  const anonymous = useField(key, 'anonymous');
  const { keys: listed, required } = (ticket ? askedForTicket : asked)(form.of);
  const fixed = ticket ? ALWAYS : [];
  const put = (next: string[], needed: string[] = required) => {
    // An empty list stands for the default fields.
    if (!ticket && (next.length === 0 || none.value)) none.set(next.length === 0);
    form.set(next);
    must.set(next.filter((k) => needed.includes(k)));
  };
  const movable = ticket ? listed.slice(0, -1) : listed;
  const arrange = (next: string[]) => put(ticket ? [...next, 'text'] : next);
  const attributes = (config?.attributes ?? []).filter((a) => !a.archived || listed.includes(a.key));
  const all: Pick<Attribute, 'key' | 'name'>[] = builtIn(ticket);
  all.push(...attributes.filter((a) => !all.some((one) => one.key === a.key)));
  const nameOf = (k: string) => all.find((a) => a.key === k)?.name ?? k;
  const others = all.filter((a) => !listed.includes(a.key));
  return (
    <Row
      b={ticket ? withParts(form, must) : withParts(form, must, none, anonymous)}
      hint={t(ticket ? 'ticketFormMeans' : 'beginningMeans')}
      group
      below
      titled
    >
      {listed.length === 0 && <p className="hint">{t('noFields')}</p>}
      <ul className="asked">
        {listed.map((k, i) => (
          <li key={k}>
            <span className="cut" dir="auto">
              {nameOf(k)}
            </span>
            <label className="tick">
              <input
                type="checkbox"
                checked={required.includes(k)}
                disabled={fixed.includes(k)}
                onChange={(e) => put(listed, e.target.checked ? [...required, k] : required.filter((r) => r !== k))}
              />{' '}
              {t('requiredField')}
              <span className="vh">: {nameOf(k)}</span>
            </label>
            {/* The text of a ticket has no buttons, but keeps their room so that the check boxes line up. */}
            <span className="ends" style={i < movable.length ? undefined : { visibility: 'hidden' }}>
              <Order name={nameOf(k)} list={movable} at={i} put={arrange} fixed={fixed.includes(k)} />
            </span>
          </li>
        ))}
      </ul>
      {others.length > 0 && (
        <select
          className="in addmem"
          aria-label={t('addField')}
          value=""
          onChange={(e) => arrange([...movable, e.target.value])}
        >
          <option value="">{t('addFieldDots')}</option>
          {others.map((a) => (
            <option key={a.key} value={a.key} dir="auto">
              {a.name}
            </option>
          ))}
        </select>
      )}
      <p className="hint">
        {ticket && t('textLast')} {t('fieldsMean')} <Link to="/settings/labels">{t('labelsAndAttributes')}</Link>
      </p>
    </Row>
  );
}

function Topics({ of: key }: { of: Key }) {
  const { config } = useEditorState();
  const b = useField(key, 'topics');
  const list = useRef<HTMLUListElement>(null);
  const holders = useSkillHolders();
  const topics = (b.value as Topic[] | undefined) ?? [];
  const queues = activeIn(config);
  const change = (at: number, part: Partial<Topic>) =>
    b.set(topics.map((one, i) => (i === at ? { ...one, ...part } : one)));
  const add = () => {
    b.set([...topics, { name: '', queue: String(b.of.queue ?? '') }]);
    setTimeout(() => list.current?.querySelector<HTMLInputElement>('li:last-child input')?.focus());
  };
  return (
    <Row b={b} group below titled>
      <ul className="asked topics" ref={list}>
        {topics.map((one, i) => (
          <li key={i}>
            <input
              className="in"
              type="text"
              dir="auto"
              maxLength={100}
              aria-label={t('topicName')}
              placeholder={t('topicName')}
              value={one.name}
              onChange={(e) => change(i, { name: e.target.value })}
            />
            <select
              className="in"
              aria-label={t('queueOfTopic', { name: one.name })}
              value={one.queue}
              onChange={(e) => change(i, { queue: e.target.value })}
            >
              {!queues.some((q) => q.id === one.queue) && <option value={one.queue}>{t('pickQueue')}</option>}
              {queues.map((q) => (
                <option key={q.id} value={q.id} dir="auto">
                  {q.name}
                </option>
              ))}
            </select>
            <select
              className="in"
              aria-label={t('styleOfTopic', { name: one.name })}
              value={one.style ?? ''}
              onChange={(e) => change(i, { style: (e.target.value || undefined) as Topic['style'] })}
            >
              <option value="">{t('styleOfInbox')}</option>
              {Object.entries(optionsOf('inbox', 'style')).map(([value, o]) => (
                <option key={value} value={value}>
                  {o.name}
                </option>
              ))}
            </select>
            <select
              className="in"
              aria-label={t('priorityOfTopic', { name: one.name })}
              value={one.priority ?? 'normal'}
              onChange={(e) =>
                change(i, { priority: (e.target.value === 'normal' ? undefined : e.target.value) as Topic['priority'] })
              }
            >
              <option value="urgent">{t('urgentTopic')}</option>
              <option value="high">{t('highTopic')}</option>
              <option value="normal">{t('normalTopic')}</option>
              <option value="low">{t('lowTopic')}</option>
            </select>
            <span className="ends">
              <Order name={one.name} list={topics} at={i} put={b.set} />
            </span>
            <TopicSkills topic={one} holders={holders} set={(skills) => change(i, { skills })} />
          </li>
        ))}
      </ul>
      <button type="button" className="btn sm" onClick={add}>
        <Icon name="plus" className="sm" />
        {t('addTopic')}
      </button>
      {topics.length > 0 && holders.savedNames.length === 0 && <p className="hint">{t('topicSkillsNeedAgents')}</p>}
    </Row>
  );
}
