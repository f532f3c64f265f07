import { Button } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { useText } from '@/state/language';
import { mayCreate, useKind } from '@/records/kinds';

/** Links to a kind's creation form if the user may create such records. */
export function NewButton({ kind: kindName, primary = false }: { kind: string; primary?: boolean }) {
  const t = useText();
  const kind = useKind(kindName);
  if (kind.form === undefined || !mayCreate(kind)) return null;
  return (
    <Button component={Link} to={kind.form.to} variant={primary ? 'filled' : 'default'}>
      {kind.texts(t).create}
    </Button>
  );
}
