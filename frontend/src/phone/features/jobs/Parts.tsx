import { Button, TextInput } from '@mantine/core';
import type { PhoneJob, PhoneVisit, SupplyView } from '@/bridge/api.gen';
import { containsText } from '@/lib/collation';
import {
  bookingOf,
  findSupply,
  formatPart,
  onePiece,
  parseQuantity,
  supplyLabel,
  textPartEdit,
} from '@/records/visits/parts';
import { useLanguage, useText } from '@/state/language';
import { useDataset } from '../../datasets';
import { useDraft } from '../../drafts';
import { enqueue, useUnsent } from '../../outbox';
import { Section, UnsentBadge } from '../../ui/layout';
import { Form } from './Form';
import { subjectOf } from './job';
import classes from './jobs.module.css';
import { useTap } from './useTap';

interface PartsProps {
  job: PhoneJob;
  visit: PhoneVisit;
}

const suggestionsMax = 5;

/** Takes pieces from stock for the visit or, if `used` is negative, returns them. */
const book = ({ job, visit }: PartsProps, supply: SupplyView, used: number, drafts?: string[]) =>
  enqueue('book-part', {
    record: visit.id,
    input: { supply: supply.id, used },
    label: (t) => (used > 0 ? t.phoneJobs.addPart : t.visits.returnToStock),
    subject: subjectOf(job),
    text: `${Math.abs(used)} × ${supplyLabel(supply)}`,
    drafts,
  });

/** Edits the parts of the user's visit. A whole quantity of a consumable is booked out of stock, and back in when it is removed. */
export function Parts(props: PartsProps) {
  const { job, visit } = props;
  const t = useText();
  const language = useLanguage();
  const tap = useTap();
  const booked = (useDataset('parts')?.supplies ?? []).filter(({ id }) => visit.fromStock.includes(id));
  const hasUnsent = useUnsent('book-part', 'edit-parts').some(({ record }) => record === visit.id);
  const remove = (part: string) => {
    const { count, sources } = bookingOf(part, booked);
    if (sources[0] !== undefined) return book(props, sources[0], -count);
    const input = { remove: [part], add: [] };
    return enqueue('edit-parts', {
      record: visit.id,
      input,
      label: (t) => t.phoneJobs.removePart,
      subject: subjectOf(job),
      text: formatPart(part, language),
    });
  };
  return (
    <Section title={t.visits.parts}>
      <ul className={classes.lines}>
        {visit.parts.map((part) => {
          const { sources } = bookingOf(part, booked);
          return (
            <li key={part}>
              <b>{formatPart(part, language)}</b>
              {/* A visit records only the total of a part that came from several stores. */}
              {sources.length > 1 ? (
                sources.map((supply) => (
                  <Button
                    key={supply.id}
                    fullWidth
                    variant="default"
                    onClick={(click) => tap(click, () => book(props, supply, -1))}
                  >
                    {t.phoneJobs.returnOne({ supply: supplyLabel(supply) })}
                  </Button>
                ))
              ) : (
                <Button
                  variant="default"
                  aria-label={t.visits.removePart({ part: formatPart(part, language) })}
                  onClick={(click) => tap(click, () => remove(part))}
                >
                  {t.common.remove}
                </Button>
              )}
            </li>
          );
        })}
      </ul>
      {hasUnsent && <UnsentBadge />}
      <NewPart {...props} booked={booked} />
    </Section>
  );
}

function NewPart(props: PartsProps & { booked: readonly SupplyView[] }) {
  const { job, visit, booked } = props;
  const t = useText();
  const { supplies: all = [], omitted = 0 } = useDataset('parts') ?? {};
  // Parts come from the stock of the job's site, or were brought from the person's own.
  const sites = [job.site, useDataset('sites')?.home];
  const supplies = all.filter(({ site }) => sites.includes(undefined) || sites.includes(site));
  const bookings = useUnsent('book-part');
  const [nameKey, amountKey] = [`${job.id}/part`, `${job.id}/quantity`];
  const [typed, setTyped] = useDraft(nameKey);
  const [amount, setAmount] = useDraft(amountKey);
  const name = typed.trim();
  const quantity = parseQuantity(amount || '1', useLanguage());
  const supply = quantity !== null && quantity % onePiece === 0 ? findSupply(supplies, name) : undefined;
  const matches = (label: string) => name !== '' && label !== name && containsText(label, name);
  const suggestions = supplies.filter((candidate) => matches(supplyLabel(candidate))).slice(0, suggestionsMax);
  const stockOf = ({ id, quantity: stocked }: SupplyView) =>
    bookings.reduce((left, { input }) => (input.supply === id ? left - input.used : left), stocked);
  const add = async () => {
    if (quantity === null) return false;
    const drafts = [nameKey, amountKey];
    if (supply !== undefined) return book(props, supply, quantity / onePiece, drafts);
    const [input, text] = [textPartEdit(visit.parts, name, quantity, booked), `${amount || '1'} × ${name}`];
    return enqueue('edit-parts', {
      record: visit.id,
      input,
      label: (t) => t.phoneJobs.addPart,
      subject: subjectOf(job),
      text,
      drafts,
    });
  };
  return (
    <Form submitLabel={t.phoneJobs.addPart} disabled={name === '' || quantity === null} submit={add}>
      <div className={classes.newPart}>
        <TextInput
          label={t.visits.amount}
          inputMode="decimal"
          placeholder="1"
          error={quantity === null}
          value={amount}
          onChange={(event) => setAmount(event.currentTarget.value)}
        />
        <TextInput
          label={t.visits.part}
          autoComplete="off"
          value={typed}
          onChange={(event) => setTyped(event.currentTarget.value)}
        />
      </div>
      {quantity === null && <p role="alert">{t.common.notQuantity}</p>}
      {suggestions.map((suggestion) => (
        <Button key={suggestion.id} variant="default" onClick={() => setTyped(supplyLabel(suggestion))}>
          {t.phoneJobs.inStock({ supply: supplyLabel(suggestion), count: stockOf(suggestion) })}
        </Button>
      ))}
      {name !== '' && (
        <p className="muted">
          {supply ? t.phoneJobs.fromStock({ supply: supplyLabel(supply) }) : t.phoneJobs.notFromStock}
        </p>
      )}
      {omitted > 0 && <p className="muted">{t.phoneJobs.suppliesOmitted({ count: omitted })}</p>}
    </Form>
  );
}
