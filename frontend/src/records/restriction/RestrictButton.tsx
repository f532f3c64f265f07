import { Group, Radio } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { IconLock, IconLockOpen } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { FieldView, RecordView, Ref } from '@/bridge/api.gen';
import { useRecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { rawText, seenOfAll } from '@/state/mutations';
import { useShortcuts } from '@/state/shortcuts';
import { toast } from '@/state/toasts';
import { Dialog } from '@/ui/Dialog';
import { Action } from '@/ui/MoreActions';
import { Form, useForm } from '@/ui/Form';
import { RefInput } from '../fields/RefInput';
import { optionsQuery, restrictionField, useReaders } from './restriction';
import { RestrictionEffects } from './TeamReaders';

/** Opens the dialog that restricts a record, gives it to another team or lifts its restriction. Hidden if the user cannot do that. */
export function RestrictButton({ record }: { record: RecordView }) {
  const t = useText();
  const [opened, { open, close }] = useDisclosure();
  const field = record.fields.find(({ name }) => name === restrictionField);
  const isOffered = field !== undefined && field.readOnly !== true;
  const isRestricted = rawText(field?.value) !== '';
  // Without a category or a form, the only default is that of the whole kind.
  const kindTeam = useQuery({ ...optionsQuery({ kind: record.kind }), enabled: isOffered && isRestricted }).data
    ?.default;
  const label = isRestricted ? t.restriction.change : t.restriction.restrict;
  useShortcuts(isOffered ? [{ keys: '', label, group: 'ticket', run: open }] : []);
  if (!isOffered) return null;
  const Lock = isRestricted ? IconLock : IconLockOpen;
  return (
    <>
      <Action label={label} icon={Lock} onClick={open} />
      <Dialog opened={opened} onClose={close} title={label}>
        {kindTeam?.id === rawText(field.value) ? (
          <p>{t.restriction.wholeType({ team: kindTeam.title })}</p>
        ) : (
          <RestrictForm key={kindTeam?.id} record={record} field={field} kindTeam={kindTeam} close={close} />
        )}
      </Dialog>
    </>
  );
}

interface RestrictFormProps {
  record: RecordView;
  field: FieldView;
  /** the team to which the configuration restricts the record's whole kind, which is then the only choice */
  kindTeam: Ref | undefined;
  close: () => void;
}

/** Asks for the team, or whether to lift the restriction, explains the consequences and saves the choice. */
function RestrictForm({ record, field, kindTeam, close }: RestrictFormProps) {
  const t = useText();
  const edits = useRecordEdits(record.id);
  const current = rawText(field.value);
  const [team, setTeam] = useState({ id: kindTeam?.id ?? current, name: kindTeam?.title ?? field.display ?? '' });
  const [lifts, setLifts] = useState(false);
  const readers = useReaders(team.id);
  const isReady = lifts || (team.id !== current && (readers?.members.length ?? 0) > 0);
  const form = useForm(async () => {
    const change = { op: 'set', field: field.name, value: lifts ? null : team.id, seen: seenOfAll(field) } as const;
    // Undo is not offered, because lifting a restriction must be a decision of its own.
    const saved = await edits.save('edit', [change], { final: true, display: lifts ? '' : team.name });
    if (!saved) return;
    toast({ tone: 'good', message: lifts ? t.restriction.lifted : t.restriction.done({ team: team.name }) });
    close();
  });
  return (
    <Form
      form={form}
      disabled={!isReady}
      submitLabel={lifts ? t.restriction.lift : t.restriction.restrict}
      onCancel={close}
    >
      {current === '' && record.restrictedTo !== undefined && <p>{t.restriction.liftPending}</p>}
      {kindTeam !== undefined && <p>{t.restriction.wholeType({ team: kindTeam.title })}</p>}
      {current !== '' && kindTeam === undefined && (
        <Radio.Group
          aria-label={t.restriction.change}
          value={lifts ? 'lift' : 'team'}
          onChange={(choice) => {
            setLifts(choice === 'lift');
          }}
        >
          <Group>
            <Radio value="team" label={t.restriction.toTeam} />
            <Radio value="lift" label={t.restriction.noRestriction} />
          </Group>
        </Radio.Group>
      )}
      {!lifts && kindTeam === undefined && (
        <RefInput
          target="team"
          label={t.fields.team}
          description={t.restriction.hint}
          value={team.id === '' ? null : team.id}
          display={team.name}
          onChange={(id, name) => {
            setTeam({ id: id ?? '', name });
          }}
        />
      )}
      {(lifts || team.id !== '') && <RestrictionEffects team={lifts ? '' : team.id} />}
    </Form>
  );
}
