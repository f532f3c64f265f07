import type { APIImportRequest } from '@/bridge/api.gen';
import { post } from '@/bridge/http';
import { useAction } from '@/state/useAction';

/** Returns a function that makes the click handler for a request to the leader. */
export function useRequest(id: string) {
  const { mutate } = useAction((body: APIImportRequest) => post('/api-imports/{id}/requests', { path: { id }, body }));
  return (action: APIImportRequest['action'], readers?: string) => () => {
    mutate({ action, ...(readers === undefined ? {} : { readers }) });
  };
}
