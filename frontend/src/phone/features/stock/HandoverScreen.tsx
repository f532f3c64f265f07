import { TextInput, UnstyledButton } from '@mantine/core';
import { useRef, useState } from 'react';
import { useLocation, useParams } from 'wouter';
import type { NamedID } from '@/bridge/api.gen';
import { containsText } from '@/lib/collation';
import { dayOf } from '@/lib/days';
import { newId } from '@/lib/ids';
import { useText } from '@/state/language';
import { renderTypedSignature, SignaturePad, type SignaturePadHandle } from '@/ui/inputs/SignaturePad';
import { useCarriedSites } from '../../carriedSites';
import { enqueue, nodeTime } from '../../outbox';
import { Card } from '../../ui/layout';
import { LongList } from '../../ui/LongList';
import { NotOnPhone, Screen } from '../../ui/Screen';
import { Form } from '../jobs/Form';
import { useAssets } from './useStock';

/** Checks an asset out to a person, or back in from its user. They sign on the phone. */
export function HandoverScreen() {
  const t = useText();
  const [, navigate] = useLocation();
  const { id = '' } = useParams();
  const pad = useRef<SignaturePadHandle>(null);
  // A sync while the person reads must not change what they sign.
  const [asset] = useState(useAssets().assets.find((candidate) => candidate.id === id));
  const [receipt] = useState(newId);
  const holder = asset?.userId === undefined ? undefined : { id: asset.userId, name: asset.user ?? '' };
  const [person, setPerson] = useState<NamedID | undefined>(holder);
  const [until, setUntil] = useState('');
  if (asset === undefined) return <NotOnPhone back="/scan" />;
  const back = `/assets/${id}`;
  const title = holder ? t.phoneSites.checkIn : t.phoneSites.checkOut;
  if (person === undefined)
    return (
      <Screen title={title} subject={asset.title} back={back}>
        <PersonChoice choose={setPerson} />
      </Screen>
    );
  const today = dayOf(nodeTime());
  const sign = async () => {
    const drawn = await pad.current?.picture();
    if (drawn === undefined && !confirm(t.phoneJobs.signWithName({ name: person.name }))) return;
    const picture = drawn ?? (await renderTypedSignature(person.name));
    const isStored = await enqueue('hand-over', {
      record: receipt,
      input: {
        asset: id,
        person: person.id,
        signer: person.name,
        ...(holder ? { direction: 'back', holder: holder.id } : { direction: 'out', until }),
      },
      file: new File([picture], `${t.visits.signature({ name: person.name })}.png`, { type: 'image/png' }),
      label: (t) => (holder ? t.phoneSites.checkIn : t.phoneSites.checkOut),
      subject: `${asset.number} ${asset.title}`,
      text: person.name,
    });
    if (isStored) navigate(back, { replace: true });
  };
  return (
    <Screen title={title} subject={asset.title} back={back}>
      <Card>
        <b>{asset.title}</b>
        <span>{[asset.tag ?? asset.number, asset.serial].filter(Boolean).join(' · ')}</span>
        <p>{(holder ? t.phoneSites.returned : t.phoneSites.received)({ name: person.name })}</p>
      </Card>
      <Form
        hasActionBar
        submitLabel={title}
        disabled={until !== '' && until < today}
        submit={sign}
        cancelLabel={t.visits.clear}
        cancel={() => pad.current?.clear()}
      >
        {!holder && (
          <TextInput
            type="date"
            label={t.phoneSites.returnBy}
            min={today}
            error={until !== '' && until < today && t.phoneSites.returnInPast}
            value={until}
            onChange={(event) => setUntil(event.currentTarget.value)}
          />
        )}
        <b aria-hidden>{t.phoneJobs.signHere}</b>
        <SignaturePad ref={pad} label={t.phoneJobs.signHere} />
      </Form>
    </Screen>
  );
}

function PersonChoice({ choose }: { choose: (person: NamedID) => void }) {
  const t = useText();
  const [typed, setTyped] = useState('');
  const people = new Map(
    useCarriedSites().flatMap((site) => site.people.map((person) => [person.id, person] as const)),
  );
  const found = [...people.values()].filter(({ name }) => containsText(name, typed.trim()));
  return (
    <>
      <TextInput
        type="search"
        label={t.phoneSites.recipient}
        description={t.phoneSites.recipientHint}
        value={typed}
        onChange={(event) => setTyped(event.currentTarget.value)}
      />
      {found.length === 0 && <p role="status">{t.common.nothingFound}</p>}
      <LongList items={found}>
        {(person) => (
          <li key={person.id}>
            <UnstyledButton w="100%" mih={56} p="sm" onClick={() => choose(person)}>
              {person.name}
            </UnstyledButton>
          </li>
        )}
      </LongList>
    </>
  );
}
