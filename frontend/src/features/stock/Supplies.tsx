import { Button } from '@mantine/core';
import { IconAlertTriangleFilled } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import type { SupplyView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { bookSupply } from '@/state/supplies';
import type { SectionProps } from '@/records/feature';
import { RefInput } from '@/records/fields/RefInput';
import { RecordLink } from '@/records/links';
import { ToneBadge } from '@/ui/badges';
import { Section } from '@/ui/page';
import { PendingDot } from '@/ui/PendingDot';
import { Empty, Loaded } from '@/ui/states';
import { WholeNumberInput } from '@/ui/inputs/NumberInputs';
import { FormDialog, SubmitButton, useForm } from '@/ui/Form';
import { useSiteFocus, useSiteLabel } from '@/state/siteFocus';
import classes from './stock.module.css';

/** A stock movement of a supply. The sign is 1 to add items and -1 to take them out. */
interface Booking {
  supply: SupplyView;
  sign: 1 | -1;
}

/** Lists the supplies in all stores, those running low first, with buttons to book items in or out and a link to add a supply. */
export function Supplies() {
  const t = useText();
  const query = useQuery(queries.supplies());
  const focus = useSiteFocus();
  const siteLabel = useSiteLabel();
  const supplies = (query.data ?? [])
    .filter(({ site }) => focus === '' || site === focus)
    .map((supply) => ({ ...supply, store: [siteLabel(supply.site), supply.store].filter(Boolean).join(' · ') }));
  return (
    <Section
      title={t.stock.supplies}
      hint={t.stock.suppliesHint}
      action={<Link to="/supplies/new">{t.stock.newSupply}</Link>}
    >
      <Loaded query={query} lines={3}>
        {() =>
          supplies.length === 0 ? (
            <Empty compact title={t.stock.noSupplies} />
          ) : (
            <ul className={classes.lines} aria-label={t.stock.supplies}>
              {supplies.map((supply) => (
                <SupplyRow key={supply.id} supply={supply} />
              ))}
            </ul>
          )
        }
      </Loaded>
    </Section>
  );
}

/** Shows the quantity in stock on a supply's page, with buttons to book items in or out. */
export function SupplyStock({ record }: SectionProps) {
  const t = useText();
  const supply = useQuery(queries.supplies()).data?.find(({ id }) => id === record.id);
  if (supply === undefined) return null;
  return (
    <Section title={t.stock.inStock}>
      <ul className={classes.lines}>
        <SupplyRow supply={supply} />
      </ul>
    </Section>
  );
}

/** Shows a supply's quantity and low-stock warning, with buttons to book items in or out. */
function SupplyRow({ supply }: { supply: SupplyView }) {
  const [sign, setSign] = useState<Booking['sign'] | null>(null);
  const t = useText();
  const details = [supply.store, supply.minimum === 0 ? '' : t.stock.minimumIs({ count: supply.minimum })];
  return (
    <li>
      <span className={classes.what}>
        <span>
          <RecordLink record={supply} /> {supply.pending && <PendingDot />}
        </span>
        <span className="muted">{details.filter((part) => part !== '').join(' · ')}</span>
      </span>
      {supply.low && <ToneBadge tone="risk" icon={IconAlertTriangleFilled} label={t.stock.low} />}
      <b className="num">{t.stock.left({ count: supply.quantity })}</b>
      <Button
        variant="default"
        size="compact-sm"
        aria-label={t.stock.issueTitle({ name: supply.title })}
        onClick={() => {
          setSign(-1);
        }}
      >
        {t.stock.issue}
      </Button>
      <Button
        variant="default"
        size="compact-sm"
        aria-label={t.stock.receiveTitle({ name: supply.title })}
        onClick={() => {
          setSign(1);
        }}
      >
        {t.stock.receive}
      </Button>
      {sign !== null && (
        <BookingDialog
          supply={supply}
          sign={sign}
          close={() => {
            setSign(null);
          }}
        />
      )}
    </li>
  );
}

/** Asks for a quantity and books it in or out. Items can be used for, or returned from, a ticket, task or problem. */
function BookingDialog({ supply, sign, close }: Booking & { close: () => void }) {
  const t = useText();
  const client = useQueryClient();
  const [amount, setAmount] = useState<number | null>(1);
  const [usedFor, setUsedFor] = useState({ id: '', title: '' });
  // Taking more than the recorded quantity only warns, because the items may exist even if the count says otherwise.
  const tooFew = sign < 0 && amount !== null && amount > supply.quantity;
  const form = useForm(async () => {
    if (amount === null) return;
    const body = { amount: sign * amount, ...(usedFor.id === '' ? {} : { for: usedFor.id }) };
    if (await bookSupply(client, t, supply, body)) close();
  });
  return (
    <FormDialog
      onClose={close}
      size="sm"
      title={sign < 0 ? t.stock.issueTitle({ name: supply.title }) : t.stock.receiveTitle({ name: supply.title })}
      form={form}
      className={classes.form}
      disabled={amount === null}
    >
      <WholeNumberInput
        label={t.stock.quantity}
        error={tooFew && t.stock.tooFew({ count: supply.quantity })}
        upTo={1_000_000}
        value={amount}
        onChange={setAmount}
      />
      <RefInput
        label={sign < 0 ? t.stock.usedFor : t.stock.returnedFrom}
        target={['incident', 'request', 'task', 'problem']}
        value={usedFor.id === '' ? null : usedFor.id}
        display={usedFor.title}
        onChange={(id, title) => {
          setUsedFor({ id: id ?? '', title: title ?? '' });
        }}
      />
      <SubmitButton>
        {tooFew ? t.stock.issueAnyway : sign < 0 ? t.stock.submitIssue : t.stock.submitReceive}
      </SubmitButton>
    </FormDialog>
  );
}
