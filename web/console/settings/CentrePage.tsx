import { Controls } from './Fields';
import { Group } from './Group';
import { t } from './locales';
import { CENTRE_GROUPS as GROUPS } from './model/groups';
import { Page } from './Page';
import { Section } from './Section';

/** The settings that apply to the whole centre. */
export function CentrePage() {
  return (
    <Page crumbs={[[t('settings'), '/settings']]} title={t('centreAndBreaks')} of="settings">
      <Section id="basics" title={t('centre')}>
        <Controls of="settings" names={GROUPS.basics} />
      </Section>
      <Section id="limits" title={t('limits')} means={t('lowestCapacityApplies')}>
        <Controls of="settings" names={GROUPS.limits} />
      </Section>
      <Group id="breaks" title={t('breaks')} of="settings" names={GROUPS.breaks} />
      <Group id="access" title={t('access')} of="settings" names={GROUPS.access} />
      <Group id="graces" title={t('lostConnections')} of="settings" names={GROUPS.graces} />
    </Page>
  );
}
