import { Button, Group } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { queries } from '@/bridge/queries';
import { fromSearch, reportQueries, type ReportQuery, toSearch, withoutCell } from '@/bridge/reports';
import { firstParam } from '@/lib/search';
import type { ScreenProps } from '@/records/feature';
import { mayCreate, useKind } from '@/records/kinds';
import { RecordLink } from '@/records/links';
import { useLanguage, useText } from '@/state/language';
import { Page } from '@/ui/page';
import { Loaded } from '@/ui/states';
import { Select } from '@/ui/inputs/Select';
import { AddToDashboard } from '../AddToDashboard';
import { chartTypesFor } from '../chartTypes';
import { withSupportedOptions } from '../options';
import { ReportProgress } from '../ReportProgress';
import { ReportQueryForm } from '../ReportQueryForm';
import { ReportsNav } from '../ReportsNav';
import { SaveReportDialog } from '../saved/SaveReportDialog';
import { ReportExportButtons, TableSwitch } from '../Selectors';
import { ReportView } from '../Tile';
import classes from './builder.module.css';
import { CellRecords } from './CellRecords';
import { TemplateMenu } from './TemplateMenu';

/** Reads the report in the address, and fills in what the address leaves out. */
function readQuery(search: ScreenProps['search']): ReportQuery {
  const query = fromSearch(search);
  const period = query.period ?? (query.kind === undefined ? '30d' : 'all');
  return { ...query, period, ...(query.figure === '' && { figure: 'created', by: 'time' }) };
}

/** The report builder: the controls beside the result and its records. The address holds the whole report. */
export function ReportBuilder({ search, setSearch }: ScreenProps) {
  const t = useText();
  const language = useLanguage();
  const [table, setTable] = useState(false);
  const [isSaving, { open: startSaving, close: stopSaving }] = useDisclosure();
  const maySave = mayCreate(useKind('report'));
  const chosen = readQuery(search);
  const metrics = useQuery(reportQueries.all(language));
  const question = withSupportedOptions(
    chosen,
    metrics.data?.figures.find(({ name }) => name === chosen.figure),
  );
  const whole = withoutCell(question);
  const result = useQuery({ ...reportQueries.report(whole, language), enabled: !metrics.isPending });
  const saved = useQuery({ ...queries.basicRecord(chosen.saved ?? ''), enabled: chosen.saved !== undefined }).data;
  const title = saved?.title ?? result.data?.title ?? '';
  const show = (next: ReportQuery, offset = 0) => {
    setSearch({ ...toSearch(next), ...(offset > 0 && { offset: String(offset) }) });
  };
  return (
    <Page
      bare
      title={t.reportBuilder.title}
      nav={<ReportsNav />}
      tools={<TemplateMenu />}
      actions={
        result.data !== undefined && (
          <>
            <AddToDashboard question={whole} title={title} />
            {maySave && <Button onClick={startSaving}>{t.savedReports.saveOrSchedule}</Button>}
          </>
        )
      }
    >
      <div className={classes.builder}>
        <section className={classes.controls} aria-label={t.reportBuilder.settings}>
          <ReportQueryForm value={chosen} onChange={show} withPeriod />
        </section>
        <section className={classes.result} aria-label={t.reportBuilder.result} aria-busy={result.isPlaceholderData}>
          {saved !== undefined && (
            <Group gap="xs" mb="xs">
              <span className="muted">{t.savedReports.editing}</span>
              <RecordLink record={saved} />
            </Group>
          )}
          {result.isFetching && (result.isPending || result.isPlaceholderData) && <ReportProgress />}
          <Loaded query={result}>
            {(report) => (
              <>
                <Group gap="xs" mb="sm" align="end">
                  <Select
                    label={t.charts.type}
                    mr="auto"
                    data={chartTypesFor(report).map((value) => ({
                      value,
                      label: t.charts.types[value],
                    }))}
                    value={chartTypesFor(report).find((type) => type === chosen.chart) ?? 'auto'}
                    onChange={(value) => {
                      setTable(false);
                      show({ ...chosen, chart: value === 'auto' ? undefined : value });
                    }}
                    fit
                  />
                  <TableSwitch value={table} onChange={setTable} />
                  <ReportExportButtons question={whole} title={title} />
                </Group>
                <div>
                  <ReportView report={report} question={question} table={table} note={report.period} wide />
                </div>
                <CellRecords question={question} offset={Number(firstParam(search['offset'])) || 0} onChange={show} />
              </>
            )}
          </Loaded>
        </section>
      </div>
      <SaveReportDialog
        opened={isSaving}
        question={whole}
        title={title}
        record={saved?.kind === 'report' ? saved : undefined}
        onClose={stopSaving}
      />
    </Page>
  );
}
