import { Anchor, Button, Checkbox, Group, TextInput } from '@mantine/core';
import { useMutation, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { PersonalData, PersonalPlace } from '@/bridge/api.gen';
import { governanceApi, governanceFiles } from '@/bridge/governance';
import { queries } from '@/bridge/queries';
import { fieldLabel } from '@/lib/i18n';
import { wordOf } from '@/lib/search';
import { useLanguage, useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { AreaPage } from '@/ui/area';
import shared from '@/ui/area.module.css';
import { saveAttachment } from '@/records/attachments/saveAttachment';
import type { ScreenProps } from '@/records/feature';
import { FieldInput } from '@/records/fields/FieldInput';
import { savePaper } from '@/records/pdf/savePdf';
import { MorePart, usePart } from '@/ui/ShowMore';
import { ListButton } from '@/records/page/ListButton';
import classes from './governance.module.css';
import { Numbered } from './RecordLines';
import { Receipt, Removing } from './ErasureStatus';
import { Ways } from './GovernanceNav';

type Place = PersonalPlace;

/** What stands in a place. A file can be saved, to be looked at before it goes. */
function Passage({ place: { record, field, item, text } }: { place: Place }) {
  const t = useText();
  if (field !== 'attachments' || item === undefined) return text;
  const save = () => {
    saveAttachment(t, record.id, { item, name: text, media: '' });
  };
  return (
    <Anchor component="button" type="button" inherit underline="always" onClick={save}>
      {text}
    </Anchor>
  );
}

function Places({ found, onRemoved }: { found: PersonalData; onRemoved: (count: number) => void }) {
  const t = useText();
  const [marked, setMarked] = useState<readonly Place[]>([]);
  const part = usePart(found.places, 50);
  const removable = found.places.filter((place) => place.removable);
  // A picture on somebody else's record is marked by who has looked at it.
  const certain = removable.filter((place) => place.how !== 'unread');
  // Their own record goes last: after a failure halfway, it still says what to look for.
  const { mutate: remove, isPending } = useMutation({
    mutationFn: () =>
      governanceApi.erase(
        removable
          .filter((place) => marked.includes(place))
          .reverse()
          .map(({ record, field, item = '', how }) => ({ record: record.id, field, item, former: how === 'former' })),
        t.governance.why,
      ),
    onSuccess: ({ removed }) => {
      onRemoved(removed);
    },
    onError: toastError,
  });
  return (
    <>
      <p role="status" className={classes.told}>
        {t.governance.found(found.total, found.names.join('; '))}{' '}
        {found.unread > 0 && t.governance.unread(found.unread)}
      </p>
      <Group mb="sm" display={removable.length === 0 ? 'none' : 'flex'}>
        <Checkbox
          label={t.governance.markAll}
          checked={certain.length > 0 && certain.every((place) => marked.includes(place))}
          onChange={(event) => {
            setMarked(event.currentTarget.checked ? certain : []);
          }}
        />
        <Removing
          may={found.mayRemove}
          sentence={t.governance.removeAsk(marked.length)}
          disabled={marked.length === 0 || isPending}
          remove={() => {
            remove();
          }}
        />
      </Group>
      <ul className={shared.lines}>
        {part.shown.map((place, i) => (
          <li key={i}>
            <Checkbox
              aria-label={`${place.record.title}: ${fieldLabel(t, place.field, place.label)}`}
              disabled={!place.removable}
              checked={marked.includes(place)}
              onChange={(event) => {
                setMarked(event.currentTarget.checked ? [...marked, place] : marked.filter((other) => other !== place));
              }}
            />
            <div className={shared.wide}>
              <Numbered record={place.record} />
              <div className={classes.passage}>
                <span className="muted">{fieldLabel(t, place.field, place.label)}:</span> <Passage place={place} />
              </div>
            </div>
            <span className="muted">
              {t.governance.hows[place.how]}
              {place.shared === true && ` · ${t.governance.sharedFile}`}
            </span>
          </li>
        ))}
      </ul>
      <MorePart part={part} />
    </>
  );
}

export function PrivacyScreen({ search, setSearch }: ScreenProps) {
  const t = useText();
  const language = useLanguage();
  const person = wordOf(search['person']);
  const name = useQuery({ ...queries.basicRecord(person), enabled: person !== '' }).data?.title;
  const [typed, setTyped] = useState('');
  const [removed, setRemoved] = useState<number>();
  const also = typed.split(';').filter((one) => one.trim() !== '');
  const {
    data: found,
    mutate,
    reset,
    isPending,
  } = useMutation({ mutationFn: () => governanceApi.findPersonalData(person, also, language), onError: toastError });
  const ready = person !== '' || also.length > 0;
  const find = () => {
    setRemoved(undefined);
    mutate();
  };
  return (
    <AreaPage
      title={t.governance.privacy}
      ways={<Ways />}
      actions={['processing', 'data_breach', 'retention_rule'].map((kind) => (
        <ListButton key={kind} of={kind} />
      ))}
    >
      <p className="muted">{t.governance.findHint}</p>
      <Group align="end" mt="sm">
        <FieldInput
          key={name}
          spec={{
            name: 'person',
            label: t.governance.person,
            type: 'ref',
            rule: 'register',
            choices: [],
            target: 'person',
            required: false,
          }}
          value={person || null}
          display={name}
          onChange={(value) => {
            reset();
            setSearch({ person: wordOf(value) });
          }}
        />
        <TextInput
          label={t.governance.also}
          value={typed}
          onKeyDown={(event) => {
            if (event.key === 'Enter' && ready && !isPending) find();
          }}
          onChange={(event) => {
            setTyped(event.currentTarget.value);
          }}
        />
        <Button disabled={!ready} loading={isPending} onClick={find}>
          {t.governance.find}
        </Button>
        {found !== undefined && (
          <Button
            variant="default"
            onClick={() =>
              void savePaper(t, name ?? t.governance.person, governanceFiles.person(person, also, language), 'html')
            }
          >
            {t.governance.giveOut}
          </Button>
        )}
      </Group>
      {isPending && (
        <p role="status" className={classes.told}>
          {t.governance.finding}
        </p>
      )}
      {removed !== undefined && (
        <div className={classes.told}>
          <Receipt removed={removed} />
        </div>
      )}
      {found !== undefined && (
        <Places
          found={found}
          onRemoved={(count) => {
            setRemoved(count);
            reset();
          }}
        />
      )}
    </AreaPage>
  );
}
