import { Checkbox } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import type { FieldView, RecordView } from '@/bridge/api.gen';
import type { Mutation, Values } from '@/bridge/types';
import { queries } from '@/bridge/queries';
import { siteCodeFor } from '@/lib/siteCode';
import { browserZone } from '@/lib/zone';
import { asList } from '@/state/mutations';
import type { RecordEdits } from '@/state/edits';
import { useLanguage, useText } from '@/state/language';
import { choicesOf, useMay, useMeta } from '@/state/metadata';
import { CreateForm } from '@/records/form/CreateForm';
import { LongText } from '@/records/fields/LongText';
import { Holdings } from '@/entities/handover/AssignedAssets';
import { newOf, useKind } from '@/records/kinds';
import { RecordLink } from '@/records/links';
import { Page } from '@/ui/page';
import { PendingDot } from '@/ui/PendingDot';
import { fieldNamed, RecordPage } from '@/records/page/RecordPage';
import { Loaded } from '@/ui/states';
import type { PeopleKind } from './peopleKinds';
import classes from './people.module.css';
import { TheirTickets } from './RelatedTickets';

const elsewhere = ['title', 'description', 'roles', 'number', 'source', 'notice_wishes'];
/** What the program fills in, and people only ever empty. */
const noted = ['email_bounced', 'directory_id', 'sign_in_id'];

export function PersonScreen({ kind, id }: { kind: PeopleKind; id: string }) {
  const query = useQuery(queries.basicRecord(id));
  return (
    <Loaded query={query} screen>
      {(record) => <PersonPage key={id} kind={kind} record={record} />}
    </Loaded>
  );
}

function PersonPage({ kind, record }: { kind: PeopleKind; record: RecordView }) {
  const t = useText();
  const properties = record.fields
    .filter(({ name, value }) => !noted.includes(name) || (value ?? '') !== '')
    .map((field) => field.name)
    .filter((name) => !elsewhere.includes(name));
  const description = fieldNamed(record, 'description');
  const roles = kind === 'person' ? fieldNamed(record, 'roles') : undefined;
  return (
    <RecordPage
      record={record}
      back={{ to: '/people', ...(kind === 'person' ? {} : { search: { kind } }) }}
      sideTitle={t.people.properties}
      properties={properties}
    >
      {(edits) => (
        <>
          {record.duplicateOf.map((one) => (
            <div key={one.id} className={classes.duplicate} role="alert">
              {t.people.duplicate} <RecordLink record={one} />
            </div>
          ))}
          {description !== undefined && (
            <LongText recordId={record.id} field={description} edits={edits} placeholder={t.ticket.noDescription} />
          )}
          {kind === 'person' && <Holdings person={record} />}
          {kind !== 'site' && <TheirTickets kind={kind} id={record.id} />}
          {roles !== undefined && <Roles field={roles} edits={edits} />}
        </>
      )}
    </RecordPage>
  );
}

/** The change that gives a role or takes it. */
export function roleChange(field: Pick<FieldView, 'seen'>, role: string, give: boolean): Mutation {
  return give
    ? { op: 'add', field: 'roles', value: role }
    : { op: 'remove', field: 'roles', value: role, seen: field.seen };
}

/** What a person may do, as one box a role; each click is an edit of its own. */
export function Roles({ field, edits }: { field: FieldView; edits: Pick<RecordEdits, 'save'> }) {
  const t = useText();
  const meta = useMeta();
  const may = useMay('person.edit');
  const held = asList(field.value);
  const choices = choicesOf(meta, 'person', 'roles');
  const unknown = held
    .filter((role) => !choices.some((one) => one.key === role))
    .map((key) => ({ key, label: key, hint: '' }));
  return (
    <section className={classes.roles} aria-label={t.people.roles}>
      <h2>
        {t.people.roles} {field.pending && <PendingDot />}
      </h2>
      <p className="muted">{may ? t.people.rolesHint : t.people.notAllowed}</p>
      {choices.length + unknown.length === 0 && <p className="muted">{t.people.noRoles}</p>}
      {[...choices, ...unknown].map((role) => (
        <Checkbox
          key={role.key}
          size="xs"
          label={t.common.word(role.label)}
          {...(role.hint === undefined || role.hint === '' ? {} : { description: t.common.word(role.hint) })}
          checked={held.includes(role.key)}
          disabled={!may || field.readOnly === true}
          onChange={(e) => void edits.save('edit', [roleChange(field, role.key, e.currentTarget.checked)])}
        />
      ))}
    </section>
  );
}

const fieldsOf: Record<PeopleKind, readonly string[]> = {
  person: ['title', 'login', 'email', 'phone', 'team', 'site', 'roles', 'active'],
  team: ['title', 'members', 'site', 'description'],
  site: ['title', 'code', 'zone', 'address'],
};

const codeOfSite = ({ title }: Values): Values => ({ code: siteCodeFor(typeof title === 'string' ? title : '') });

export function NewPersonScreen({ kind }: { kind: PeopleKind }) {
  const t = useText();
  const navigate = useNavigate();
  const title = newOf(t, useLanguage(), useKind(kind));
  const submit = { person: t.people.createPerson, team: t.people.createTeam, site: t.people.createSite }[kind];
  return (
    <Page title={title} narrow>
      <CreateForm
        kind={kind}
        fields={fieldsOf[kind]}
        required={kind === 'site' ? ['title', 'code'] : ['title']}
        missing={t.people.missing}
        submitLabel={submit}
        {...(kind === 'site'
          ? { hint: t.people.newSiteHint, proposed: codeOfSite, initial: { zone: browserZone() } }
          : {})}
        {...(kind === 'person' ? { initial: { active: true } } : {})}
        onCreated={(record) => void navigate({ to: '/people/$kind/$id', params: { kind, id: record.id } })}
        onBack={() => void navigate({ to: '/people', search: kind === 'person' ? {} : { kind } })}
      />
    </Page>
  );
}
