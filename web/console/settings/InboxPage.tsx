import { useEffect } from 'react';
import { Link, useNavigate, useParams } from 'react-router';
import { loadNamespace, locale } from '../i18n';
import { lazyPage } from '../ui/lazyComponent';
import { rich } from '../ui/rich';
import { BrandField } from './BrandField';
import { useEditor, useEditorState } from './editorContext';
import { AreaField, CardsField, Controls, SelectField, TextField } from './Fields';
import { FormPart } from './FormPart';
import { Group } from './Group';
import { IdentityKey } from './IdentityKey';
import { Install } from './Install';
import { t } from './locales';
import { LogoField } from './LogoField';
import { MailPart } from './MailPart';
import { type Inbox, keyOf } from './model/config';
import { field } from './model/fields';
import { previewText } from './model/versions';
import { Gone, Page } from './Page';
import { RULE_PAGES, type Tab, TABS } from './paths';
import { Preview } from './Preview';
import { RedactField } from './RedactField';
import { Section } from './Section';

const ChannelPart = lazyPage(
  'channels',
  () => loadNamespace('integrations', loadNamespace('whatsapp', import('../channels/ChannelPart'))),
  (m) => m.ChannelPart,
);

/** The tabs whose settings the preview shows. */
const PREVIEWED = ['look', 'proactive', 'form'];

/** The settings of one inbox in tabs, with a preview of the chat that is updated while somebody types. */
export function InboxPage() {
  const { id = '', tab = 'look' } = useParams();
  const { config, edits } = useEditorState();
  const editor = useEditor();
  const navigate = useNavigate();
  const key = keyOf('inbox', id);
  // On a phone there is no room for all tabs. The observer reports at once, and again when the phone is turned.
  useEffect(() => {
    const current = document.querySelector('.sjump [aria-current]');
    const width = new ResizeObserver(() => current?.scrollIntoView({ block: 'nearest', inline: 'center' }));
    if (current) width.observe(current.parentElement!);
    return () => width.disconnect();
  }, [tab]);
  const inbox = config && (edits.of(config, key) as unknown as Inbox | undefined);
  if (config && !inbox) return <Gone what={t('anInbox')} to="/settings/inboxes" icon="inbox" />;
  const fresh = edits.fresh.has(key);
  const queue = config?.queues.find((q) => q.id === inbox?.queue);
  const faulty = (fields: readonly string[]) => fields.some((f) => edits.edit(key, f)?.fault);
  const touched = (fields: readonly string[]) => fields.some((f) => edits.edit(key, f));
  return (
    <Page
      crumbs={[
        [t('settings'), '/settings'],
        [t('inboxes'), '/settings/inboxes'],
      ]}
      title={inbox?.name || t('newInbox')}
      of={key}
      actions={
        fresh ? (
          <button
            type="button"
            className="btn sm ghost"
            onClick={() => (editor.forget(key), void navigate('/settings/inboxes'))}
          >
            {t('discardNew')}
          </button>
        ) : undefined
      }
      jump={
        <nav className="sjump" aria-label={t('partsOfInbox')}>
          {TABS.map((one) => (
            <Link
              key={one.tab}
              to={`/settings/inboxes/${id}/${one.tab}`}
              aria-current={one.tab === tab ? 'true' : undefined}
            >
              {t(one.name)}
              {touched(one.fields) && (
                <i className={`dot ${faulty(one.fields) ? 'bad' : ''}`}>
                  <span className="vh">, {t(faulty(one.fields) ? 'needsFixing' : 'notSaved')}</span>
                </i>
              )}
            </Link>
          ))}
        </nav>
      }
      preview={
        inbox &&
        PREVIEWED.includes(tab) && (
          <Preview
            inbox={inbox}
            centre={config.settings.name}
            greeting={previewText(queue?.greeting || inbox.greeting || '', locale())}
          />
        )
      }
    >
      {inbox && <Parts key={`${id} ${tab}`} of={key} tab={tab as Tab} inbox={inbox} fresh={fresh} />}
    </Page>
  );
}

