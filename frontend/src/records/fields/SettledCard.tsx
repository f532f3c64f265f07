import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { ParkedEdit } from '@/bridge/api.gen';
import { loaderOf } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { useMyself } from '@/state/metadata';
import { TextButton } from '@/ui/buttons';
import { RelativeTime } from '@/ui/RelativeTime';
import { Loaded } from '@/ui/states';
import { ParkedContent } from './ParkedContent';
import classes from './property.module.css';

/** Shows what was entered in a parked action, and who applied or dismissed it. */
export function SettledCard({ parked }: { parked: ParkedEdit }) {
  const t = useText();
  const me = useMyself();
  const { settled } = parked;
  const outcome = settled?.applied === true ? 'applied' : 'dismissed';
  return (
    <div className={classes.card} data-settled>
      {settled !== undefined && (
        <div>
          {settled.by?.id === me?.id
            ? t.conflicts[`${outcome}ByYou`]
            : t.conflicts[`${outcome}By`]({ person: settled.by?.title ?? t.common.unknownPerson })}{' '}
          · <RelativeTime at={settled.at} timed />
        </div>
      )}
      <ParkedContent parked={parked} />
    </div>
  );
}

/** Shows on request what was entered in an edit of the history that was not applied. */
export function RejectedEntries({ edit }: { edit: string }) {
  const t = useText();
  const [isShown, setShown] = useState(false);
  if (isShown) return <LoadedEntries edit={edit} />;
  return (
    <div>
      <TextButton
        onClick={() => {
          setShown(true);
        }}
      >
        {t.conflicts.showEntered}
      </TextButton>
    </div>
  );
}

function LoadedEntries({ edit }: { edit: string }) {
  const t = useText();
  const open = useQuery(queries.conflicts(false));
  const settled = useQuery({
    queryKey: [...keys.allConflicts, 'settled', edit],
    queryFn: loaderOf('/conflicts/settled', { query: { edit } }),
  });
  const parked = settled.data?.parked[0] ?? open.data?.parked.find(({ edits }) => edits?.includes(edit));
  if (parked !== undefined) return <SettledCard parked={parked} />;
  return <Loaded query={settled}>{() => !open.isPending && <p className="muted">{t.conflicts.notRetained}</p>}</Loaded>;
}
