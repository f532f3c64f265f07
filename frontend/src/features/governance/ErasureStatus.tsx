import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { ConfirmButton } from '@/ui/ConfirmButton';

interface RemovingProps {
  may: boolean;
  /** says what goes */
  sentence: string;
  disabled: boolean;
  remove: () => void;
}

export function Removing({ may, sentence, disabled, remove }: RemovingProps) {
  const t = useText();
  if (!may) return <span className="muted">{t.governance.mayNotRemove}</span>;
  return (
    <ConfirmButton
      danger
      size="sm"
      label={t.governance.remove}
      sentence={sentence}
      disabled={disabled}
      onConfirm={remove}
    />
  );
}

/** Stays after a removal, and says whether it is in force. */
export function Receipt({ removed }: { removed: number }) {
  const t = useText();
  const { data, isFetchedAfterMount } = useQuery({ ...queries.sync(), refetchOnMount: 'always' });
  const agreed = data?.waiting === 0 && isFetchedAfterMount;
  return <p role="status">{agreed ? t.governance.removedAgreed(removed) : t.governance.removed(removed)}</p>;
}
