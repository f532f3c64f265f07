import { useMutation } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import type { RecordView } from '@/bridge/api.gen';
import { toastError } from '@/state/toasts';
import { usePathOf } from '@/records/kinds';

/** Has the program make a record, once however often it is asked meanwhile, and goes to its page. */
export function useOpening<Wish = void>(make: (wish: Wish) => Promise<RecordView>): (wish: Wish) => void {
  const navigate = useNavigate();
  const pathOf = usePathOf();
  const making = useMutation({
    mutationFn: make,
    onSuccess: (record) => navigate({ to: pathOf(record) }),
    onError: toastError,
  });
  return (wish) => {
    if (!making.isPending) making.mutate(wish);
  };
}
