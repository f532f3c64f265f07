import { Button } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { api } from '@/bridge/api';
import { useLanguage, useText } from '@/state/language';
import { toast } from '@/state/toasts';
import { useAction } from '@/state/useAction';

interface AssetRef {
  id: string;
  title: string;
}

/**
 * A button that merges the duplicate `asset` into `into`, without confirmation. The duplicate is archived, and `into`
 * gets its links and the values that it lacks.
 */
export function MergeButton({ asset, into }: { asset: AssetRef; into: AssetRef }) {
  const t = useText();
  const language = useLanguage();
  const client = useQueryClient();
  const merge = useAction(async () => {
    await api.mergeAsset(asset.id, into.id, language);
    await client.invalidateQueries();
    toast({ tone: 'good', message: t.stock.merged({ archived: asset.title, kept: into.title }) });
  });
  return (
    <Button variant="default" size="compact-sm" loading={merge.isPending} onClick={merge.run}>
      {t.stock.mergeInto({ name: into.title })}
    </Button>
  );
}
