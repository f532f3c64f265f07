import { Button } from '@mantine/core';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { api } from '@/bridge/api';
import { keys } from '@/bridge/keys';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';

/** What newer versions of the program bring along for a site to begin with, and this one lacks. */
export function StarterNews() {
  const t = useText();
  const client = useQueryClient();
  const { data } = useQuery({ queryKey: keys.starterUpdates, queryFn: ({ signal }) => api.starterUpdates(signal) });
  const take = useMutation({
    mutationFn: api.applyStarterUpdates,
    onSuccess: () => client.invalidateQueries({ queryKey: keys.configAll }),
    onError: toastError,
  });
  const files = data?.files ?? [];
  if (files.length === 0) return null;
  return (
    <section aria-label={t.starterNews.title}>
      <p>{t.starterNews.says(files.length)}</p>
      <ul>
        {files.map((file) => (
          <li key={file} className="mono">
            {file}
          </li>
        ))}
      </ul>
      <Button
        variant="default"
        size="compact-sm"
        loading={take.isPending}
        onClick={() => {
          take.mutate();
        }}
      >
        {t.starterNews.take}
      </Button>
    </section>
  );
}
