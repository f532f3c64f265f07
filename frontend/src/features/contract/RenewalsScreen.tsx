import { IconCalendarOff } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { api } from '@/bridge/api';
import type { Expiry, ExpiryList } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { formatLocale } from '@/lib/i18n';
import { formatAmount } from '@/lib/money';
import { UnconvertedAmounts } from '@/records/UnconvertedAmounts';
import { formatIsoDay } from '@/lib/time';
import { siteZone } from '@/lib/zone';
import { useLanguage, useText } from '@/state/language';
import type { ScreenProps } from '@/records/feature';
import { MetricSummary } from '@/entities/reports/MetricSummary';
import { Table, type TableRow } from '@/ui/Table';
import { ExportReport } from '@/entities/reports/ExportReport';
import { RecordLink } from '@/records/links';
import { PersonName } from '@/ui/badges';
import { Page } from '@/ui/page';
import { Empty, Loaded } from '@/ui/states';
import { Select } from '@/ui/inputs/Select';
import classes from './contract.module.css';
import { ContractNav } from './ContractNav';
import { timeToDecide } from './timeToDecide';

const dayRanges = ['30', '90', '180', '365'];
const defaultDays = '90';

/**
 * Lists the contracts, licences and warranties that expire within a chosen number of days, with their notice deadlines and costs, and
 * exports the list.
 */
export function RenewalsScreen({ search, setSearch }: ScreenProps) {
  const t = useText();
  const requestedDays = search['days'];
  const days = dayRanges.find((span) => span === requestedDays) ?? defaultDays;
  const query = useQuery(queries.expirations(Number(days)));
  const c = t.contracts;
  const headings = [c.type, c.number, c.name, c.lastDay, c.noticeDeadline, c.owner, c.cost, t.term('Currency')];
  const exportTranslations = [
    `Contract=${c.sort.contract}`,
    `Licence=${c.sort.licence}`,
    `Expiry=${c.sort.expiry}`,
    `Warranty=${c.sort.warranty}`,
    ...(query.data?.endings ?? []).flatMap(({ class: name }) => (name === undefined ? [] : `${name}=${t.term(name)}`)),
  ];
  return (
    <Page
      title={c.expiriesTitle}
      nav={<ContractNav />}
      count={query.data?.endings.length}
      actions={
        <div className={classes.tools}>
          <Select
            aria-label={c.within}
            size="xs"
            w={130}
            value={days}
            data={dayRanges.map((span) => ({ value: span, label: c.dayCount({ count: Number(span) }) }))}
            onChange={(next) => {
              setSearch({ days: next });
            }}
          />
          <ExportReport
            title={c.expiriesTitle}
            address={(format) =>
              api.expirationsExportUrl({
                days: Number(days),
                format,
                zone: siteZone(),
                headings,
                words: [...new Set(exportTranslations)],
              })
            }
          />
        </div>
      }
    >
      <Loaded query={query}>
        {(list) =>
          list.endings.length === 0 ? (
            <Empty icon={IconCalendarOff} title={c.noExpiries} hint={c.noExpiriesHint} />
          ) : (
            <RenewalsTable list={list} />
          )
        }
      </Loaded>
    </Page>
  );
}

/** Shows the total cost for each type of expiry, then a row for each expiring record with its deadlines, owner and cost. */
function RenewalsTable({ list }: { list: ExpiryList }) {
  const t = useText();
  const language = useLanguage();
  const c = t.contracts;
  const row = (expiry: Expiry): TableRow => ({
    key: `${expiry.what} ${expiry.record.id}`,
    cells: [
      expiry.class === undefined || expiry.what === 'warranty' ? c.sort[expiry.what] : t.term(expiry.class),
      <RecordLink key="name" record={expiry.record} />,
      formatIsoDay(expiry.on, language),
      expiry.noticeUntil === undefined ? '' : formatIsoDay(expiry.noticeUntil, language),
      timeToDecide(t, expiry),
      expiry.owner === null ? '' : <PersonName key="owner" name={expiry.owner.title ?? ''} />,
      formatAmount(expiry.cost, language, expiry.currency),
    ],
  });
  return (
    <>
      <p className={`muted ${classes.hint ?? ''}`}>
        {c.expiringHint({ days: list.days })} {c.costHint}
      </p>
      <UnconvertedAmounts amounts={list.leftOut} />
      <MetricSummary
        metrics={list.sums.map((sum) => ({
          label: `${c.sorts[sum.what]} (${sum.count.toLocaleString(formatLocale(language))})`,
          value: formatAmount(sum.cost, language, list.currency),
        }))}
      />
      <Table
        scrollable
        label={c.expiriesTitle}
        columns={[
          { label: c.type },
          { label: c.name },
          { label: c.lastDay },
          { label: c.noticeDeadline },
          { label: c.decideBy },
          { label: c.owner },
          { label: c.cost, numeric: true },
        ]}
        rows={list.endings.map(row)}
      />
    </>
  );
}
