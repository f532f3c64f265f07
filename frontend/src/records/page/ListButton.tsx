import { Button } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { useLanguage } from '@/state/language';
import { useKind } from '@/records/kinds';

/** Links to the list of a kind that has no navigation entry. */
export function ListButton({ of, label }: { of: string; label?: string }) {
  const language = useLanguage();
  const { list, many } = useKind(of);
  return (
    <Button component={Link} to={list.to} variant="subtle" color="gray">
      {label ?? many[language]}
    </Button>
  );
}
