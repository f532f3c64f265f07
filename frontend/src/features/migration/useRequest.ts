import { useMutation } from '@tanstack/react-query';
import type { APIImportRequest } from '@/bridge/api.gen';
import { post } from '@/bridge/http';
import { toastError } from '@/state/toasts';

/** Returns a function that makes the click handler for a request to the leader. */
export function useRequest(id: string) {
  const { mutate } = useMutation({
    mutationFn: (body: APIImportRequest) => post('/api-imports/{id}/requests', { path: { id }, body }),
    onError: toastError,
  });
  return (action: APIImportRequest['action']) => () => {
    mutate({ action });
  };
}
