import { Group, Stack } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import type { FieldView, SiteHome } from '@/bridge/api.gen';
import { compareNames } from '@/lib/collation';
import { formatCalendarDay } from '@/lib/days';
import type { RecordEdits } from '@/state/edits';
import { useLanguage, useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { rawText } from '@/state/mutations';
import { Select } from '@/ui/inputs/Select';
import { Section } from '@/ui/page';
import { Table } from '@/ui/Table';
import { siteQueries } from './siteQueries';

const countryOf = (code: string) => code.slice(0, 2);

/** Chooses the country and region of a site's public holidays, and lists the next days on which it is closed. */
export function SiteHolidays({ home, field, edits }: { home: SiteHome; field: FieldView; edits: RecordEdits }) {
  const t = useText();
  const language = useLanguage();
  const mayEdit = useMay('site.edit');
  const regions = useQuery(siteQueries.regions()).data?.regions ?? [];
  const saved = rawText(field.value).toUpperCase();
  // A country without a list of its own is not saved until its region is chosen.
  const [unsaved, setUnsaved] = useState<string>();
  const country = unsaved ?? countryOf(saved);
  const names = new Intl.DisplayNames(language, { type: 'region' });
  const countries = [...new Set(regions.map(({ code }) => countryOf(code)))]
    .map((value) => ({ value, label: names.of(value) ?? value }))
    .sort((a, b) => compareNames(a.label, b.label));
  const parts = regions.filter(({ code }) => countryOf(code) === country);
  const choose = (code: string) => {
    const isComplete = code === '' || regions.some((region) => region.code === code);
    setUnsaved(isComplete ? undefined : code);
    if (isComplete) void edits.setField(field, field, code || null);
  };
  return (
    <Section title={t.term('Public holidays')}>
      <Stack gap="xs">
        {' '}
        <Group gap="xs" align="flex-start">
          <Select
            size="xs"
            label={t.sites.country}
            disabled={!mayEdit}
            value={country}
            onChange={choose}
            data={[{ value: '', label: t.sites.noHolidays }, ...countries]}
          />
          {parts.length > 1 && (
            <Select
              size="xs"
              label={t.sites.region}
              disabled={!mayEdit}
              value={unsaved === undefined ? saved : null}
              onChange={choose}
              data={parts.map(({ code, name = t.sites.nationwide }) => ({ value: code, label: name }))}
            />
          )}
        </Group>
        {parts.length < 2 && (
          <p className="muted">
            {parts.length === 1 ? t.sites.noRegions : t.sites.countryMissing}{' '}
            <Link to="/configuration/$topic" params={{ topic: 'calendars' }}>
              {t.sites.toCalendars}
            </Link>
          </p>
        )}
        <p className="muted">
          {t.sites.countsIn({ calendar: t.term(home.calendar), zone: home.zone.replaceAll('_', ' ') })}
        </p>
        {home.closedDays.length > 0 && (
          <Table
            caption={t.sites.closedDays}
            variant="plain"
            columns={[]}
            rows={home.closedDays.map(({ day, name }) => ({
              key: day,
              cells: [formatCalendarDay(day, language, { dateStyle: 'full' }), t.term(name)],
            }))}
          />
        )}
      </Stack>
    </Section>
  );
}
