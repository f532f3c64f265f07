import { Switch } from '@mantine/core';
import { IconCircleCheck } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { ConflictView, ConcurrentValue, ParkedEdit, Ref } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { fieldLabel } from '@/lib/i18n';
import { resolveConflict } from '@/state/mutations';
import { useRecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { ConflictCard, toConflictSide, valueTranslator } from '@/records/fields/ConflictCard';
import { ParkedCard } from '@/records/fields/ParkedCard';
import { RecordLink } from '@/records/links';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import { Empty, Loaded } from '@/ui/states';
import classes from './sync.module.css';

/** The page size is small because each card may hold long texts to merge. */
const cardsPerPage = 20;

/**
 * Lists the sync conflicts, with their values side by side, and the parked edits that could not be applied, each as a card on which the
 * user resolves it. A switch limits the list to the user's own.
 */
export function Conflicts() {
  const t = useText();
  const [mine, setMine] = useState(false);
  const query = useQuery(queries.conflicts(mine));
  const paging = useShowMore<ConflictView | ParkedEdit>(
    [...(query.data?.conflicts ?? []), ...(query.data?.parked ?? [])],
    cardsPerPage,
  );
  const isEmpty = paging.all === 0;
  return (
    <>
      {!isEmpty && <p className={classes.intro}>{t.sync.conflictsIntro}</p>}
      {(mine || !isEmpty) && (
        <Switch
          label={t.sync.onlyMine}
          checked={mine}
          onChange={(e) => {
            setMine(e.currentTarget.checked);
          }}
          mb="md"
        />
      )}
      <Loaded query={query}>
        {() =>
          isEmpty ? (
            <Empty icon={IconCircleCheck} title={t.sync.conflictsEmpty} />
          ) : (
            <>
              <div className={classes.cards}>
                {paging.shown.map((item) =>
                  'reason' in item ? (
                    <ParkedItem key={item.edit} item={item} />
                  ) : (
                    <Conflict key={`${item.record.id}/${item.field}`} item={item} />
                  ),
                )}
              </div>
              <ShowMore state={paging} />
            </>
          )
        }
      </Loaded>
    </>
  );
}

/** Links to a record by its number and title. Renders nothing if the record does not exist. */
function RecordHeading({ record }: { record: Ref }) {
  if (record.kind === '') return null;
  return <RecordLink record={record}>{`${record.number ?? ''} ${record.title}`.trim()}</RecordLink>;
}

/** Shows a field conflict under a link to its record. Choosing a value saves an edit that cannot be undone. */
function Conflict({ item }: { item: ConflictView }) {
  const t = useText();
  const edits = useRecordEdits(item.record.id);
  const toSide = (version: ConcurrentValue) =>
    toConflictSide(version, t.common.unknownPerson, valueTranslator(t, item.type));
  const field = { name: item.field, rule: item.rule ?? 'register', value: item.shown.value };
  return (
    <article aria-label={item.record.title} className={item.rule === 'text' ? classes.wide : undefined}>
      <RecordHeading record={item.record} />
      <ConflictCard
        text={item.rule === 'text'}
        label={fieldLabel(t, item.label)}
        current={toSide(item.shown)}
        others={(item.others ?? []).map(toSide)}
        resolve={(value, display) =>
          void edits.save('settle', [resolveConflict(field, item.seen, value)], { final: true, display })
        }
      />
    </article>
  );
}

/** Shows a parked edit under a link to its record. If the record does not exist, dismissing discards the edit. */
function ParkedItem({ item }: { item: ParkedEdit }) {
  const client = useQueryClient();
  // A record that does not exist cannot be edited to dismiss the parked edit, so the edit is discarded instead.
  const discard = (edit: string) => {
    api.discardEdits([edit]).then(() => client.invalidateQueries({ queryKey: keys.allConflicts }), toastError);
  };
  const edits = useRecordEdits(item.record.id);
  return (
    <article aria-label={item.record.title}>
      <RecordHeading record={item.record} />
      <ParkedCard
        parked={item}
        dismiss={() => {
          if (item.record.kind === '') discard(item.edit);
          else void edits.dismiss(item.edit);
        }}
      />
    </article>
  );
}
