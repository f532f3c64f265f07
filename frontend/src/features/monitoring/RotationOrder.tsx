import { Button, Group } from '@mantine/core';
import { IconArrowDown, IconArrowUp } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { connectionApi, connectionQueries } from '@/bridge/connections';
import { formatDateTime } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import type { SectionProps } from '@/records/feature';
import { useKind } from '@/records/kinds';
import { useAction } from '@/state/useAction';
import { Section } from '@/ui/page';
import { IconButton } from '@/ui/buttons';

/**
 * Lists a rota's members in the order in which they take turns, and when a pending change takes effect. Editors can move members up or
 * down; a button saves the moves together, so that members are notified once.
 */
export function RotationOrder({ record }: SectionProps) {
  const t = useText();
  const messages = t.notifications;
  const language = useLanguage();
  const mayEdit = useKind(record.kind).detail?.may.edit === true;
  const query = useQuery(connectionQueries.onCall());
  const [draft, setDraft] = useState<readonly string[]>([]);
  const saving = useAction((members: readonly string[]) => connectionApi.setRotaOrder(record.id, members), {
    onSuccess: async () => {
      await query.refetch();
      setDraft([]);
    },
  });
  const rota = query.data?.rotas.find((schedule) => schedule.rota.id === record.id);
  if (rota === undefined || rota.members.length === 0) return null;

  const draftIndex = (id: string) => (draft.includes(id) ? draft.indexOf(id) : draft.length);
  const members = rota.members.toSorted((a, b) => draftIndex(a.id) - draftIndex(b.id));
  const ids = members.map(({ id }) => id);
  const isReordered = rota.members.some(({ id }, at) => id !== ids[at]);
  const moveButton = (id: string, to: number, label: string, Arrow: typeof IconArrowUp) => (
    <IconButton
      aria-label={label}
      disabled={to < 0 || to >= ids.length}
      onClick={() => {
        setDraft(ids.filter((memberId) => memberId !== id).toSpliced(to, 0, id));
      }}
    >
      <Arrow size={16} aria-hidden />
    </IconButton>
  );
  return (
    <Section title={t.fields.member_order} hint={messages.orderHint}>
      <ol style={{ margin: 0, maxWidth: 360 }}>
        {members.map(({ id, title }, at) => (
          <li key={id}>
            <Group gap={4} wrap="nowrap">
              <span style={{ flex: 1 }}>{title}</span>
              {mayEdit && moveButton(id, at - 1, messages.moveUp({ name: title }), IconArrowUp)}
              {mayEdit && moveButton(id, at + 1, messages.moveDown({ name: title }), IconArrowDown)}
            </Group>
          </li>
        ))}
      </ol>
      {isReordered && (
        <Button
          size="compact-sm"
          mt="xs"
          loading={saving.isPending}
          onClick={() => {
            saving.mutate(ids);
          }}
        >
          {messages.saveOrder}
        </Button>
      )}
      {rota.changesAt !== undefined && (
        <p role="status">{messages.changesAt({ time: formatDateTime(new Date(rota.changesAt), language) })}</p>
      )}
    </Section>
  );
}
