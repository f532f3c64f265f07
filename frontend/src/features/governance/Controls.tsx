import { IconShieldCheck } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import type { ControlView } from '@/bridge/api.gen';
import { governanceQueries } from '@/bridge/governance';
import { formatDate } from '@/lib/time';
import { dayOf } from '@/lib/days';
import { useNow } from '@/state/clock';
import { formatPercentages } from '@/lib/numbers';
import { useLanguage, useText } from '@/state/language';
import { AreaPage } from '@/ui/area';
import shared from '@/ui/area.module.css';
import type { SectionProps } from '@/records/feature';
import { MetricSummary } from '@/entities/reports/MetricSummary';
import { StatusLight } from '@/entities/reports/StatusLight';
import { Section } from '@/ui/page';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import { ListButton } from '@/records/page/ListButton';
import { NewButton } from '@/records/page/NewButton';
import { Empty, Loaded } from '@/ui/states';
import { AddRecordButton } from '@/records/form/AddRecordButton';
import { NumberedRecordLink, RecordLines } from './RecordLines';
import { GovernanceNav } from './GovernanceNav';

type Control = ControlView;

/** Shows a control's effectiveness as a status light with its translated label. */
export function ControlStatusLight({ status }: { status: Control['light'] }) {
  const t = useText();
  return <StatusLight status={status} label={t.governance.lights[status]} />;
}

/** Lists controls with their owner, maturity, evidence and effectiveness, 50 at a time. */
function ControlList({ controls }: { controls: readonly Control[] }) {
  const t = useText();
  const language = useLanguage();
  const paging = useShowMore(controls, 50);
  const describe = ({ owner, level, aim, lastHeld, light }: Control) => [
    owner,
    level + aim !== '' && t.governance.level({ current: level || '–', target: aim || '–' }),
    light === 'red' &&
      lastHeld !== undefined &&
      `${t.governance.lastEffective}: ${formatDate(new Date(lastHeld), language)}`,
  ];
  return (
    <>
      <ul className={shared.lines}>
        {paging.shown.map((control) => (
          <li key={control.record.id}>
            <div className={shared.wide}>
              <NumberedRecordLink record={control.record} />
              <div className="muted">
                {[...describe(control), ...control.proofs.map(({ text }) => formatPercentages(text, language))]
                  .filter(Boolean)
                  .join(' · ')}
              </div>
            </div>
            <ControlStatusLight status={control.light} />
          </li>
        ))}
      </ul>
      <ShowMore state={paging} />
    </>
  );
}

/** Lists all controls with their effectiveness, with buttons to create a control and to open the record list. */
export function ControlsScreen() {
  const t = useText();
  const language = useLanguage();
  const query = useQuery(governanceQueries.controls(language));
  return (
    <AreaPage
      title={t.fields.controls}
      nav={<GovernanceNav />}
      actions={
        <>
          <ListButton kind="control" label={t.governance.asList} />
          <NewButton kind="control" primary />
        </>
      }
    >
      <Loaded query={query}>
        {({ controls }) =>
          controls.length === 0 ? (
            <Empty icon={IconShieldCheck} title={t.governance.noControls} hint={t.governance.noControlsHint} />
          ) : (
            <ControlList controls={controls} />
          )
        }
      </Loaded>
    </AreaPage>
  );
}

/** Shows the status of the controls that a record refers to. */
export function RelatedControls({ record }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const controls = useQuery(governanceQueries.controls(language, record.id)).data?.controls ?? [];
  return controls.length === 0 ? null : (
    <Section title={t.fields.controls}>
      <ControlList controls={controls} />
    </Section>
  );
}

/** Shows a control's status and the evidence for it, and offers to add evidence. */
export function ControlEvidence({ record }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const control = useQuery(governanceQueries.control(record.id, language)).data;
  const today = dayOf(useNow());
  if (control === undefined) return null;
  const { light, lastHeld, proofs, serves = [], evidence = [] } = control;
  const required = ['title', 'test_result', 'tested_on'];
  return (
    <>
      <MetricSummary
        metrics={[
          { label: t.fields.status, value: <ControlStatusLight status={light} /> },
          {
            label: t.governance.lastEffective,
            value: lastHeld === undefined ? '–' : formatDate(new Date(lastHeld), language),
          },
        ]}
      />
      {serves.length > 0 && <p className={shared.said}>{serves.join('\n')}</p>}
      <Section
        title={t.governance.evidence}
        action={
          <AddRecordButton
            kind="evidence"
            to={record.id}
            openAfterCreate
            hint={t.governance.evidenceHint}
            initial={{ of_control: record.id, tested_on: today }}
            required={required}
            fields={[...required, 'valid_until', 'description']}
          />
        }
      >
        {proofs.length === 0 && <p className="muted">{t.governance.noEvidence}</p>}
        <ul className={shared.lines}>
          {proofs.map((proof) => (
            <li key={proof.label}>
              <div className={shared.wide}>
                {proof.label}
                <div className="muted">{formatPercentages(proof.text, language)}</div>
                {proof.records?.map((other) => (
                  <div key={other.id}>
                    <NumberedRecordLink record={other} />
                  </div>
                ))}
              </div>
              <ControlStatusLight status={proof.light} />
            </li>
          ))}
        </ul>
        <RecordLines
          notes={control.findings}
          records={evidence.filter(({ id }) => id !== proofs.at(-1)?.records?.[0]?.id).reverse()}
        />
      </Section>
    </>
  );
}
