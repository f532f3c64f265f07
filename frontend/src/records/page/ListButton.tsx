import { Button } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { useKind } from '@/records/kinds';
import { useText } from '@/state/language';

/** Links to the list of a kind that has no navigation entry. */
export function ListButton({ kind, label }: { kind: string; label?: string }) {
  const t = useText();
  const { list, texts } = useKind(kind);
  return (
    <Button component={Link} to={list.to} variant="subtle" color="gray">
      {label ?? texts(t).plural}
    </Button>
  );
}
