import { Group, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { RequirementCoverage } from '@/bridge/api.gen';
import { governanceFiles, governanceQueries } from '@/bridge/governance';
import { containsText } from '@/lib/collation';
import { firstParam } from '@/lib/search';
import { formatPercentages } from '@/lib/numbers';
import { useLanguage, useText } from '@/state/language';
import { AreaPage } from '@/ui/area';
import shared from '@/ui/area.module.css';
import type { ScreenProps } from '@/records/feature';
import { useKind } from '@/records/kinds';
import { Loaded } from '@/ui/states';
import { Select } from '@/ui/inputs/Select';
import { AddRecordButton } from '@/records/form/AddRecordButton';
import { ControlStatusLight } from './Controls';
import { DocumentExport } from './DocumentExport';
import classes from './governance.module.css';
import { NumberedRecordLink } from './RecordLines';
import { GovernanceNav } from './GovernanceNav';

/** Links to a kind's list, labelled with the kind's plural name. */
function KindLink({ kind }: { kind: string }) {
  const t = useText();
  const { list, texts } = useKind(kind);
  return (
    <Link to={list.to} search={list.search ?? {}}>
      {texts(t).plural}
    </Link>
  );
}

/**
 * Shows one requirement of a framework with its evidence, controls and status, and a button that adds a control for
 * it. `tier` is the label of its coverage tier, which is shown if there is no evidence.
 */
function CoverageRow({ entry, tier }: { entry: RequirementCoverage; tier: string }) {
  const t = useText();
  const language = useLanguage();
  const { number, title, summary, indicator, proof, controls, kinds, light } = entry;
  return (
    <li>
      <span className={classes.number}>{number}</span>
      <div className={shared.wide}>
        {title}
        {summary !== undefined && <span className="muted"> · {summary}</span>}
        <div className={classes.serving}>
          <span className="muted">
            {proof === undefined ? tier : `${proof.label}: ${formatPercentages(proof.text, language)}`}
          </span>
          {kinds.map((kind) => (
            <KindLink key={kind} kind={kind} />
          ))}
        </div>
        {controls.map(({ record, owner, level, aim, light: controlLight }) => (
          <div key={record.id} className={classes.serving}>
            <NumberedRecordLink record={record} />
            <span>{owner}</span>
            <span>{t.governance.level({ current: level || '–', target: aim || '–' })}</span>
            {controlLight !== light && <ControlStatusLight status={controlLight} />}
          </div>
        ))}
      </div>
      <ControlStatusLight status={light} />
      <AddRecordButton
        kind="control"
        to={number}
        openAfterCreate
        initial={{ title: summary ?? title, indicator, serves: [number] }}
        fields={['title', 'owner', 'serves', 'indicator', 'test_months', 'maturity', 'maturity_aim']}
      />
    </li>
  );
}

/**
 * Shows how each requirement of a chosen framework (COBIT by default) is covered by controls and evidence, with a count for each coverage
 * tier and a text filter.
 */
export function CoverageScreen({ search, setSearch }: ScreenProps) {
  const t = useText();
  const language = useLanguage();
  const name = firstParam(search['framework']) || 'cobit';
  const query = useQuery({ ...governanceQueries.coverage(name, language), placeholderData: keepPreviousData });
  const [filterText, setFilterText] = useInputState('');
  return (
    <AreaPage
      title={t.governance.coverage}
      nav={<GovernanceNav />}
      actions={
        <DocumentExport
          title={t.governance.coverageFile({ framework: query.data?.label ?? name })}
          address={(options) => governanceFiles.coverage(name, options)}
        />
      }
    >
      <Loaded query={query}>
        {({ frameworks, entries, tiers, credit }) => (
          <>
            <Group mb="sm">
              <Select
                label={t.governance.framework}
                value={name}
                data={frameworks.map(({ key, label }) => ({ value: key, label }))}
                onChange={(next) => {
                  setSearch({ framework: next });
                }}
                fit
              />
              <TextInput label={t.governance.filter} value={filterText} onChange={setFilterText} />
            </Group>
            <p className={classes.told}>
              {t.governance.entries({ count: entries.length })}:{' '}
              {tiers.map(({ count, label }) => `${label} (${String(count)})`).join(', ')}
            </p>
            {tiers.some(({ key }) => key === 'data') && <p className="muted">{t.governance.tierLegend}</p>}
            <ul className={shared.lines}>
              {entries
                .filter(({ number, title, summary = '' }) => containsText(`${number} ${title} ${summary}`, filterText))
                .map((entry) => (
                  <CoverageRow
                    key={entry.number}
                    entry={entry}
                    tier={tiers.find(({ key }) => key === entry.tier)?.label ?? ''}
                  />
                ))}
            </ul>
            {credit !== undefined && <p className="muted">{credit}</p>}
          </>
        )}
      </Loaded>
    </AreaPage>
  );
}
