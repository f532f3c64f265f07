import { Button, Group } from '@mantine/core';
import { IconAlertTriangle } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { continuityQueries } from '@/bridge/continuity';
import { formatDurationMinutes } from '@/lib/time';
import { useText } from '@/state/language';
import { useShortcuts } from '@/state/shortcuts';
import shared from '@/ui/area.module.css';
import { ActivatePlanButtons } from '@/entities/continuity/StartButtons';
import type { SectionProps } from '@/records/feature';
import { MetricSummary } from '@/entities/reports/MetricSummary';
import { useKind } from '@/records/kinds';
import { RecordLink } from '@/records/links';
import { ToneBadge } from '@/ui/badges';
import { Section } from '@/ui/page';
import { GanttChart } from './GanttChart';
import { rtoMetric, ServiceRecoveryTable } from './Objectives';
import { StartDrillButton } from './StartDrillButton';
import { StepDialog } from './StepDialog';

/**
 * Shows a plan's projected recovery time against its RTO, its validation findings, its steps as a Gantt chart and the recovery of each
 * service. The user can add or edit steps and activate the plan.
 */
export function PlanOverview({ record }: SectionProps) {
  const t = useText();
  const { data } = useQuery(continuityQueries.plan(record.id));
  const canAddStep = useKind('plan_step').detail?.may.create === true;
  const [editing, setEditing] = useState<{ step?: string } | null>(null);
  const add = () => {
    setEditing({});
  };
  useShortcuts(canAddStep ? [{ keys: 'a', label: t.plans.addStep, group: 'ticket', run: add }] : []);
  if (data === undefined) return null;
  const unscheduledSteps = data.own.filter(({ id }) => !data.steps.some((step) => step.own === id));
  return (
    <div>
      {data.steps.length > 0 && (
        <Group justify="space-between" align="start" mb="xs">
          <MetricSummary
            metrics={[
              { label: t.plans.totalRecoveryTime, value: formatDurationMinutes(t, data.recovery) },
              rtoMetric(t, data),
            ]}
          />
          <Group gap="xs">
            <StartDrillButton plan={record.id} />
            <ActivatePlanButtons plan={record.id} keyboard />
          </Group>
        </Group>
      )}
      <Section
        title={t.plans.steps}
        action={
          canAddStep && (
            <Button size="compact-sm" variant="default" onClick={add}>
              {t.plans.addStep}
            </Button>
          )
        }
      >
        <ul className={shared.lines}>
          {data.findings.map(({ sentence, blocks, about }, i) => (
            <li key={i}>
              <span className={shared.wide}>
                <ToneBadge tone={blocks ? 'bad' : 'risk'} icon={IconAlertTriangle} label={sentence} wrap />
              </span>
              {about !== undefined &&
                (data.own.some(({ id }) => id === about.id) ? (
                  <Button
                    size="compact-sm"
                    variant="subtle"
                    onClick={() => {
                      setEditing({ step: about.id });
                    }}
                  >
                    {t.plans.fixIssue}
                  </Button>
                ) : (
                  <RecordLink record={about}>{t.plans.fixIssue}</RecordLink>
                ))}
            </li>
          ))}
        </ul>
        <GanttChart
          schedule={data}
          onChoose={(step) => {
            setEditing({ step: step.own });
          }}
          renderDetails={({ contested, key }) =>
            contested && (
              <RecordLink record={{ id: key.replace(/.*\//, ''), kind: 'plan_step', title: t.plans.contested }} />
            )
          }
        />
        {unscheduledSteps.map(({ id, title }) => (
          <Button
            key={id}
            size="compact-sm"
            variant="subtle"
            onClick={() => {
              setEditing({ step: id });
            }}
          >
            {title}
          </Button>
        ))}
      </Section>
      <ServiceRecoveryTable services={data.services} />
      {editing !== null && (
        <StepDialog
          plan={record.id}
          step={editing.step}
          planSteps={data.own}
          close={() => {
            setEditing(null);
          }}
        />
      )}
    </div>
  );
}
