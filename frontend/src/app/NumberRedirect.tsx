import { IconSearch } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Navigate } from '@tanstack/react-router';
import { asking } from '@/bridge/asking';
import type { Described } from '@/bridge/described';
import { useText } from '@/state/language';
import type { ScreenProps } from '@/records/feature';
import { usePathOf } from '@/records/kinds';
import { Empty, Loaded } from '@/ui/states';

/** Where holdfast://NUMBER leads: on to the record that has this number. */
export function ByNumber({ params }: ScreenProps) {
  const t = useText();
  const pathOf = usePathOf();
  const number = params['number'] ?? '';
  const query = useQuery(asking<Described<'Numbered'>>('/numbers/{name}', number));
  return (
    <Loaded query={query} screen>
      {({ record }) =>
        record === undefined ? (
          <Empty screen icon={IconSearch} title={t.help.notHere(number)} hint={t.help.notHereHint} />
        ) : (
          <Navigate to={pathOf(record)} replace />
        )
      }
    </Loaded>
  );
}