function Parts({ of: key, tab, inbox, fresh }: { of: string; tab: Tab; inbox: Inbox; fresh: boolean }) {
  const { config } = useEditorState();
  const proactive = Boolean(inbox.proactive || config?.proactive_inboxes?.includes(inbox.id));
  const queueField = <SelectField of={key} name="queue" options={config?.queues ?? []} none={t('pickQueue')} />;
  switch (tab) {
    case 'proactive':
      return (
        <>
          <Section id="said" title={t('proactiveMessage')} means={t('neverOverForm')}>
            <AreaField of={key} name="proactive" placeholder={t('nothing')} />
            <SelectField
              of={key}
              name="proactive_agent"
              agents
              options={[
                { id: '', name: config?.settings.name || t('theCentre') },
                ...(config?.agents ?? []).filter((a) => !a.deactivated),
              ]}
            />
            <TextField of={key} name="proactive_after_ms" />
            <AreaField of={key} name="proactive_pages" placeholder={'/tents*\nhttps://shop.example/sale'} />
          </Section>
          <Section id="rules" title={t('moreMessages')} means={t('moreMessagesMean')}>
            <div className="row wide">
              <Link
                className="btn sm"
                to={`${RULE_PAGES.rule}/new?template=proactive_page${fresh ? '' : `&inbox=${inbox.id}`}`}
              >
                {t('addMessageRule')}
              </Link>
              <Link className="btn sm ghost" to={RULE_PAGES.rule}>
                {t('rulesPage')}
              </Link>
            </div>
          </Section>
          {proactive && (
            <p className="hint wide">
              {rich(t('sitesNeedLine'), {
                install: <Link to={`/settings/inboxes/${inbox.id}/install`}>{t('install')}</Link>,
              })}
            </p>
          )}
        </>
      );
    case 'form':
      return <FormPart of={key} />;
    case 'work':
      return (
        <>
          <Section id="to" title={t('workGroup')}>
            {queueField}
            <Controls of={key} names={['pull_only']} />
            <SelectField
              of={key}
              name="bot"
              options={[
                { id: '', name: t('noBot') },
                ...(config?.bots ?? []).map(({ id, name, disabled }) => ({
                  id,
                  name: disabled ? t('disabledBot', { name }) : name,
                })),
              ]}
            />
            <Controls of={key} names={['handover_text', 'style', 'close_after_ms']} />
          </Section>
          <Group
            id="closing"
            title={t('otherTypes')}
            of={key}
            names={['close_messaging_ms', 'close_live_return_ms', 'close_live_ms']}
          />
          {!fresh && <Group id="archive" title={field('inbox', 'archived').label} of={key} names={['archived']} />}
        </>
      );
    case 'privacy':
      return (
        <>
          <Section id="redact" title={t('redactTitle')} means={t('redactMeans')}>
            <RedactField of={key} />
            <AreaField of={key} name="redact_patterns" rows={2} placeholder={t('noneOption')} />
            <CardsField of={key} name="mail_originals" />
          </Section>
          <Group
            id="retention"
            title={t('retentionTitle')}
            means={t('retentionMeans')}
            of={key}
            names={['retention_days']}
          />
          <Group id="sites" title={t('sites')} of={key} names={['origins']}>
            <AreaField
              of={key}
              name="origins"
              rows={4}
              placeholder={'https://shop.example\nhttps://www.shop.example'}
            />
          </Group>
          <Group id="remember" title={t('rememberTitle')} of={key} names={['remember_on_site']} />
          <Group
            id="identity"
            title={t('identityTitle')}
            means={t('identityMeans')}
            of={key}
            names={['verified_only', 'issuer']}
          >
            <Controls of={key} names={['verified_only']} />
            <TextField of={key} name="issuer" />
            {fresh ? <p className="hint">{t('saveInboxFirst')}</p> : <IdentityKey inbox={inbox.id} />}
          </Group>
          <Group id="peek" title={t('typingTitle')} of={key} names={['peek']} />
          <Group
            id="starts"
            title={t('startsTitle')}
            means={t('startsMeans')}
            of={key}
            names={['visitor_starts', 'address_starts', 'inbox_starts']}
          />
        </>
      );
    case 'mail':
      return <MailPart of={key} inbox={inbox} fresh={fresh} />;
    case 'channel':
      return fresh ? <p className="hint">{t('saveInboxFirst')}</p> : <ChannelPart key={inbox.id} inbox={inbox.id} />;
    case 'install':
      return (
        <Install
          id={inbox.id}
          fresh={fresh}
          origins={inbox.origins ?? []}
          proactive={proactive}
          remembers={inbox.remember_on_site === true}
        />
      );
    default:
      return (
        <>
          <Section id="basics" title={t('basics')}>
            <TextField of={key} name="name" />
            <TextField of={key} name="public_name" placeholder={config?.settings.name || undefined} />
            {fresh && queueField}
          </Section>
          <Section id="look" title={t('lookOf')}>
            <BrandField of={key} />
            <LogoField of={key} />
          </Section>
          <Group id="greeting" title={t('greeting')} of={key} names={['greeting']} />
          <Group id="notice" title={t('noticeAndLinks')} of={key} names={['notice', 'links']} plain={t('none')} />
          <Group id="place" title={t('placeOnPage')} of={key} names={['side', 'gap_side', 'gap_below']} />
        </>
      );
  }
}
