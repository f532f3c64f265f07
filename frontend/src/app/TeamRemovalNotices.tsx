import { CloseButton } from '@mantine/core';
import { IconLock } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { api } from '@/bridge/api';
import { liveQuery } from '@/bridge/liveQuery';
import { inBrowserSession } from '@/lib/browserSession';
import { fetchDrafts } from '@/state/draftSync';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import classes from './frame.module.css';

/** Tells the user that a team's restricted records were erased from this computer. A dismissed notice does not return. */
export function TeamRemovalNotices() {
  const t = useText();
  const { data, refetch } = useQuery({ ...liveQuery('/team-removals', {}), enabled: !inBrowserSession() });
  // The program has deleted the drafts of those records, but this page still has them in memory.
  useEffect(() => {
    if (data !== undefined && data.removals.length > 0) fetchDrafts().catch(toastError);
  }, [data]);
  const dismiss = async (team: string) => {
    await api.dismissTeamRemoval(team).catch(toastError);
    await refetch();
  };
  const sentences = {
    left: t.restriction.removedLeft,
    outsider: t.restriction.removedOutsider,
    shared: t.restriction.removedShared,
  };
  return (data?.removals ?? []).map(({ team, reason, handedOver }) => (
    <section key={team.id} className={classes.outage} aria-label={t.frame.notice.title}>
      <IconLock size={16} stroke={1.5} aria-hidden />
      <span>
        {sentences[reason]({ team: team.title })} {handedOver && t.restriction.editsHandedOver}
      </span>
      <CloseButton size="sm" aria-label={t.frame.outage.hide} onClick={() => void dismiss(team.id)} />
    </section>
  ));
}
