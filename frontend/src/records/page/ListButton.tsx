import { Button } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { useLanguage } from '@/state/language';
import { useKind } from '@/records/kinds';

/** Links to the list of a kind that has no navigation entry. */
export function ListButton({ kind, label }: { kind: string; label?: string }) {
  const language = useLanguage();
  const { list, plural } = useKind(kind);
  return (
    <Button component={Link} to={list.to} variant="subtle" color="gray">
      {label ?? plural[language]}
    </Button>
  );
}
