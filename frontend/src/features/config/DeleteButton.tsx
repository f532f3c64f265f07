import { useQueryClient } from '@tanstack/react-query';
import { use } from 'react';
import { api } from '@/bridge/api';
import { keys } from '@/bridge/keys';
import { dropDraft } from '@/state/drafts';
import { useText } from '@/state/language';
import { toast } from '@/state/toasts';
import { useAction } from '@/state/useAction';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { DraftFiles } from './fileNames';
import { folderOf, slaOptionsPath } from './topicList';
import { draftKey } from './unsavedText';

/** Deletes an entry from the draft after confirmation, with its unsaved text. An SLA policy takes its further options with it. */
export function DeleteButton({ path, name, onDeleted }: { path: string; name: string; onDeleted: () => void }) {
  const t = useText();
  const client = useQueryClient();
  const files = use(DraftFiles);
  const exists = (candidate: string) => files.some((file) => file.path === candidate);
  const deleting = useAction(
    async () => {
      for (const part of folderOf(path) === 'sla/' ? [path, slaOptionsPath(path)] : [path]) {
        // The query goes first, because the change event would otherwise fetch the deleted file again.
        client.removeQueries({ queryKey: keys.configFile(part, '') });
        if (exists(part)) {
          const { commit } = await api.configFile(part, undefined);
          await api.saveConfigFile(part, { text: '', base: commit });
        }
        dropDraft(draftKey(part));
      }
    },
    {
      onSuccess: async () => {
        await client.invalidateQueries({ queryKey: keys.configAll });
        toast({ tone: 'good', message: t.config.removed });
        onDeleted();
      },
    },
  );
  return (
    <ConfirmButton
      variant="subtle"
      label={t.configPages.delete}
      objectName={name}
      message={exists(path) ? t.configPages.confirmDelete : t.configPages.confirmDeleteUnsaved}
      danger
      onConfirm={deleting.mutate}
    />
  );
}
