import { Button, Menu, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { IconChevronDown, IconX } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import type { KindDetail } from '@/bridge/api.gen';
import { isTicketKind } from '@/bridge/ticketKinds';
import type { BulkTarget, Mutation } from '@/bridge/types';
import { bulkEditMax } from '@/bridge/api';
import { queries } from '@/bridge/queries';
import { bulkEdit } from '@/state/bulk';
import { useText } from '@/state/language';
import { useMyself } from '@/state/metadata';
import { toast, toastError } from '@/state/toasts';
import { IconButton } from '@/ui/buttons';
import { Dialog } from '@/ui/Dialog';
import { RefInput } from '@/records/fields/RefInput';
import { useAllKinds, useKind } from '@/records/kinds';
import { MergeForm } from '@/records/page/MergeForm';
import { ProblemForm } from '@/records/page/ProblemForm';
import { useToastWithUndo } from '@/records/useUndo';
import { DropdownMenu } from '@/ui/dropdowns';
import { Form, useForm } from '@/ui/Form';
import { BulkEdit, type BulkEntries } from './BulkEdit';
import { BulkMacro } from './BulkMacro';
import { BulkReply } from './BulkReply';
import type { ListLabels } from './listDefinition';
import classes from './records.module.css';

export type BulkDialog =
  | 'assign'
  | 'tag'
  | 'change'
  | 'status'
  | 'resolve'
  | 'reply'
  | 'macro'
  | 'merge'
  | 'problem'
  | null;

interface BulkProps {
  ids: readonly string[];
  /** the selection is the whole list, not only `ids` */
  all: boolean;
  selectAll: () => void;
  /** the bulk target for the whole list */
  wholeList: Extract<BulkTarget, { list: unknown }>;
  total: number;
  kind: KindDetail | undefined;
  dialog: BulkDialog;
  setDialog: (dialog: BulkDialog) => void;
  clear: () => void;
  /** called after a bulk edit has changed records */
  onEdited: () => Promise<void>;
  /** whether to show the toolbar; the dialogs also work on the active row without a selection */
  bar: boolean;
  /** the assignee or owner field; without it, assigning is not offered */
  assigneeField: string | undefined;
  hasTags: boolean;
  labels: ListLabels;
}

/**
 * The toolbar and dialogs that assign, tag, edit, reply to or run a macro on the selected rows or the whole list, and offer to undo it.
 * Selected tickets can also be merged or linked to a problem. These actions are disabled above `bulkEditMax` records.
 */
export function BulkBar(props: BulkProps) {
  const { ids, all, selectAll, wholeList, total, kind, setDialog, clear, bar, assigneeField, hasTags, labels } = props;
  const t = useText();
  const me = useMyself();
  const client = useQueryClient();
  const toastWithUndo = useToastWithUndo();
  const macros = useQuery(queries.macros(wholeList.list.kind ?? [])).data ?? [];
  const [busy, setBusy] = useState(false);
  // A dialog closes at once, so that the next key reaches the list. If the edit fails, it opens again with these entries.
  const [entered, setEntered] = useState<{ tag?: string; edit?: BulkEntries }>({});
  const target: BulkTarget = all ? wholeList : { records: ids };
  const size = all ? total : ids.length;
  const tooMany = size > bulkEditMax;
  const dialog = tooMany ? null : props.dialog;
  // Reset a dialog that a shortcut requested while too many records were selected, so that it does not open later.
  useEffect(() => {
    if (tooMany && props.dialog !== null) setDialog(null);
  }, [tooMany, props.dialog, setDialog]);
  const ofTickets = !all && kind?.fields.some((field) => field.name === 'merged_into') === true;
  const mergeable = ofTickets && ids.length > 1;
  const mayMakeProblems = useKind('problem').detail?.may.create === true;
  const { bulkActions: More } = useKind(kind?.name ?? '');
  const otherKinds = useAllKinds().flatMap(({ detail }) =>
    detail !== undefined && detail.name !== kind?.name && wholeList.list.kind?.includes(detail.name) === true
      ? detail
      : [],
  );

  const statusField = kind?.fields.find((field) => field.rule === 'state' && !field.readOnly)?.name;
  const resolved = kind?.states.find(({ phase }) => phase === 'resolved')?.key ?? null;
  const isResolvable = statusField !== undefined && resolved !== null && isTicketKind(kind?.name ?? '');
  const statusPreset =
    statusField !== undefined && (dialog === 'status' || dialog === 'resolve')
      ? { field: statusField, value: dialog === 'resolve' ? resolved : null }
      : undefined;

  const run = async (
    action: string,
    changes: readonly Mutation[],
    along?: { reply: string } | { macro: string },
    restricts = false,
  ) => {
    setDialog(null);
    setBusy(true);
    try {
      const result = await bulkEdit(
        client,
        target,
        {
          action,
          ...(along ?? { changes, mixed: otherKinds.length > 0 }),
        },
        restricts,
      );
      setEntered({});
      const { changed, refused } = result;
      // The toast of an irreversible edit has no Undo button.
      if (changed > 0) toastWithUndo(labels.bulkDone({ count: changed }), result);
      if (refused > 0) toast({ tone: 'bad', message: labels.bulkFailed({ count: refused }) });
      // After restricting them, the user may no longer be able to read the selected records.
      if (changed > 0 && restricts) clear();
      else if (changed > 0) await props.onEdited();
    } catch (error) {
      toastError(error);
      if (dialog !== null) setDialog(dialog);
    } finally {
      setBusy(false);
    }
  };
  const assign = (person: string) =>
    void run('assign', [{ op: 'set', field: assigneeField ?? '', value: person, seen: [] }]);
  const dialogButton = (next: BulkDialog, label: string) => (
    <Button
      variant="default"
      size="compact-sm"
      disabled={busy || tooMany}
      onClick={() => {
        setDialog(next);
      }}
    >
      {label}…
    </Button>
  );
  const menuItem = (next: BulkDialog, label: string) => (
    <Menu.Item
      key={next}
      onClick={() => {
        setDialog(next);
      }}
    >
      {label}…
    </Menu.Item>
  );
  const menuItems = () => [
    hasTags && menuItem('tag', t.tickets.bulkTag),
    kind?.traits.includes('discussed') === true && menuItem('reply', t.records.bulkReply),
    macros.length > 0 && menuItem('macro', t.macros.many),
    mergeable && menuItem('merge', t.ticketMerge.many),
    ofTickets && mayMakeProblems && menuItem('problem', t.problems.bulkLink),
  ];
  const closeDialog = () => {
    setEntered({});
    setDialog(null);
  };

  return (
    <>
      {bar && (
        <div className={classes.bulk} role="toolbar" aria-label={t.common.actions}>
          <strong className="num">{t.common.selected({ count: size })}</strong>
          {tooMany && <span role="alert">{t.records.bulkTooMany({ maximum: bulkEditMax })}</span>}
          {!all && total > ids.length && (
            <Button variant="subtle" size="compact-sm" onClick={selectAll}>
              {t.records.bulkAll({ count: total })}
            </Button>
          )}
          {me !== null && assigneeField !== undefined && (
            <Button
              variant="default"
              size="compact-sm"
              disabled={busy || tooMany}
              onClick={() => {
                assign(me.id);
              }}
            >
              {t.tickets.bulkAssignToMe}
            </Button>
          )}
          {assigneeField !== undefined && dialogButton('assign', t.tickets.bulkAssign)}
          {isResolvable && dialogButton('resolve', t.tickets.bulkResolve)}
          {statusField !== undefined && dialogButton('status', t.ticket.changeStatus)}
          {kind !== undefined && dialogButton('change', t.records.bulkChange)}
          {More !== undefined && <More target={target} count={size} />}
          {menuItems().some(Boolean) && (
            <DropdownMenu
              position="bottom-start"
              button={
                <Button
                  variant="default"
                  size="compact-sm"
                  disabled={busy || tooMany}
                  rightSection={<IconChevronDown size={14} stroke={1.5} aria-hidden />}
                >
                  {t.common.more}
                </Button>
              }
            >
              <Menu.Dropdown>{menuItems()}</Menu.Dropdown>
            </DropdownMenu>
          )}
          <IconButton size={26} aria-label={t.common.clearSelection} title={t.common.clearSelection} onClick={clear}>
            <IconX size={16} stroke={1.5} aria-hidden />
          </IconButton>
        </div>
      )}
      <Dialog
        opened={dialog === 'assign'}
        onClose={closeDialog}
        title={labels.bulkPreview({ count: size, action: t.tickets.bulkAssign })}
        size="sm"
      >
        <RefInput
          label={assigneeField === 'owner' ? t.fields.owner : t.tickets.assignee}
          target="person"
          agentsOnly={isTicketKind(props.kind?.name ?? '')}
          value={null}
          display=""
          open
          onChange={(id) => {
            if (id !== null) assign(id);
          }}
        />
      </Dialog>
      <Dialog
        opened={dialog === 'tag'}
        onClose={closeDialog}
        title={labels.bulkPreview({ count: size, action: t.tickets.bulkTag })}
        size="sm"
      >
        <TagForm
          initial={entered.tag ?? ''}
          submit={(word) => {
            setEntered({ tag: word });
            return run('tag', [{ op: 'add', field: 'tags', value: word }]);
          }}
        />
      </Dialog>
      <Dialog
        opened={dialog === 'reply'}
        onClose={closeDialog}
        title={labels.bulkPreview({ count: size, action: t.records.bulkReply })}
      >
        <BulkReply id={ids[0] ?? ''} target={target} labels={labels} submit={(reply) => run('reply', [], { reply })} />
      </Dialog>
      <Dialog
        opened={dialog === 'macro'}
        onClose={closeDialog}
        title={labels.bulkPreview({ count: size, action: t.macros.many })}
      >
        <BulkMacro
          macros={macros}
          target={target}
          labels={labels}
          submit={(macro, restricts) => void run('macro', [], { macro }, restricts)}
        />
      </Dialog>
      <Dialog
        opened={dialog === 'merge'}
        onClose={closeDialog}
        title={t.ticketMerge.title({ count: ids.length, number: '' })}
      >
        <MergeForm
          ids={ids}
          close={(merged) => {
            closeDialog();
            if (merged) clear();
          }}
        />
      </Dialog>
      <Dialog
        opened={dialog === 'problem'}
        onClose={closeDialog}
        title={labels.bulkPreview({ count: size, action: t.problems.bulkLink })}
      >
        <ProblemForm ids={ids} close={closeDialog} />
      </Dialog>
      {kind !== undefined && (
        <Dialog
          opened={dialog === 'change' || statusPreset !== undefined}
          onClose={closeDialog}
          title={labels.bulkPreview({
            count: size,
            action:
              dialog === 'resolve'
                ? t.tickets.bulkResolve
                : statusPreset
                  ? t.ticket.changeStatus
                  : t.records.bulkChange,
          })}
        >
          <BulkEdit
            kind={kind}
            otherKinds={otherKinds}
            preset={statusPreset}
            target={target}
            labels={labels}
            initial={entered.edit}
            submit={(action, changes, restricts, edit) => {
              setEntered({ edit });
              return run(action, changes, undefined, restricts);
            }}
          />
        </Dialog>
      )}
    </>
  );
}

/** Asks for one tag and submits it trimmed, unless it is blank. */
function TagForm({ initial, submit }: { initial: string; submit: (word: string) => Promise<void> }) {
  const t = useText();
  const [word, setWord] = useInputState(initial);
  const form = useForm(() => submit(word.trim()));
  return (
    <Form form={form} disabled={word.trim() === ''} submitLabel={t.common.add}>
      <TextInput label={t.tickets.tagName} value={word} onChange={setWord} data-autofocus />
    </Form>
  );
}
