import { Button, Checkbox, CloseButton, FileButton, Group as Row, Input, TagsInput } from '@mantine/core';
import { useState } from 'react';
import { api } from '@/bridge/api';
import { dayOf, isDay } from '@/lib/days';
import { decodeTextFile } from '@/lib/textEncoding';
import { useNow } from '@/state/clock';
import { useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import { useKind } from '@/records/kinds';
import { MultiSelect, Select } from '@/ui/inputs/Select';
import { RecurrenceDays, periods } from './RecurrenceDays';
import { CommitInput } from './CommitInput';
import { NameInput } from './EntryInputs';
import {
  type UpdateValue,
  type Mapping,
  getMappings,
  parseHours,
  replaceAt,
  getString,
  getStrings,
  withValue,
} from './formValue';
import classes from './sla.module.css';
import { NextOccurrences } from './NextOccurrences';
import { ServiceNamesInput } from './ServiceNamesInput';
import { PeriodTimeInput } from './PeriodTimeInput';
import { SitesInput } from './SitesInput';

interface PeriodFormProps {
  value: Mapping;
  next: readonly { from: string; to: string }[];
  change: UpdateValue;
}

const once = 'once';

/** Removes keys from a mapping. A period is either recurring or a list of times, so switching must remove the other's keys. */
const withoutKeys = (group: Mapping, names: readonly string[]) =>
  names.reduce((rest, name) => withValue(rest, name, ''), group);

/**
 * Edits a maintenance window or blackout: its name, its recurrence or one-off times, and the asset classes, assets and services that it
 * covers. It also previews the next occurrences.
 */
export function PeriodForm({ value, next, change }: PeriodFormProps) {
  const t = useText();
  const assetClasses = useKind('asset').detail?.fields.find((field) => field.name === 'class')?.choices ?? [];
  const set = (name: string, to: unknown) => {
    change((current) => withValue(current, name, to));
  };
  const every = periods.find((item) => item === value['every']);
  return (
    <>
      <NameInput value={value} set={set} />
      <Checkbox
        size="xs"
        label={t.periods.blackout}
        checked={value['blackout'] === true}
        onChange={(event) => {
          set('blackout', event.currentTarget.checked);
        }}
      />
      <div className={classes.pair}>
        <Select
          size="xs"
          label={t.recurring.every}
          value={every ?? once}
          data={[
            { value: once, label: t.periods.once },
            ...periods.map((item) => ({ value: item, label: t.recurring.periods[item] })),
          ]}
          onChange={(chosen) => {
            change((current) =>
              chosen === once
                ? withoutKeys(current, ['every', 'days', 'hours'])
                : withValue(withoutKeys(current, ['times', 'calendar', 'days']), 'every', chosen),
            );
          }}
        />
        <CommitInput
          label={t.periods.zone}
          visible
          placeholder={t.periods.defaultZone}
          value={getString(value, 'zone')}
          commit={(text) => void set('zone', text)}
        />
        <RecurrenceDays value={value} set={set} />
        {every !== undefined && (
          <CommitInput
            label={t.periods.hours}
            visible
            placeholder="22:00-02:00"
            error={t.periods.hoursBad}
            value={getString(value, 'hours')}
            commit={(text) => {
              const hours = parseHours(text);
              return hours === null || hours.length > 1 ? false : void set('hours', hours[0] ?? '');
            }}
          />
        )}
      </div>
      {every === undefined && <OneOffTimes value={value} change={change} />}
      <MultiSelect
        size="xs"
        label={t.periods.only.classes}
        value={getStrings(value, 'classes')}
        data={assetClasses.map((item) => ({ value: item.key, label: t.term(item.label) }))}
        onChange={(chosen) => {
          set('classes', chosen);
        }}
      />
      <TagsInput
        size="xs"
        label={t.periods.only.assets}
        value={getStrings(value, 'assets')}
        onChange={(names) => {
          set('assets', names);
        }}
      />
      <ServiceNamesInput
        label={t.periods.only.services}
        names={getStrings(value, 'services')}
        onChange={(names) => {
          set('services', names);
        }}
      />
      <SitesInput codes={getStrings(value, 'sites')} onChange={(codes) => set('sites', codes)} />
      <NextOccurrences title={t.periods.next} spans={next} />
    </>
  );
}

/** Reports whether a range of valid dates does not end after its start. A date without a time includes the whole day. */
function endsTooEarly(range: Mapping): boolean {
  const [firstDay = '', start = '00:00'] = getString(range, 'from').split(/ +/);
  const [lastDay = '', end = '24:00'] = getString(range, 'to').split(/ +/);
  return isDay(firstDay) && isDay(lastDay) && lastDay + end.padStart(5, '0') <= firstDay + start.padStart(5, '0');
}

/**
 * Edits the time ranges of a period that does not recur; any edit removes the period's `calendar` key. Ranges imported from an iCalendar
 * file replace those with the same start.
 */
function OneOffTimes({ value, change }: Omit<PeriodFormProps, 'next'>) {
  const t = useText();
  const today = dayOf(useNow());
  const [reversedEvents, setReversedEvents] = useState<readonly string[]>();
  const [omittedFrom, setOmittedFrom] = useState<string>();
  const edit = (next: (times: readonly Mapping[]) => readonly Mapping[]) => {
    change((current) => withValue(withoutKeys(current, ['calendar']), 'times', next(getMappings(current, 'times'))));
  };
  const importCalendar = async (file: File | null) => {
    if (file === null) return;
    const text = decodeTextFile(new Uint8Array(await file.arrayBuffer())) ?? '';
    const { times, zone, foreign, omitted, reversed } = await api.periodTimes({ text, zone: getString(value, 'zone') });
    setReversedEvents(reversed);
    setOmittedFrom(omitted?.from);
    edit((known) => [...known.filter((item) => !times.some(({ from }) => from === item['from'])), ...times]);
    if (foreign !== undefined)
      toast({ tone: 'idle', message: t.periods.unknownZone({ unknownZone: foreign, siteZone: zone }) });
  };
  return (
    <section className={classes.section} aria-label={t.periods.once}>
      {getMappings(value, 'times').map((time, at) => (
        <Row key={at} gap={8} align="start">
          {(['from', 'to'] as const).map((name) => (
            <PeriodTimeInput
              key={name}
              label={t.periods[name]}
              value={getString(time, name)}
              error={name === 'to' && endsTooEarly(time) ? t.periods.endBeforeStart : undefined}
              commit={(text) => void edit((times) => replaceAt(times, at, { ...times[at], [name]: text }))}
            />
          ))}
          <CloseButton
            mt={22}
            aria-label={t.sla.remove({ name: getString(time, 'from') })}
            onClick={() => {
              edit((times) => times.filter((_, i) => i !== at));
            }}
          />
        </Row>
      ))}
      <Input.Description>{t.periods.wholeDay}</Input.Description>
      <Row gap={8}>
        <Button
          size="compact-xs"
          variant="default"
          onClick={() => {
            edit((times) => [...times, { from: `${today} 00:00`, to: today }]);
          }}
        >
          {t.sla.add}
        </Button>
        <FileButton accept=".ics,text/calendar" onChange={(file) => void importCalendar(file).catch(toastError)}>
          {(props) => (
            <Button {...props} size="compact-xs" variant="default">
              {t.periods.fromFile}
            </Button>
          )}
        </FileButton>
      </Row>
      {reversedEvents && <p role="alert">{t.periods.reversed({ events: reversedEvents.join(', ') })}</p>}
      {omittedFrom !== undefined && <p role="alert">{t.periods.omitted({ date: omittedFrom })}</p>}
    </section>
  );
}
