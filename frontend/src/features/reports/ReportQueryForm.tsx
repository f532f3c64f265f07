import { useQuery, useQueryClient } from '@tanstack/react-query';
import { reportQueries, type ReportQuery, withoutCell } from '@/bridge/reports';
import { useLanguage, useText } from '@/state/language';
import { useAction } from '@/state/useAction';
import { LoadingLines } from '@/ui/states';
import classes from './builder/builder.module.css';
import { ComparisonControls } from './builder/ComparisonControls';
import { FilterList } from './builder/FilterList';
import { GroupingControls } from './builder/GroupingControls';
import { fieldOptions, OptionPicker } from './builder/OptionPicker';
import { isListed, metricOf, type Subject, withConsistentOptions, withSubject } from './builder/queryRules';
import { SubjectControls } from './builder/SubjectControls';
import { DeferredInput } from './DeferredInput';
import { PeriodSelector } from './Selectors';

interface ReportQueryFormProps {
  value: ReportQuery;
  onChange: (value: ReportQuery) => void;
  /** also offers the period, which a tile otherwise takes from its dashboard */
  withPeriod?: boolean;
}

/** The controls that define a report. When one of them changes, the options that no longer apply are removed. */
export function ReportQueryForm({ value: query, onChange, withPeriod = false }: ReportQueryFormProps) {
  const t = useText();
  const language = useLanguage();
  const client = useQueryClient();
  const list = useQuery(reportQueries.all(language)).data;
  const fieldsQuery = useQuery(reportQueries.fields(query, language));
  const set = (change: Partial<ReportQuery>) => {
    if (list !== undefined) onChange(withConsistentOptions(list, withoutCell({ ...query, ...change })));
  };
  // The new subject's fields decide which options stay, so they are loaded first.
  const changeSubject = useAction((subject: Subject) => client.fetchQuery(reportQueries.fields(subject, language)), {
    onSuccess: (loaded, subject) => {
      if (list !== undefined) set(withSubject(list, query, subject, loaded.fields));
    },
  });
  if (list === undefined || fieldsQuery.isPending) return <LoadingLines />;
  const fields = fieldsQuery.data?.fields ?? [];
  const metric = metricOf(list, query);
  const controls = { list, fields, query, set };
  return (
    <div className={classes.form}>
      <div>
        <SubjectControls {...controls} onSubject={changeSubject.mutate} />
        {withPeriod && metric?.periodic !== false && <PeriodSelector value={query} onChange={set} />}
        {metric === undefined && (
          <OptionPicker
            label={t.reportBuilder.dateField}
            options={fieldOptions(fields.filter(({ type, via }) => type === 'date' && via === undefined))}
            value={query.date || 'createdAt'}
            onChange={(date) => {
              set({ date });
            }}
          />
        )}
        <GroupingControls {...controls} />
      </div>
      <div>
        <FilterList key={[query.figure, query.kind].join()} {...controls} />
        {isListed(fields) && (
          <DeferredInput
            label={t.reportBuilder.search}
            value={query.q ?? ''}
            onChange={(q) => {
              set({ q });
            }}
          />
        )}
      </div>
      <div>
        <ComparisonControls {...controls} />
      </div>
    </div>
  );
}
