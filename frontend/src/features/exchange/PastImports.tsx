import { Button } from '@mantine/core';
import { keepPreviousData, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { PastImport, PastImports as PastImportList } from '@/bridge/api.gen';
import { loaderOf } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { useStore } from '@/lib/store';
import { formatDateTime } from '@/lib/time';
import { currentImport, rememberImport } from '@/state/imports';
import { useLanguage, useText } from '@/state/language';
import { useAction } from '@/state/useAction';
import { Section } from '@/ui/page';
import { Table } from '@/ui/Table';
import { UndoImportDialog } from './UndoImportDialog';

/** Lists the imports that the person can undo. It also says where the others can be undone. */
export function PastImports() {
  const t = useText();
  const texts = t.importExport.past;
  const language = useLanguage();
  const job = useStore(currentImport);
  // The list is fetched again whenever the current import reaches another stage.
  const stage = useQuery({
    queryKey: keys.importJob(job),
    queryFn: ({ signal }) => api.importJob(job, signal),
    retry: false,
    enabled: false,
  }).data?.state;
  const [isUndoing, setUndoing] = useState(false);
  const past = useQuery<PastImportList>({
    queryKey: keys.pastImports(job, stage),
    queryFn: loaderOf('/imports', {}),
    placeholderData: keepPreviousData,
    gcTime: 0,
    refetchInterval: ({ state }) =>
      isUndoing || state.data?.imports.some((run) => run.undoing !== undefined) === true ? 500 : false,
  });
  const client = useQueryClient();
  // An open preview counts on records that the undo has changed.
  const checkAgain = useAction(() => api.planImport(job), {
    onSuccess: (checked) => {
      client.setQueryData(keys.importJob(job), checked);
    },
  });
  const [chosen, setChosen] = useState<PastImport | null>(null);
  if (past.data === undefined) return null;
  const resultOf = (run: PastImport) => {
    if (run.undoing !== undefined) return texts.undoing(run.undoing);
    if (run.partlyUndone === true) return texts.partlyUndone;
    if (run.undoneAt !== undefined) return texts.undone;
    if (run.byApi === true) return texts.byApi;
    const counts = texts.counts({ created: run.created, changed: run.changed });
    if (run.ended) return counts;
    return run.created + run.changed > 0 ? `${texts.interrupted} · ${counts}` : texts.interrupted;
  };
  const actionOf = (run: PastImport) => {
    if (run.partlyUndone === true) return texts.continueUndo;
    return run.undoneAt === undefined ? texts.undo : texts.showKept;
  };
  return (
    <Section title={texts.title}>
      <p className="muted">{texts.where}</p>
      {past.data.imports.length > 0 && (
        <Table
          label={texts.title}
          columns={[
            { label: t.importExport.file, rowHeader: true },
            { label: texts.date },
            { label: texts.result },
            { label: texts.action, hidden: true },
          ]}
          rows={past.data.imports.map((run) => ({
            key: run.id,
            cells: [
              run.name || '–',
              formatDateTime(new Date(run.at), language),
              resultOf(run),
              <Button
                variant="default"
                size="xs"
                onClick={() => {
                  setChosen(run);
                }}
              >
                {actionOf(run)}
              </Button>,
            ],
          }))}
        />
      )}
      {chosen !== null && (
        <UndoImportDialog
          run={past.data.imports.find((run) => run.id === chosen.id) ?? chosen}
          onBusy={(busy) => {
            setUndoing(busy);
            if (!busy) void past.refetch();
          }}
          onClose={() => {
            setChosen(null);
          }}
          onUndone={() => {
            if (chosen.id === job) rememberImport('');
            else if (stage === 'planned') checkAgain.run();
          }}
        />
      )}
    </Section>
  );
}
