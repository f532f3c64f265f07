import { Anchor, Button, Checkbox, Group, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useId, useState } from 'react';
import type { ErasureResult, ErasureTarget, PersonalData, PersonalDataMatch } from '@/bridge/api.gen';
import { governanceApi, governanceFiles } from '@/bridge/governance';
import { queries } from '@/bridge/queries';
import { fieldLabel } from '@/lib/i18n';
import { firstParam } from '@/lib/search';
import { useLanguage, useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { useAction } from '@/state/useAction';
import { AreaPage } from '@/ui/area';
import shared from '@/ui/area.module.css';
import { saveAttachment } from '@/records/attachments/saveAttachment';
import type { ScreenProps } from '@/records/feature';
import { FieldInput } from '@/records/fields/FieldInput';
import { savePdf } from '@/records/pdf/savePdf';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import { ListButton } from '@/records/page/ListButton';
import classes from './governance.module.css';
import { NumberedRecordLink } from './RecordLines';
import { ErasureReceipt, ErasureStatus } from './ErasureStatus';
import { AskTeams } from './AskTeams';
import { GovernanceNav } from './GovernanceNav';

type Occurrence = PersonalDataMatch;

/** Shows the text in which a search found personal data. An attachment's name is a button that saves the file for review before erasure. */
function OccurrenceText({ occurrence: { record, field, item, text } }: { occurrence: Occurrence }) {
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

/**
 * Lists the occurrences of a person's data and permanently erases the selected ones after confirmation. Some occurrences cannot be erased,
 * and "Select all" skips files that could not be read. Without `erase`, nothing can be selected.
 */
export function OccurrenceList({
  personalData,
  erase,
}: {
  personalData: PersonalData;
  erase: ((places: ErasureTarget[]) => Promise<unknown>) | undefined;
}) {
  const t = useText();
  const [selected, setSelected] = useState<readonly Occurrence[]>([]);
  const paging = useShowMore(personalData.places, 50);
  const removable = personalData.places.filter((occurrence) => erase !== undefined && occurrence.removable);
  // "Select all" skips unreadable files, such as pictures on other people's records. The user must check and select those.
  const certain = removable.filter((occurrence) => occurrence.how !== 'unread');
  const { mutate: remove, isPending } = useAction(async () =>
    erase?.(
      removable
        .filter((occurrence) => selected.includes(occurrence))
        .map(({ record, field, item = '', how }) => ({ record: record.id, field, item, former: how === 'former' })),
    ),
  );
  return (
    <>
      <p role="status" className={classes.told}>
        {personalData.names.length > 0
          ? t.governance.found({ count: personalData.total, names: personalData.names.join('; ') })
          : t.governance.foundWithoutNames({ count: personalData.total })}{' '}
        {personalData.coverage} {personalData.unread > 0 && t.governance.unread({ count: personalData.unread })}
      </p>
      <Group mb="sm" display={removable.length === 0 ? 'none' : 'flex'}>
        <Checkbox
          label={certain.some(({ how }) => how === 'expired') ? t.governance.selectAllExpired : t.governance.selectAll}
          checked={certain.length > 0 && certain.every((occurrence) => selected.includes(occurrence))}
          onChange={(event) => {
            setSelected(event.currentTarget.checked ? certain : []);
          }}
        />
        <ErasureStatus
          mayErase={personalData.mayRemove}
          message={t.governance.confirmErase({ count: selected.length })}
          disabled={selected.length === 0 || isPending}
          remove={() => {
            remove();
          }}
        />
      </Group>
      <ul className={shared.lines}>
        {paging.shown.map((occurrence, i) => (
          <li key={i}>
            <Checkbox
              aria-label={`${occurrence.record.title}: ${fieldLabel(t, occurrence.label)}`}
              disabled={!removable.includes(occurrence)}
              checked={selected.includes(occurrence)}
              onChange={(event) => {
                setSelected(
                  event.currentTarget.checked
                    ? [...selected, occurrence]
                    : selected.filter((other) => other !== occurrence),
                );
              }}
            />
            <div className={shared.wide}>
              <NumberedRecordLink record={occurrence.record} />
              <div className={classes.passage}>
                <span className="muted">{fieldLabel(t, occurrence.label)}:</span>{' '}
                <OccurrenceText occurrence={occurrence} />
              </div>
              {occurrence.kept !== undefined && <div className="muted">{occurrence.kept}</div>}
            </div>
            <span className="muted">
              {t.governance.matchTypes[occurrence.how]}
              {occurrence.shared === true && ` · ${t.governance.sharedFile}`}
            </span>
          </li>
        ))}
      </ul>
      <ShowMore state={paging} />
    </>
  );
}

/** Searches again with the names from before an erasure, and lists what is left, so that the user can continue from there. */
function RemainingOccurrences({
  person,
  names,
  erase,
}: {
  person: string;
  names: string[];
  erase: (places: ErasureTarget[]) => Promise<unknown>;
}) {
  const t = useText();
  const language = useLanguage();
  const { data, error } = useQuery({
    queryKey: ['remainingPersonalData', useId(), language],
    queryFn: () => governanceApi.findPersonalData(person, names, language),
    gcTime: 0,
    staleTime: 'static',
  });
  if (error !== null) return <p role="alert">{error.message}</p>;
  if (data === undefined) return <p role="status">{t.governance.searching}</p>;
  return (
    <>
      <p>{t.governance.erasureRemaining}</p>
      <OccurrenceList personalData={data} erase={erase} />
    </>
  );
}

/**
 * Searches for personal data by person or by additional terms and lists where it occurs. The user can then save a subject access export, or
 * erase selected occurrences and see what is left.
 */
export function PrivacyScreen({ search, setSearch }: ScreenProps) {
  const t = useText();
  const language = useLanguage();
  const person = firstParam(search['person']);
  const name = useQuery({ ...queries.basicRecord(person), enabled: person !== '' }).data?.title;
  const [typed, setTyped] = useInputState('');
  const [erasures, setErasures] = useState<ErasureResult[]>([]);
  const lastErasure = erasures.at(-1);
  // The names outlast an erasure, after which the person's record no longer has them.
  const [names, setNames] = useState<string[]>();
  const extraTerms = typed.split(';').filter((term) => term.trim() !== '');
  const {
    data: found,
    mutate,
    reset,
    isPending,
  } = useAction(() => governanceApi.findPersonalData(person, extraTerms, language), {
    onSuccess: (result) => {
      setNames(result.names);
    },
  });
  const maySearch = useMay('personal_data.search');
  const ready = maySearch && (person !== '' || extraTerms.length > 0);
  const find = () => {
    setErasures([]);
    setNames(undefined);
    mutate();
  };
  const erase = async (places: ErasureTarget[]) => {
    setErasures([...erasures, await governanceApi.erase(places, t.governance.erasureReason)]);
    reset();
  };
  return (
    <AreaPage
      title={t.governance.privacy}
      nav={<GovernanceNav />}
      actions={['privacy_request', 'processing', 'data_breach', 'retention_rule'].map((kind) => (
        <ListButton key={kind} kind={kind} />
      ))}
    >
      <p className="muted">{maySearch ? t.governance.findHint : t.governance.findNotAllowed}</p>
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
            setErasures([]);
            setNames(undefined);
            setSearch({ person: firstParam(value) });
          }}
        />
        <TextInput
          label={t.governance.otherTerms}
          disabled={!maySearch}
          value={typed}
          onKeyDown={(event) => {
            if (event.key === 'Enter' && ready && !isPending) find();
          }}
          onChange={setTyped}
        />
        <Button disabled={!ready} loading={isPending} onClick={find}>
          {t.governance.find}
        </Button>
        {found !== undefined && (
          <Button
            variant="default"
            onClick={() =>
              void savePdf(t, name ?? t.governance.person, governanceFiles.person(person, extraTerms, language), 'html')
            }
          >
            {t.governance.exportPersonalData}
          </Button>
        )}
      </Group>
      {isPending && (
        <p role="status" className={classes.told}>
          {t.governance.searching}
        </p>
      )}
      {names !== undefined && (
        <AskTeams types={['access', 'erasure']} about={{ person, also: [...names, ...extraTerms] }} />
      )}
      {lastErasure !== undefined && names !== undefined && (
        <div className={classes.told}>
          <ErasureReceipt key={erasures.length} result={lastErasure}>
            <RemainingOccurrences person={person} names={names} erase={erase} />
          </ErasureReceipt>
        </div>
      )}
      {found !== undefined && <OccurrenceList personalData={found} erase={erase} />}
    </AreaPage>
  );
}
