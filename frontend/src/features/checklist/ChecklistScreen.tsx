import { Button, Group } from '@mantine/core';
import { IconCircle, IconCircleCheck, IconCircleMinus } from '@tabler/icons-react';
import { Link } from '@tanstack/react-router';
import { ChecklistProgress } from '@/entities/checklist/ChecklistProgress';
import { type Choices, useChoices } from '@/entities/checklist/choices';
import { type SiteFacts, statusOf, type Step, type StepStatus, steps } from '@/entities/checklist/steps';
import { useSiteFacts } from '@/entities/checklist/useSiteFacts';
import { inBrowserSession } from '@/lib/browserSession';
import { siteZone } from '@/lib/zone';
import { useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { ToneBadge } from '@/ui/badges';
import { Page } from '@/ui/page';
import { Empty, ErrorState } from '@/ui/states';
import classes from './checklist.module.css';
import { linksOf } from './stepLinks';

/** The setup checklist. It is for administrators at a desktop, because a browser session cannot invite devices or write backups. */
export function ChecklistScreen() {
  const t = useText();
  const isAdministrator = useMay('config.publish');
  if (isAdministrator && !inBrowserSession()) return <Checklist />;
  return (
    <Page title={t.checklist.title}>
      <Empty title={t.checklist.unavailable} hint={t.checklist.unavailableHint} />
    </Page>
  );
}

/** Lists the steps with their status, and switches the reminder in My work on and off. */
function Checklist() {
  const t = useText();
  const [choices, choose] = useChoices();
  const { facts, error, retry } = useSiteFacts();
  const isShown = choices.reminder === 'shown';
  return (
    <Page
      title={t.checklist.title}
      narrow
      actions={
        <Button
          variant="default"
          onClick={() => {
            choose({ reminder: isShown ? 'hidden' : 'shown' });
          }}
        >
          {isShown ? t.checklist.hideInMyWork : t.checklist.showInMyWork}
        </Button>
      }
    >
      {error !== null && <ErrorState error={error} retry={retry} />}
      {facts !== undefined && (
        <>
          <ChecklistProgress facts={facts} choices={choices} />
          <ol className={classes.steps} aria-label={t.checklist.title}>
            {steps.map((step) => (
              <StepItem key={step} step={step} facts={facts} choices={choices} choose={choose} />
            ))}
          </ol>
        </>
      )}
    </Page>
  );
}

interface StepItemProps {
  step: Step;
  facts: SiteFacts;
  choices: Choices;
  choose: (part: Partial<Choices>) => void;
}

const badges = {
  done: { tone: 'good', icon: IconCircleCheck },
  open: { tone: 'idle', icon: IconCircle },
  skipped: { tone: 'idle', icon: IconCircleMinus },
} as const satisfies Record<StepStatus, object>;

/** One step: why it matters, how the site stands, and the links to where it is done. The next open step has the only filled button. */
function StepItem({ step, facts, choices, choose }: StepItemProps) {
  const t = useText();
  const status = statusOf(step, facts, choices);
  const isNext = steps.find((other) => statusOf(other, facts, choices) === 'open') === step;
  const { title, why } = t.checklist.steps[step];
  const states: Partial<Record<Step, string>> = {
    hours: t.checklist.zone({ zone: siteZone().replaceAll('_', ' ') }),
    portal: facts.portal.advice ?? '',
    services: t.checklist.liveServices({ count: facts.liveServices }),
    ...(facts.mailbox?.works === false ? { mailbox: t.checklist.mailboxNotWorking } : {}),
  };
  return (
    <li className={classes.step} aria-label={title}>
      <h2>{title}</h2>
      <ToneBadge {...badges[status]} label={t.checklist.status[status]} />
      <p className="muted">
        {why} {states[step]}
      </p>
      <Group gap={6} mt={4}>
        {linksOf(t, step, facts).map(({ label, to, search = {} }, i) => (
          <Button
            key={label}
            size="compact-sm"
            variant={isNext && i === 0 ? 'filled' : 'default'}
            renderRoot={(props) => <Link to={to} search={search} {...props} />}
          >
            {label}
          </Button>
        ))}
        {(step === 'hours' || step === 'sla') && status !== 'done' && (
          <Button
            size="compact-sm"
            variant="default"
            onClick={() => {
              choose(step === 'hours' ? { hoursConfirmed: true } : { slaConfirmed: true });
            }}
          >
            {t.checklist.confirmHours}
          </Button>
        )}
        {status !== 'done' && (
          <Button
            size="compact-sm"
            variant="subtle"
            color="gray"
            onClick={() => {
              const others = choices.skipped.filter((other) => other !== step);
              choose({ skipped: status === 'skipped' ? others : [...others, step] });
            }}
          >
            {status === 'skipped' ? t.checklist.unskip : t.checklist.skip}
          </Button>
        )}
      </Group>
    </li>
  );
}
