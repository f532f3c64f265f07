import { Button, Group } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { api } from '@/bridge/api';
import type { Macro } from '@/bridge/api.gen';
import type { BulkTarget } from '@/bridge/types';
import { useText } from '@/state/language';
import { MacroList } from '@/records/macros/MacroList';
import { CategoryWarning } from '@/records/restriction/CategoryWarning';
import { useCategoryTeam } from '@/records/restriction/restriction';
import { BulkPreview } from './BulkEdit';
import type { ListLabels } from './listDefinition';

interface BulkMacroProps {
  macros: readonly Macro[];
  target: BulkTarget;
  labels: ListLabels;
  /** `restricts` says that the macro sets a category that restricts the records. */
  submit: (macro: string, restricts: boolean) => void;
}

/**
 * Picks a macro for many records: a digit selects it, a preview shows the effect, and Enter passes its key to
 * `submit`, which applies it.
 */
export function BulkMacro({ macros, target, labels, submit }: BulkMacroProps) {
  const t = useText();
  const [chosen, setChosen] = useState('');
  const applyButton = useRef<HTMLButtonElement>(null);
  const plan = useQuery({
    queryKey: ['bulk', target, 'macro', chosen],
    queryFn: () => api.bulkEdit({ ...target, action: 'macro', macro: chosen, dry: true }),
    enabled: chosen !== '',
    gcTime: 0,
  });
  const selected = macros.find(({ key }) => key === chosen);
  const categoryTeam = useCategoryTeam(selected?.kinds[0] ?? '', selected?.category ?? '');
  const canApply = plan.data !== undefined && plan.data.changed > 0;
  useEffect(() => {
    if (canApply) applyButton.current?.focus();
  }, [canApply, chosen]);
  return (
    <div style={{ display: 'grid', gap: 12 }}>
      <MacroList
        macros={macros}
        chosen={chosen}
        busy={false}
        choose={(macro) => {
          setChosen(macro.key);
        }}
      />
      {plan.data !== undefined && <BulkPreview plan={plan.data} labels={labels} />}
      <CategoryWarning team={categoryTeam} />
      <Group gap={8}>
        <Button
          ref={applyButton}
          disabled={!canApply}
          loading={plan.isFetching}
          onClick={() => {
            submit(chosen, categoryTeam !== undefined);
          }}
        >
          {t.macros.apply}
        </Button>
      </Group>
    </div>
  );
}
