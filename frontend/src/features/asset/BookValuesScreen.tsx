import { ActionIcon } from '@mantine/core';
import { IconChevronLeft, IconChevronRight, IconReportMoney } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { api } from '@/bridge/api';
import type { ValueList, ValueSum } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { amountText } from '@/lib/money';
import { namedDay } from '@/lib/time';
import { siteZone } from '@/lib/zone';
import { useLanguage, useText } from '@/state/language';
import type { ScreenProps } from '@/records/feature';
import { FigureTable } from '@/entities/reports/MetricTable';
import { SaveFigures } from '@/entities/reports/ExportReport';
import { useKind } from '@/records/kinds';
import { numberOf, RecordLink } from '@/records/links';
import { Page, Section } from '@/ui/page';
import { readerOf } from '@/records/pdf/readerLocale';
import { Empty, Loaded } from '@/ui/states';
import classes from './asset.module.css';

/** From the list of assets to what they are worth. */
export function ToValues() {
  const t = useText();
  return (
    <Link to="/assets/values" className="muted">
      {t.contracts.worth}
    </Link>
  );
}

/** What all assets were worth in a fiscal year, by class and one by one, with sums. */
export function ValuesScreen({ search, setSearch }: ScreenProps) {
  const t = useText();
  const language = useLanguage();
  const asked = Number(search['year']);
  const query = useQuery(queries.assetValues(Number.isInteger(asked) ? asked : 0));
  const kind = useKind('asset');
  const c = t.contracts;
  const headings = [c.number, c.name, t.fields.class, c.bought, c.price, c.before, c.writtenOff, c.after];
  const shown = query.data;
  const go = (years: number) => {
    if (shown !== undefined) setSearch({ year: String(shown.begins + years) });
  };
  return (
    <Page
      title={c.values}
      tools={
        shown !== undefined && (
          <div className={classes.year}>
            <ActionIcon
              aria-label={`${c.year} ${String(shown.begins - 1)}`}
              onClick={() => {
                go(-1);
              }}
            >
              <IconChevronLeft size={16} stroke={1.5} />
            </ActionIcon>
            <span className="num">
              {c.year} {shown.year}
            </span>
            <ActionIcon
              aria-label={`${c.year} ${String(shown.begins + 1)}`}
              onClick={() => {
                go(1);
              }}
            >
              <IconChevronRight size={16} stroke={1.5} />
            </ActionIcon>
          </div>
        )
      }
      actions={
        shown !== undefined && (
          <SaveFigures
            title={`${c.values} ${shown.year}`}
            address={(format) =>
              api.assetValuesExportUrl({
                year: shown.begins,
                format,
                zone: siteZone(),
                headings,
                words: [...readerOf(t, language, kind.detail).words, `Total=${c.total}`],
              })
            }
          />
        )
      }
    >
      <Loaded query={query}>
        {(list) =>
          list.total.count === 0 ? (
            <Empty icon={IconReportMoney} title={c.noValues} hint={c.noValuesHint} />
          ) : (
            <Year list={list} />
          )
        }
      </Loaded>
    </Page>
  );
}

function Year({ list }: { list: ValueList }) {
  const t = useText();
  const language = useLanguage();
  const c = t.contracts;
  const amount = (cents: number) => amountText(cents, language, list.currency);
  const amounts = (sum: Pick<ValueSum, 'price' | 'before' | 'writtenOff' | 'after'>) =>
    [sum.price, sum.before, sum.writtenOff, sum.after].map(amount);
  const figures = [c.price, c.before, c.writtenOff, c.after].map((label) => ({ label, figure: true as const }));
  const total = [c.total, list.total.count.toLocaleString(language), ...amounts(list.total)];
  return (
    <>
      <Section title={c.byClass}>
        <FigureTable
          label={c.byClass}
          columns={[{ label: t.fields.class }, { label: c.count, figure: true }, ...figures]}
          rows={[
            ...list.classes.map((sum) => ({
              key: sum.class,
              cells: [t.common.word(sum.label), sum.count.toLocaleString(language), ...amounts(sum)],
            })),
            { key: 'total', sum: true as const, cells: total },
          ]}
        />
      </Section>
      <Section
        title={c.oneByOne}
        hint={list.assets.length < list.total.count ? c.shownOf(list.assets.length, list.total.count) : undefined}
      >
        <FigureTable
          label={c.values}
          columns={[{ label: c.number }, { label: c.name }, { label: c.bought }, ...figures]}
          rows={list.assets.map((line) => ({
            key: line.asset.id,
            cells: [
              numberOf(line.asset),
              <RecordLink key="name" record={line.asset} />,
              namedDay(line.bought, language),
              ...amounts(line),
            ],
          }))}
        />
      </Section>
    </>
  );
}
