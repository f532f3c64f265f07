import { Button, TextInput } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { SiteHome } from '@/bridge/api.gen';
import { newId } from '@/lib/ids';
import { RecordLink } from '@/records/links';
import { useText } from '@/state/language';
import { choicesOf, useMay, useMeta } from '@/state/metadata';
import { Dialog } from '@/ui/Dialog';
import { Form, useForm } from '@/ui/Form';
import { Select } from '@/ui/inputs/Select';
import { Section } from '@/ui/page';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import classes from './sites.module.css';

const shownAtFirst = 15;

/** Shows the tree of a site's locations with their numbers of assets, and adds to it. */
export function SiteLocations({ home }: { home: SiteHome }) {
  const t = useText();
  const list = useShowMore(home.locations, shownAtFirst);
  const [isAdding, { open, close }] = useDisclosure();
  const add = useMay('ticket.edit') && (
    <Button variant="subtle" size="compact-xs" onClick={open}>
      {t.sites.addLocation}
    </Button>
  );
  return (
    <Section title={t.sites.locations} action={add}>
      {home.locations.length === 0 && <p className="muted">{t.sites.noLocations}</p>}
      <ul className={classes.lines}>
        {list.shown.map(({ id, name, type, depth, assets }, index) => (
          <li key={index} style={{ paddingInlineStart: depth * 20 }}>
            {id === undefined ? <span>{name}</span> : <RecordLink record={{ id, kind: 'location', title: name }} />}
            <span className="muted">{t.term(type ?? '')}</span>
            <span className="muted">{t.sites.assetCount({ count: assets })}</span>
          </li>
        ))}
      </ul>
      <ShowMore state={list} />
      {isAdding && (
        <Dialog opened onClose={close} title={t.sites.newLocation({ site: home.state.name })}>
          <LocationForm home={home} close={close} />
        </Dialog>
      )}
    </Section>
  );
}

function LocationForm({ home, close }: { home: SiteHome; close: () => void }) {
  const t = useText();
  const types = choicesOf(useMeta(), 'location', 'location_type');
  const [id] = useState(newId);
  const [title, setTitle] = useState('');
  const [type, setType] = useState<string | null>(null);
  const [parent, setParent] = useState<string | null>(null);
  const form = useForm(
    async () => {
      const fields = { title: title.trim(), location_type: type, parent_location: parent };
      await api.create('location', { id, site: home.state.code, fields });
      close();
    },
    { inlineError: true },
  );
  return (
    <Form form={form} disabled={title.trim() === ''} submitLabel={t.sites.addLocation} onCancel={close}>
      <TextInput
        label={t.term('Name')}
        required
        data-autofocus
        value={title}
        onChange={(event) => setTitle(event.currentTarget.value)}
      />
      <Select
        label={t.term('Location type')}
        value={type}
        onChange={setType}
        onClear={() => setType(null)}
        data={types.map(({ key, label }) => ({ value: key, label: t.term(label) }))}
      />
      <Select
        label={t.term('Parent location')}
        value={parent}
        onChange={setParent}
        onClear={() => setParent(null)}
        data={home.locations.flatMap(({ id: value, name }) => (value === undefined ? [] : [{ value, label: name }]))}
      />
    </Form>
  );
}
