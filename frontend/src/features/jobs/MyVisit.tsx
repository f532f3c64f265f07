import { Autocomplete, Button, Group, Stack, TextInput } from '@mantine/core';
import { IconPlus, IconX } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { FieldView, RecordDetail, SupplyView, VisitView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { formatNumber } from '@/lib/numbers';
import { asList } from '@/state/mutations';
import { useRecordEdits } from '@/state/edits';
import { useLanguage, useText } from '@/state/language';
import { bookSupply } from '@/state/supplies';
import { LongText } from '@/records/fields/LongText';
import { ParsedInput } from '@/ui/inputs/ParsedInput';
import { Section } from '@/ui/page';
import { IconButton } from '@/ui/buttons';
import classes from './jobs.module.css';
import {
  addTextPart,
  bookingOf,
  findSupply,
  formatPart,
  onePiece,
  parseQuantity,
  quantityDecimals,
  supplyLabel,
} from '@/records/visits/parts';
import { Form, SubmitButton, useForm } from '@/ui/Form';

/** Edits the work notes and the parts used on the current user's visit. */
export function MyVisit({ visit }: { visit: VisitView | null }) {
  const t = useText();
  const { data } = useQuery({ ...queries.detail(visit?.id ?? ''), enabled: visit !== null });
  if (visit === null)
    return (
      <Section title={t.visits.parts}>
        <p className="faint">{t.visits.beginFirst}</p>
      </Section>
    );
  return data === undefined ? null : <VisitNotes record={data} />;
}

/** Edits a loaded visit's description of the work done and its list of parts. */
function VisitNotes({ record }: { record: RecordDetail }) {
  const t = useText();
  const edits = useRecordEdits(record.id);
  const findField = (name: string) => record.fields.find((field) => field.name === name);
  const [done, parts] = [findField('work_done'), findField('parts')];
  return (
    <>
      {done !== undefined && (
        <LongText
          recordId={record.id}
          field={done}
          edits={edits}
          html={record.html['work_done']}
          placeholder={t.visits.writeDone}
        />
      )}
      {parts !== undefined && (
        <Parts
          visit={record.id}
          field={parts}
          bookedSupplyIds={asList(findField('from_stock')?.value ?? null)}
          save={edits.save}
        />
      )}
    </>
  );
}

interface PartsProps {
  visit: string;
  field: FieldView;
  /** The ids of the supplies from which parts were booked. */
  bookedSupplyIds: readonly string[];
  save: ReturnType<typeof useRecordEdits>['save'];
}

/**
 * Edits the parts used on a visit. A whole quantity of a known supply is booked out of stock, and back in when it is removed; anything else
 * is stored as text.
 */
function Parts({ visit, field, bookedSupplyIds, save }: PartsProps) {
  const t = useText();
  const client = useQueryClient();
  const supplies = useQuery(queries.supplies()).data ?? [];
  /** Books a part out of stock (negative amount) or back in. */
  const book = (supply: SupplyView, amount: number) => bookSupply(client, t, supply, { amount, for: visit });
  const [amount, setAmount] = useState<number | null>(onePiece);
  const language = useLanguage();
  const [name, setName] = useState('');
  const [returning, setReturning] = useState<string | null>(null);
  const booked = supplies.filter(({ id }) => bookedSupplyIds.includes(id));
  const form = useForm(async () => {
    const part = name.trim();
    if (amount === null) return;
    const count = amount / onePiece;
    const supply = findSupply(supplies, part);
    const added =
      supply !== undefined && Number.isInteger(count)
        ? book(supply, -count)
        : save('edit', addTextPart(field, part, amount, booked));
    if (!(await added)) return;
    setAmount((current) => (current === amount ? onePiece : current));
    setName((current) => (current === name ? '' : current));
  });
  const parts = asList(field.value);
  const remove = (part: string) => {
    const { count, sources } = bookingOf(part, booked);
    const [source] = sources;
    if (source === undefined) void save('edit', [{ op: 'remove', field: field.name, value: part, seen: field.seen }]);
    else if (sources.length === 1) void book(source, count);
    else setReturning(part);
  };
  return (
    <Section title={t.visits.parts}>
      {parts.length > 0 && (
        <ul className={classes.times} aria-label={t.visits.parts}>
          {parts.map((part) => (
            <li key={part} className={classes.line}>
              <span className={classes.who}>{formatPart(part, language)}</span>
              <IconButton
                size={44}
                aria-label={t.visits.removePart({ part: formatPart(part, language) })}
                onClick={() => {
                  remove(part);
                }}
              >
                <IconX size={18} stroke={1.5} />
              </IconButton>
            </li>
          ))}
        </ul>
      )}
      {returning !== null && parts.includes(returning) && (
        <ReturnForm
          key={returning}
          {...bookingOf(returning, booked)}
          book={book}
          close={() => {
            setReturning(null);
          }}
        />
      )}
      <Form form={form} className={classes.part} disabled={name.trim() === ''}>
        <ParsedInput
          input={{ size: 'md', label: t.visits.amount, inputMode: 'decimal' }}
          value={amount}
          onChange={setAmount}
          parse={(typed) => parseQuantity(typed, language)}
          format={(value) => formatNumber(value, language, quantityDecimals)}
          parseError={t.common.notQuantity}
        />
        <Autocomplete
          size="md"
          label={t.visits.part}
          data={[...new Set(supplies.map(supplyLabel))]}
          value={name}
          autoComplete="off"
          onChange={setName}
        />
        <SubmitButton size="md" variant="default" leftSection={<IconPlus size={18} stroke={1.5} aria-hidden />}>
          {t.visits.addPart}
        </SubmitButton>
      </Form>
    </Section>
  );
}

interface ReturnFormProps {
  count: number;
  sources: readonly SupplyView[];
  book: (supply: SupplyView, amount: number) => Promise<boolean>;
  close: () => void;
}

/** Asks how many pieces of a part go back to each store, because a visit records only the part's total quantity. */
function ReturnForm({ count, sources, book, close }: ReturnFormProps) {
  const t = useText();
  const [typed, setTyped] = useState<Record<string, string>>({});
  const returns = sources.map((supply) => ({ supply, amount: Number(typed[supply.id] ?? '') }));
  const total = returns.reduce((sum, { amount }) => sum + amount, 0);
  const isValid = total > 0 && total <= count && returns.every(({ amount }) => Number.isInteger(amount) && amount >= 0);
  const form = useForm(async () => {
    for (const { supply, amount } of returns) {
      if (amount > 0 && !(await book(supply, amount))) return;
      // A retry after a later failure must not book this amount again.
      setTyped((before) => ({ ...before, [supply.id]: '' }));
    }
    close();
  });
  return (
    <Form form={form} disabled={!isValid}>
      <Stack gap="xs" mb="md">
        <span className="muted">{t.visits.returnHint({ count: String(count) })}</span>
        {sources.map((supply) => (
          <TextInput
            key={supply.id}
            size="md"
            inputMode="numeric"
            label={supplyLabel(supply)}
            value={typed[supply.id] ?? ''}
            onChange={(event) => {
              setTyped({ ...typed, [supply.id]: event.currentTarget.value });
            }}
          />
        ))}
        <Group gap="xs">
          <SubmitButton size="md">{t.visits.returnToStock}</SubmitButton>
          <Button size="md" variant="default" onClick={close}>
            {t.common.cancel}
          </Button>
        </Group>
      </Stack>
    </Form>
  );
}
