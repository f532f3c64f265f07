import { Button, Group, Stack } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { loaderOf } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { dayOf } from '@/lib/days';
import type { BuiltInView } from '@/lib/recordQuery';
import { formatIsoDay } from '@/lib/time';
import type { SectionProps } from '@/records/feature';
import { AddRecordButton } from '@/records/form/AddRecordButton';
import { formatLimits } from '@/records/inspections/answers';
import { RecordLink } from '@/records/links';
import { ListButton } from '@/records/page/ListButton';
import { fieldNamed } from '@/records/page/RecordPage';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { rawText } from '@/state/mutations';
import { Section } from '@/ui/page';
import { Table } from '@/ui/Table';

const usePlan = (id: string) =>
  useQuery({
    queryKey: [...keys.stock, 'maintenance-plan', id],
    queryFn: loaderOf('/maintenance-plans/{id}', { path: { id } }),
  }).data;

/** Says what a plan covers and how its inspections stand, and offers to activate it. */
export function PlanSchedule({ record, edits }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const plan = usePlan(record.id);
  const mayEdit = useMay('maintenance_plan.edit');
  const today = dayOf(useNow());
  if (plan === undefined) return null;
  const from = rawText(fieldNamed(record, 'status')?.value ?? null);
  const isActive = from === 'active';
  const filter = `maintenance_plan:${record.id}`;
  return (
    <Section title={t.maintenance.schedule}>
      <Stack gap="xs" align="start">
        <span>{t.maintenance.appliesTo({ count: plan.assets })}</span>
        {plan.nextDue !== undefined && (
          <span>
            {t.maintenance[!isActive && plan.nextDue < today ? 'startsOverdue' : 'nextDue']({
              day: formatIsoDay(plan.nextDue, language),
            })}
          </span>
        )}
        {isActive ? (
          <Group gap="md">
            <Link to="/inspections" search={{ filter }}>
              {t.maintenance.openCount({ count: plan.open })}
            </Link>
            {plan.overdue > 0 && (
              <Link to="/inspections" search={{ filter, view: 'overdue' }}>
                {t.maintenance.overdueCount({ count: plan.overdue })}
              </Link>
            )}
          </Group>
        ) : (
          <span className="muted">{t.maintenance.inactive}</span>
        )}
        {!isActive && mayEdit && !record.archived && (
          <Button onClick={() => void edits.save('transition', [{ op: 'transition', from, to: 'active', with: {} }])}>
            {t.maintenance.activate}
          </Button>
        )}
      </Stack>
    </Section>
  );
}

const typeLabels = { check: 'Pass or fail', reading: 'Reading', photo: 'Photo', text: 'Text', meter: 'Meter' };

/** Lists the items of a plan's inspection form. Each is edited on its own page, except the built-in ones. */
export function PlanForm({ record }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const form = usePlan(record.id)?.form ?? [];
  const add = (
    <AddRecordButton
      kind="inspection_item"
      to={record.id}
      initial={{ maintenance_plan: record.id, item_type: 'check' }}
      fields={['title', 'item_type', 'lower_limit', 'upper_limit', 'reading_unit', 'item_optional']}
    />
  );
  return (
    <Section title={t.maintenance.form} action={add}>
      <Table
        label={t.maintenance.form}
        columns={[{ label: t.maintenance.item }, { label: t.term('Item type') }, { label: t.maintenance.limits }]}
        rows={form.map((item) => {
          const title = item.optional === true ? t.maintenance.optional(item) : t.term(item.label);
          const link = <RecordLink record={{ id: item.key, kind: 'inspection_item', title }} />;
          return {
            key: item.key,
            cells: [
              item.key === item.type ? title : link,
              t.term(typeLabels[item.type]),
              formatLimits(t, language, item),
            ],
          };
        })}
      />
    </Section>
  );
}

/** Leads from an item back to its plan. */
export function ItemPlanLink({ record }: SectionProps) {
  const t = useText();
  const id = fieldNamed(record, 'maintenance_plan')?.value;
  if (typeof id !== 'string') return null;
  return <RecordLink record={{ id, kind: 'maintenance_plan', title: t.maintenance.form }} />;
}

export const PlanListLinks = () => <ListButton kind="inspection" />;

export function InspectionListLinks({ view }: { view?: BuiltInView }) {
  const t = useText();
  return (
    <>
      {view !== 'overdue' && (
        <Button
          renderRoot={(props) => <Link {...props} to="/inspections" search={{ view: 'overdue' }} />}
          variant="subtle"
          color="gray"
        >
          {t.tickets.late}
        </Button>
      )}
      <ListButton kind="maintenance_plan" />
    </>
  );
}
