import { IconCalendarTime, IconPhoneCall } from '@tabler/icons-react';
import { useText } from '@/state/language';
import { useDataset } from '../../datasets';
import { Inline, Notice, Row, Rows, Section } from '../../ui/layout';
import { LongList } from '../../ui/LongList';
import { Screen } from '../../ui/Screen';
import { ActiveEvents } from './ActiveEvents';

/** Lists the events in progress, whom to call, and the plans. */
export function PlansScreen() {
  const t = useText();
  const { plans = [], omitted = 0 } = useDataset('plans') ?? {};
  return (
    <Screen title={t.continuity.title}>
      <ActiveEvents />
      <Rows>
        <Row href="/plans/contacts" title={t.continuity.tabs.contacts} icon={IconPhoneCall} />
        <Row href="/on-call" title={t.notifications.onCall} icon={IconCalendarTime} />
      </Rows>
      <Section title={t.continuity.tabs.plans}>
        {plans.length === 0 && <p className="muted">{t.continuity.noPlans}</p>}
        <LongList items={plans}>
          {({ id, title, number, statusLabel = '' }) => (
            <Row key={id} href={`/plans/${id}`} title={title}>
              <Inline>
                <span className="muted">{number}</span>
                {t.term(statusLabel)}
              </Inline>
            </Row>
          )}
        </LongList>
        {omitted > 0 && <Notice tone="risk">{t.phonePlans.plansOmitted({ count: omitted })}</Notice>}
      </Section>
    </Screen>
  );
}
