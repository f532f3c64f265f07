import { useMutation } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import type { RecordView } from '@/bridge/api.gen';
import { toastError } from '@/state/toasts';
import { useRecordPath } from '@/records/kinds';

/** Returns a function that creates a record and navigates to it. Calls are ignored while a request is pending. */
export function useCreateAndOpen<Input = void>(make: (input: Input) => Promise<RecordView>): (input: Input) => void {
  const navigate = useNavigate();
  const pathOf = useRecordPath();
  const creation = useMutation({
    mutationFn: make,
    onSuccess: (record) => navigate({ to: pathOf(record) }),
    onError: toastError,
  });
  return (input) => {
    if (!creation.isPending) creation.mutate(input);
  };
}
