import { Button } from '@mantine/core';
import { IconLock } from '@tabler/icons-react';
import { keepPreviousData, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { describeError } from '@/state/toasts';
import { RefInput, useTitles } from '../fields/RefInput';
import { type NewRecordFacts, optionsQuery, readersQuery, restrictionField, useReaders } from './restriction';
import classes from './restriction.module.css';
import { RestrictionWarning, TeamReaders } from './TeamReaders';

interface NewRestrictionProps {
  facts: NewRecordFacts;
  /** the id of the team that the user chose, or '' */
  chosen: string;
  onChange: (team: string | null) => void;
  className?: string | undefined;
}

/** Reports whether the user may restrict records of a kind. */
function useIsRestrictable(kind: string | undefined): boolean {
  const fields = useMeta()?.kinds.find(({ name }) => name === kind)?.fields ?? [];
  return fields.some(({ name, readOnly }) => name === restrictionField && !readOnly);
}

/**
 * Returns a function that finds out who keeps the user from opening a new record by not being in the team to which it is restricted, by
 * choice or by default: the user, a colleague who shares the computer, or nobody.
 */
export function useOutsiderCheck({ facts, chosen }: Pick<NewRestrictionProps, 'facts' | 'chosen'>) {
  const client = useQueryClient();
  const isRestrictable = useIsRestrictable(facts.kind);
  return async (): Promise<'user' | 'colleague' | undefined> => {
    if (!isRestrictable) return undefined;
    const team = chosen === '' ? (await client.fetchQuery(optionsQuery(facts))).default?.id : chosen;
    if (team === undefined) return undefined;
    const { isMember, outsiders = [] } = await client.fetchQuery(readersQuery(team));
    if (!isMember) return 'user';
    return outsiders.length > 0 ? 'colleague' : undefined;
  };
}

/** Returns a function that words the confirmation for a new record that the user cannot open. It names the team if the form shows one. */
export function useOutsiderConfirmation({ facts, chosen }: Pick<NewRestrictionProps, 'facts' | 'chosen'>) {
  const t = useText();
  const byDefault = useQuery({ ...optionsQuery(facts), enabled: useIsRestrictable(facts.kind) }).data?.default;
  const chosenName = useTitles(chosen === '' ? [] : [chosen]).get(chosen);
  const team = chosen === '' ? byDefault?.title : chosenName;
  const readers = useReaders(chosen === '' ? (byDefault?.id ?? '') : chosen);
  return ({ number }: { number: string }): string => {
    if (readers?.outsiders !== undefined) return t.restriction.createdOnShared({ number, team: readers.team.title });
    return team === undefined ? t.restriction.created({ number }) : t.restriction.createdFor({ number, team });
  };
}

/**
 * The control that restricts a new record to a team. It is a quiet button until it is used or the configuration implies a team, and renders
 * nothing for a kind that cannot be restricted.
 */
export function NewRestriction({ facts, chosen, onChange, className = '' }: NewRestrictionProps) {
  const t = useText();
  const [opened, setOpened] = useState(false);
  const isRestrictable = useIsRestrictable(facts.kind);
  const options = useQuery({ ...optionsQuery(facts), enabled: isRestrictable, placeholderData: keepPreviousData });
  const chosenName = useTitles(chosen === '' ? [] : [chosen]).get(chosen);
  if (!isRestrictable) return null;
  const byDefault = options.data?.default;
  const team = chosen === '' ? (byDefault?.id ?? '') : chosen;
  const hasUnknownDefault = chosen === '' && describeError(options.error).code === 'restriction_team_unknown';
  if (!opened && team === '' && !hasUnknownDefault)
    return (
      <div className={className}>
        <Button
          variant="subtle"
          color="gray"
          size="compact-sm"
          leftSection={<IconLock size={14} stroke={1.5} aria-hidden />}
          onClick={() => {
            setOpened(true);
          }}
        >
          {t.restriction.toTeam}
        </Button>
      </div>
    );
  return (
    <div className={`${classes.stack ?? ''} ${classes.row ?? ''} ${className}`}>
      {hasUnknownDefault && <RestrictionWarning>{describeError(options.error).message}</RestrictionWarning>}
      <div className={classes.picker}>
        <RefInput
          target="team"
          label={t.restriction.toTeam}
          description={chosen === '' && team !== '' ? t.restriction.byDefault : t.restriction.hint}
          value={team === '' ? null : team}
          display={chosenName ?? byDefault?.title ?? ''}
          clearable={chosen !== ''}
          autoFocus={opened}
          onChange={(id) => {
            onChange(id);
          }}
        />
      </div>
      <TeamReaders team={team} outsiderWarning={t.restriction.youCannotOpen} byDefault={chosen === ''} />
    </div>
  );
}
