import { Button, Group, TextInput } from '@mantine/core';
import { IconX } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { GroupMapping } from '@/bridge/api.gen';
import { put } from '@/bridge/http';
import { liveQuery } from '@/bridge/liveQuery';
import { queries } from '@/bridge/queries';
import { hasKeys } from '@/lib/hasKeys';
import type { SectionProps } from '@/records/feature';
import { useDraft } from '@/state/drafts';
import { useText } from '@/state/language';
import { choicesOf, useMay, useMeta } from '@/state/metadata';
import { toast } from '@/state/toasts';
import { useAction } from '@/state/useAction';
import { Section } from '@/ui/page';
import { IconButton } from '@/ui/buttons';
import { MultiSelect } from '@/ui/inputs/Select';

/** Reports whether a stored draft is a list of mappings, or null for none. */
const isMappings = (value: unknown): value is readonly GroupMapping[] | null =>
  value === null || (Array.isArray(value) && value.every((line: unknown) => hasKeys(line, 'group', 'roles', 'teams')));

/** Edits the roles and teams that the members of a directory's groups get. Unsaved lines are kept as a draft on this device. */
export function GroupMappings({ record }: SectionProps) {
  const t = useText();
  const client = useQueryClient();
  const canEdit = useMay('role.grant');
  const path = { id: record.id };
  const stored = liveQuery('/connections/{id}/groups', { path });
  const saved = useQuery(stored).data?.mappings;
  const [typed, setTyped, discard] = useDraft<readonly GroupMapping[] | null>(`groups/${record.id}`, null, isMappings);
  const saving = useAction(
    (mappings: readonly GroupMapping[]) => put('/connections/{id}/groups', { path, body: { mappings } }),
    {
      onSuccess: (next) => {
        client.setQueryData(stored.queryKey, next);
        discard();
        toast({ tone: 'good', message: t.groupMappings.saved });
      },
    },
  );
  if (saved === undefined) return null;
  const lines = typed ?? saved ?? [];
  return (
    <Section title={t.groupMappings.title}>
      <p className="muted">{canEdit ? t.groupMappings.hint : t.people.notAllowed}</p>
      {lines.map((line, at) => (
        <MappingLine
          // Lines have no identity besides their position.
          key={at}
          line={line}
          groupLabel={record.kind === 'directory' ? t.groupMappings.group : t.cloudDirectories.group}
          disabled={!canEdit || saving.isPending}
          onChange={(next) => {
            setTyped(lines.flatMap((old, i) => (i === at ? (next ?? []) : old)));
          }}
        />
      ))}
      {canEdit && (
        <Group gap="sm" mt="xs">
          <Button
            size="xs"
            variant="default"
            onClick={() => {
              setTyped([...lines, { group: '', roles: [], teams: [] }]);
            }}
          >
            {t.groupMappings.add}
          </Button>
          {typed !== null && (
            <>
              <Button
                size="xs"
                loading={saving.isPending}
                onClick={() => {
                  saving.mutate(typed);
                }}
              >
                {t.groupMappings.save}
              </Button>
              <Button size="xs" variant="subtle" color="gray" onClick={discard}>
                {t.common.cancel}
              </Button>
            </>
          )}
        </Group>
      )}
    </Section>
  );
}

interface MappingLineProps {
  line: GroupMapping;
  groupLabel: string;
  disabled: boolean;
  /** Receives the edited line, or null to remove it. */
  onChange: (line: GroupMapping | null) => void;
}

/** Edits one group with its roles and teams. */
function MappingLine({ line, groupLabel, disabled, onChange }: MappingLineProps) {
  const t = useText();
  const roles = choicesOf(useMeta(), 'person', 'roles');
  const teams = useQuery(queries.allRecords(['team'], { view: 'all', sort: 'title' })).data;
  return (
    <Group gap="sm" mt="xs" align="flex-end" wrap="nowrap">
      <TextInput
        size="xs"
        flex={1}
        label={groupLabel}
        disabled={disabled}
        value={line.group}
        onChange={(event) => {
          onChange({ ...line, group: event.currentTarget.value });
        }}
      />
      <MultiSelect
        size="xs"
        flex={1}
        label={t.roles.title}
        disabled={disabled}
        data={roles.map(({ key, label }) => ({ value: key, label: t.term(label) }))}
        value={line.roles ?? []}
        onChange={(next) => {
          onChange({ ...line, roles: next });
        }}
      />
      <MultiSelect
        size="xs"
        flex={1}
        label={t.people.team}
        disabled={disabled || teams === undefined}
        data={(teams ?? []).map(({ id, title }) => ({ value: id, label: title }))}
        value={teams === undefined ? [] : (line.teams ?? [])}
        onChange={(next) => {
          onChange({ ...line, teams: next });
        }}
      />
      <IconButton
        disabled={disabled}
        aria-label={t.groupMappings.remove({ group: line.group })}
        onClick={() => {
          onChange(null);
        }}
      >
        <IconX size={14} stroke={1.5} aria-hidden />
      </IconButton>
    </Group>
  );
}
