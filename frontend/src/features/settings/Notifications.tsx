import { Checkbox, Group, TextInput } from '@mantine/core';
import { useMutation, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { connectionApi, connectionQueries } from '@/bridge/connections';
import type { Wishes } from '@/bridge/api.gen';
import { siteZone } from '@/lib/zone';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { FigureTable } from '@/entities/reports/MetricTable';
import { Section } from '@/ui/page';

const ways = ['window', 'system', 'mail'] as const;
const occasions = ['assigned', 'reply', 'mention', 'approval', 'clock', 'shifts'] as const;

export function Notifications() {
  const words = useText().notifications;
  const { data } = useQuery(connectionQueries.notifications());
  const [chosen, setChosen] = useState<Wishes>();
  const saving = useMutation({
    mutationFn: connectionApi.saveNotificationSettings,
    onError: toastError,
    scope: { id: 'wishes' },
  });
  if (data === undefined) return null;
  const wishes = chosen ?? data.wishes;
  const off = wishes.off ?? [];
  const save = (change: Partial<typeof wishes>) => {
    const next = { ...wishes, ...change, zone: siteZone() };
    setChosen(next);
    saving.mutate(next);
  };
  const box = (key: string, label: string) => (
    <Checkbox
      key={key}
      size="xs"
      aria-label={label}
      checked={!off.includes(key)}
      onChange={(event) => {
        save({ off: event.currentTarget.checked ? off.filter((one) => one !== key) : [...off, key] });
      }}
    />
  );
  return (
    <Section title={words.title} hint={words.hint}>
      <FigureTable
        label={words.occasion}
        columns={[{ label: words.occasion }, ...ways.map((way) => ({ label: words.ways[way] }))]}
        rows={occasions.map((one) => ({
          key: one,
          cells: [
            words.occasions[one],
            ...ways.map((way) => box(`${way}:${one}`, `${words.occasions[one]}: ${words.ways[way]}`)),
          ],
        }))}
      />
      <Group mt="sm">
        {(['quietFrom', 'quietUntil'] as const).map((end) => (
          <TextInput
            key={end}
            type="time"
            label={words[end]}
            value={wishes[end]}
            onChange={(event) => {
              save({ [end]: event.currentTarget.value });
            }}
          />
        ))}
      </Group>
      <p className="muted">
        {words.always} {data.email === '' && words.noEmail}
      </p>
    </Section>
  );
}
