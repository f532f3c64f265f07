import { Button, Group } from '@mantine/core';
import type { Ref } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { Dialog } from '@/ui/Dialog';
import classes from './restriction.module.css';
import { RestrictionEffects, RestrictionWarning } from './TeamReaders';

/** Warns in a form that its category restricts tickets to `team`. Without a team it shows nothing. */
export function CategoryWarning({ team }: { team: Ref | undefined }) {
  const t = useText();
  if (team === undefined) return null;
  return (
    <>
      <RestrictionWarning>{t.restriction.byCategory({ team: team.title })}</RestrictionWarning>
      <RestrictionEffects team={team.id} byDefault />
    </>
  );
}

interface CategoryConfirmationProps {
  team: Ref;
  /** the label of the button that confirms */
  action: string;
  confirm: () => void;
  close: () => void;
}

/** Asks before an edit that has no form of its own sets a category that restricts the ticket to `team`. */
export function CategoryConfirmation({ team, action, confirm, close }: CategoryConfirmationProps) {
  const t = useText();
  return (
    <Dialog opened onClose={close} title={t.restriction.restrict}>
      <div className={classes.stack}>
        <p>{t.restriction.byCategory({ team: team.title })}</p>
        <RestrictionEffects team={team.id} byDefault />
        <Group gap={8}>
          <Button onClick={confirm}>{action}</Button>
          <Button variant="default" onClick={close}>
            {t.common.cancel}
          </Button>
        </Group>
      </div>
    </Dialog>
  );
}
