import { Button, Checkbox, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { RoleEdit, RoleMatrix, RoleView } from '@/bridge/api.gen';
import { post } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { useApplicableAreas } from '@/records/permissions';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { Section } from '@/ui/page';
import { Loaded } from '@/ui/states';
import { ProblemList } from './ProblemList';
import { RightsMatrix } from './RightsMatrix';
import { RoleDialog } from './RoleDialog';
import { roleMatrixQuery } from './roleMatrixQuery';
import classes from './roles.module.css';

const rules = ['change_approval', 'access_grants', 'shared_approver', 'require_permission'] as const;

/** Edits the roles, their rights and the access rules. Each edit is saved in the configuration draft. */
export function Roles({ open }: { open: (path: string, line: number) => void }) {
  const query = useQuery(roleMatrixQuery);
  return (
    <Loaded query={query}>
      {(matrix) =>
        matrix.problems.length > 0 ? <ProblemList problems={matrix.problems} open={open} /> : <Editor matrix={matrix} />
      }
    </Loaded>
  );
}

/**
 * Edits the access rules, roles and rights matrix, saving each edit to the configuration draft. It names the inherited rights that the last
 * edit has changed too.
 */
function Editor({ matrix }: { matrix: RoleMatrix }) {
  const t = useText();
  const client = useQueryClient();
  const [filter, setFilter] = useInputState('');
  const [edited, setEdited] = useState<RoleView | 'new' | null>(null);
  const saving = useMutation({
    scope: { id: 'roles' }, // Edits reach the draft in the order of the clicks.
    mutationFn: (body: RoleEdit) => post('/config/roles', { body }),
    onSuccess: (next) => {
      client.setQueryData(roleMatrixQuery.queryKey, next);
      void client.invalidateQueries({ queryKey: keys.configAll });
    },
    onError: toastError,
  });
  const areas = useApplicableAreas(matrix.areas);
  const shownLabels = new Set(areas.flatMap(({ rights }) => rights.map(({ label }) => label)));
  const followed = (saving.data?.followed ?? []).filter((label) => shownLabels.has(label));
  const close = () => {
    setEdited(null);
  };
  return (
    <div className={classes.roles}>
      <Section title={t.roles.rulesTitle}>
        {rules.map((name) => (
          <Checkbox
            key={name}
            size="xs"
            mb="xs"
            label={t.roles.rules[name]}
            checked={matrix.rules[name] === true}
            onChange={(event) => {
              saving.mutate({ op: event.currentTarget.checked ? 'enable' : 'disable', name });
            }}
          />
        ))}
      </Section>
      <Section title={t.roles.matrix} hint={t.roles.matrixHint}>
        <div className={classes.tools}>
          <TextInput
            size="xs"
            aria-label={t.roles.filter}
            placeholder={t.roles.filter}
            value={filter}
            onChange={setFilter}
          />
          <Button
            size="xs"
            variant="default"
            onClick={() => {
              setEdited('new');
            }}
          >
            {t.roles.add}
          </Button>
        </div>
        <RightsMatrix matrix={{ ...matrix, areas }} filter={filter} save={saving.mutate} editRole={setEdited} />
      </Section>
      <div role="status" className={classes.followed}>
        {followed.length > 0 && (
          <details>
            <summary>{t.roles.followed({ count: followed.length })}</summary>
            {followed.join(', ')}
          </details>
        )}
      </div>
      {edited !== null && (
        <RoleDialog
          role={edited === 'new' ? undefined : edited}
          takenKeys={matrix.roles.map((role) => role.key)}
          save={(edit) => {
            saving.mutate(edit, { onSuccess: close });
          }}
          isSaving={saving.isPending}
          onClose={close}
        />
      )}
    </div>
  );
}
