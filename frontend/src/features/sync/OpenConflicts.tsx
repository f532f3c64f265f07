import { Button, Checkbox, Group } from '@mantine/core';
import { IconCircleCheck } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { ConflictView, DoubleWork, ParkedEdit, SettlementRequest } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { fieldLabel } from '@/lib/i18n';
import { useRecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { resolveConflict } from '@/state/mutations';
import { type SettlementItem, useSettlement } from '@/state/settlement';
import { ConflictCard, useConflictSides } from '@/records/fields/ConflictCard';
import { ParkedCard } from '@/records/fields/ParkedCard';
import { DoubleWorkCard } from '@/records/page/DoubleWorkCard';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import { Empty, Loaded } from '@/ui/states';
import { RecordHeading } from './RecordHeading';
import classes from './sync.module.css';

type Item = ConflictView | ParkedEdit | DoubleWork;
type Choice = SettlementRequest['choice'];

/** The page size is small because each card may hold long texts to merge. */
const cardsPerPage = 20;
const choices = ['keep', 'apply', 'mine'] as const;

/** A field's key includes its versions, so that it is no longer selected when another one arrives. */
const keyOf = (item: Item) =>
  'sentence' in item ? item.id : 'reason' in item ? item.edit : [item.record.id, item.field, ...item.seen].join();

const requestFor = (item: Item, choice: Choice): SettlementItem =>
  'sentence' in item
    ? { choice, finding: item.id }
    : 'reason' in item
      ? { choice, edit: item.edit }
      : { choice, record: item.record.id, field: item.field, seen: item.seen };

/** Lists duplicate work, parked actions and conflicting fields as cards, which the user settles one by one or together. */
export function OpenConflicts({ mine }: { mine: boolean }) {
  const t = useText();
  const query = useQuery(queries.conflicts(mine));
  const items = [...(query.data?.doubleWork ?? []), ...(query.data?.parked ?? []), ...(query.data?.conflicts ?? [])];
  return (
    <Loaded query={query}>
      {() =>
        items.length === 0 ? <Empty icon={IconCircleCheck} title={t.sync.conflictsEmpty} /> : <Cards items={items} />
      }
    </Loaded>
  );
}

function Cards({ items }: { items: readonly Item[] }) {
  const t = useText();
  const paging = useShowMore(items, cardsPerPage);
  const { settle, progress } = useSettlement();
  const [selection, setSelection] = useState<ReadonlySet<string>>(new Set());
  const [refusals, setRefusals] = useState<ReadonlyMap<string, string | undefined>>(new Map());
  const selected = items.filter((item) => selection.has(keyOf(item)));
  const isAll = selected.length === items.length;
  const refused = items.filter((item) => refusals.get(keyOf(item)) !== undefined).length;
  const settleSelected = async (choice: Choice) => {
    const reasons = await settle(selected.map((item) => requestFor(item, choice)));
    setRefusals(new Map(selected.map((item, i) => [keyOf(item), reasons?.[i]])));
  };
  const toggle = (key: string) => {
    const next = new Set(selection);
    if (!next.delete(key)) next.add(key);
    setSelection(next);
  };
  return (
    <>
      <p className={classes.intro}>{t.sync.conflictsIntro}</p>

      <Group gap="sm" mb="md" mih={30}>
        <Checkbox
          label={t.conflicts.selectAll({ count: items.length })}
          checked={isAll}
          indeterminate={!isAll && selected.length > 0}
          onChange={() => {
            setSelection(new Set(isAll ? [] : items.map(keyOf)));
          }}
        />
        {selected.length > 0 && (
          <>
            {choices.map((choice) => (
              <Button
                key={choice}
                size="xs"
                variant="default"
                disabled={progress !== null}
                onClick={() => void settleSelected(choice)}
              >
                {t.conflicts[`${choice}Selected`]}
              </Button>
            ))}
            <output className="muted">
              {progress === null ? t.common.selected({ count: selected.length }) : t.conflicts.progress(progress)}
            </output>
          </>
        )}
        {refused > 0 && <span role="alert">{t.conflicts.refusedCount({ count: refused })}</span>}
      </Group>
      <div className={classes.cards}>
        {paging.shown.map((item) => {
          const key = keyOf(item);
          return (
            <Card
              key={key}
              item={item}
              isSelected={selection.has(key)}
              toggle={() => {
                toggle(key);
              }}
              refusal={refusals.get(key)}
            />
          );
        })}
      </div>
      <ShowMore state={paging} />
    </>
  );
}

interface CardProps {
  item: Item;
  isSelected: boolean;
  toggle: () => void;
  /** why it was not settled with the other selected ones */
  refusal: string | undefined;
}

function Card({ item, isSelected, toggle, refusal }: CardProps) {
  const t = useText();
  const isField = 'field' in item;
  const name = 'sentence' in item ? [...new Set(item.records.map(({ title }) => title))].join(', ') : item.record.title;
  const why = refusal ?? (isField ? item.refusal : undefined);
  return (
    <article aria-label={name} className={isField && item.rule === 'text' ? classes.wide : undefined}>
      <Group gap={8} wrap="nowrap">
        <Checkbox aria-label={t.conflicts.select({ name })} checked={isSelected} onChange={toggle} />
        {'sentence' in item ? <span>{name}</span> : <RecordHeading record={item.record} />}
        {item.escalated === true && <span className="muted">{t.conflicts.escalated}</span>}
      </Group>
      {why !== undefined && <p>{why}</p>}
      {'sentence' in item ? (
        <DoubleWorkCard work={item} />
      ) : 'reason' in item ? (
        <ParkedCard parked={item} />
      ) : (
        <ConflictingField item={item} />
      )}
    </article>
  );
}

/** Shows the versions of a field. Choosing one saves an edit that cannot be undone. */
function ConflictingField({ item }: { item: ConflictView }) {
  const t = useText();
  const edits = useRecordEdits(item.record.id);
  const toSide = useConflictSides({ name: item.field, type: item.type, day: item.day ?? false });
  const field = { name: item.field, rule: item.rule ?? 'register', value: item.shown.value };
  return (
    <fieldset disabled={item.refusal !== undefined} style={{ display: 'contents' }} role="none">
      <ConflictCard
        text={item.rule === 'text'}
        label={fieldLabel(t, item.label)}
        current={toSide(item.shown)}
        others={(item.others ?? []).map(toSide)}
        resolve={(value, display) =>
          void edits.save('settle', [resolveConflict(field, item.seen, value)], { final: true, display })
        }
      />
    </fieldset>
  );
}
