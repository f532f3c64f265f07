import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useNavigate } from '@tanstack/react-router';
import type { Values } from '@/bridge/types';
import { useText } from '@/state/language';
import { CreateForm } from '@/records/form/CreateForm';
import { Dialog } from '@/ui/Dialog';
import { mayCreate, useKind, useRecordPath } from '@/records/kinds';

interface AddRecordButtonProps {
  kind: string;
  /** Identifies the parent record. The form's draft is stored under it. */
  to: string;
  initial: Values;
  fields: readonly string[];
  required?: readonly string[];
  hint?: string;
  /** Opens the new record's page after creating it. */
  openAfterCreate?: boolean;
}

/**
 * A button that opens a form for a new record of `kind` and, with `openAfterCreate`, then opens the record. `to`
 * identifies the parent but only keys the form's draft; the reference to the parent must be in the `initial` values.
 * Renders nothing if the user may not create that kind.
 */
export function AddRecordButton({
  kind: kindName,
  to,
  openAfterCreate = false,
  required = ['title'],
  ...form
}: AddRecordButtonProps) {
  const t = useText();
  const kind = useKind(kindName);
  const navigate = useNavigate();
  const pathOf = useRecordPath();
  const [opened, { open, close }] = useDisclosure();
  if (!mayCreate(kind)) return null;
  return (
    <>
      <Button size="compact-sm" variant="default" onClick={open}>
        {kind.texts(t).create}
      </Button>
      {opened && (
        <Dialog opened onClose={close} title={kind.texts(t).create} size="lg">
          <CreateForm
            {...form}
            kind={kindName}
            draftKey={`new-${kindName}-${to}`}
            required={required}
            submitLabel={t.record.create}
            onBack={close}
            onCreated={(created) => {
              close();
              if (openAfterCreate) void navigate({ to: pathOf(created) });
            }}
          />
        </Dialog>
      )}
    </>
  );
}
