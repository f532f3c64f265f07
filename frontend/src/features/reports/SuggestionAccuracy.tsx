import { Stack } from '@mantine/core';
import { queryOptions, useQuery } from '@tanstack/react-query';
import type { FieldAccuracy } from '@/bridge/api.gen';
import { loaderOf } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { Table } from '@/ui/Table';
import { useText } from '@/state/language';
import { AreaPage } from '@/ui/area';
import { Loaded } from '@/ui/states';
import { ReportsNav } from './ReportsNav';

/** Each replayed ticket costs a search, which adds up to seconds on a large site. A small sample is shown meanwhile. */
const previewSize = 20;
const fullSize = 200;

const accuracyOf = (limit: number) =>
  queryOptions({
    queryKey: [...keys.suggestionAccuracy, limit],
    queryFn: loaderOf('/ticket-suggestions/accuracy', { query: { limit } }),
    gcTime: 0,
  });

/** Shows how often the suggested category, service and team are correct for the newest tickets. Each visit measures it again. */
export function SuggestionAccuracyScreen() {
  const t = useText();
  const preview = useQuery(accuracyOf(previewSize));
  const full = useQuery({ ...accuracyOf(fullSize), enabled: preview.data?.replayed === previewSize });
  return (
    <AreaPage title={t.routing.accuracy} nav={<ReportsNav />}>
      <Loaded query={full.isPending ? preview : full}>
        {({ replayed, fields }) =>
          fields.every(({ evaluated }) => evaluated === 0) ? (
            <p className="muted">{t.routing.nothingToEvaluate}</p>
          ) : (
            <Stack mt="md">
              <div>{t.routing.accuracyMethod({ count: replayed })}</div>
              <AccuracyTable fields={fields} />
              <div className="muted">{t.routing.baselineHint}</div>
              <div className="muted">{t.routing.accuracyCaveat}</div>
            </Stack>
          )
        }
      </Loaded>
      <p aria-live="polite">{full.isLoading && t.routing.preliminary({ count: fullSize })}</p>
    </AreaPage>
  );
}

function AccuracyTable({ fields }: { fields: readonly FieldAccuracy[] }) {
  const t = useText();
  const labels = { category: t.term('Category'), service: t.fields.service, team: t.fields.team };
  const share = (part: number, whole: number) =>
    whole === 0 ? '–' : t.routing.share({ percent: Math.round((100 * part) / whole), part, whole });
  const headings = [
    t.routing.evaluated,
    t.routing.suggested,
    t.routing.correct,
    t.routing.baselineOnSame,
    t.routing.baselineOnAll,
  ];
  return (
    <Table
      scrollable
      label={t.routing.accuracyByField}
      columns={[{ label: t.routing.field }, ...headings.map((label) => ({ label, numeric: true as const }))]}
      rows={fields.map((row) => ({
        key: row.field,
        cells: [
          labels[row.field],
          row.evaluated,
          share(row.suggested, row.evaluated),
          share(row.correct, row.suggested),
          share(row.baselineCorrectWhenSuggested, row.suggested),
          share(row.baselineCorrect, row.baselineGuessed),
        ],
      }))}
    />
  );
}
