import { useMutation } from '@tanstack/react-query';
import type { Described } from '@/bridge/described';
import { useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import { ConfirmButton } from '@/ui/ConfirmButton';

interface RemovingProps {
  may: boolean;
  count: number;
  remove: () => Promise<Described<'Removals'>>;
  onRemoved: () => void;
}

export function Removing({ may, count, remove, onRemoved }: RemovingProps) {
  const t = useText();
  const { mutate, isPending } = useMutation({
    mutationFn: remove,
    onSuccess: ({ removed }) => {
      toast({ tone: 'good', sentence: t.governance.removed(removed) });
      onRemoved();
    },
    onError: toastError,
  });
  if (!may) return <span className="muted">{t.governance.mayNotRemove}</span>;
  return (
    <ConfirmButton
      danger
      size="sm"
      label={t.governance.remove}
      sentence={t.governance.removeAsk(count)}
      disabled={count === 0 || isPending}
      onConfirm={() => {
        mutate();
      }}
    />
  );
}
