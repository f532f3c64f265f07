import { useNavigate } from '@tanstack/react-router';
import type { RecordView } from '@/bridge/api.gen';
import { useRecordPath } from '@/records/kinds';
import { useAction } from '@/state/useAction';

/** Returns a function that creates a record and navigates to it. Calls are ignored while a request is pending. */
export function useCreateAndOpen<Input = void>(make: (input: Input) => Promise<RecordView>): (input: Input) => void {
  const navigate = useNavigate();
  const pathOf = useRecordPath();
  const creation = useAction(make, { onSuccess: (record) => navigate({ to: pathOf(record) }) });
  return (input) => {
    if (!creation.isPending) creation.mutate(input);
  };
}
