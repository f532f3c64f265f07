import { Button } from '@mantine/core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { api } from '@/bridge/api';
import { keys } from '@/bridge/keys';
import { useText } from '@/state/language';
import { useAction } from '@/state/useAction';
import classes from './config.module.css';
import { useFileTitle } from './fileNames';

/** Offers to add the starter configuration files that came with newer versions and that this site lacks. */
export function StarterUpdates() {
  const t = useText();
  const titleOf = useFileTitle();
  const client = useQueryClient();
  const { data } = useQuery({ queryKey: keys.starterUpdates, queryFn: ({ signal }) => api.starterUpdates(signal) });
  const applyUpdates = useAction(api.applyStarterUpdates, {
    onSuccess: () => client.invalidateQueries({ queryKey: keys.configAll }),
  });
  const files = data?.files ?? [];
  if (files.length === 0) return null;
  return (
    <section className={classes.starter} aria-label={t.starterUpdates.title}>
      <p>{t.starterUpdates.summary({ count: files.length })}</p>
      <ul>
        {files.map((file) => (
          <li key={file}>{titleOf(file)}</li>
        ))}
      </ul>
      {files.includes('rights/roles.yaml') && <p>{t.starterUpdates.roles}</p>}
      <Button variant="default" size="compact-sm" loading={applyUpdates.isPending} onClick={applyUpdates.run}>
        {t.starterUpdates.addToDraft}
      </Button>
    </section>
  );
}
