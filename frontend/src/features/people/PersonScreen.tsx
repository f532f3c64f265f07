import { Checkbox } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import type { FieldView, RecordView } from '@/bridge/api.gen';
import type { Mutation, Values } from '@/bridge/types';
import { queries } from '@/bridge/queries';
import { suggestSiteCode } from '@/lib/siteCode';
import { browserZone } from '@/lib/zone';
import { asList } from '@/state/mutations';
import type { RecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { choicesOf, useMay, useMeta } from '@/state/metadata';
import { CreateForm } from '@/records/form/CreateForm';
import { LongText } from '@/records/fields/LongText';
import { Phones } from '@/entities/connection/Phones';
import { LeaverCredentials } from '@/entities/connection/LeaverCredentials';
import { SignInMethods } from '@/entities/connection/SignInMethods';
import { AssignedAssets } from '@/entities/handover/AssignedAssets';
import { useKind } from '@/records/kinds';
import { RecordLink } from '@/records/links';
import { Page } from '@/ui/page';
import { PendingDot } from '@/ui/PendingDot';
import { fieldNamed, RecordPage } from '@/records/page/RecordPage';
import { FewReadersNotice } from '@/records/restriction/FewReadersNotice';
import { LoadedRecord } from '@/records/LoadedRecord';
import { InModule } from '@/records/InModule';
import { LinkButtons } from '@/records/LinkButtons';
import { Absences } from './Absences';
import type { PeopleKind } from './peopleKinds';
import classes from './people.module.css';
import { PersonAccess } from './PersonAccess';
import { RelatedTickets } from './RelatedTickets';
import { SitePage } from './SitePage';
import { TeamAvailability } from './TeamAvailability';

const fieldsShownElsewhere = [
  'title',
  'description',
  'roles',
  'absences',
  'number',
  'source',
  'notice_wishes',
  'page_channels',
  'mail_signature',
  'status_feed_token',
  'directory_grants',
];
/** Fields that Holdfast sets and users only clear. They are hidden while empty. */
const systemFields = ['email_bounced', 'former_emails', 'directory_id', 'sign_in_id', 'holds_restricted'];

/** Loads a person, team or site and shows its page. */
export function PersonScreen({ kind, id }: { kind: PeopleKind; id: string }) {
  const query = useQuery(queries.basicRecord(id));
  return (
    <LoadedRecord query={query}>
      {(record) =>
        kind === 'site' ? <SitePage key={id} record={record} /> : <PersonPage key={id} kind={kind} record={record} />
      }
    </LoadedRecord>
  );
}

/** Lays out a person or team with its possible duplicates and its tickets. A person also has assets, roles and effective access. */
function PersonPage({ kind, record }: { kind: 'person' | 'team'; record: RecordView }) {
  const t = useText();
  const properties = record.fields
    .filter(({ name, value }) => !systemFields.includes(name) || (value ?? '') !== '')
    .map((field) => field.name)
    .filter((name) => !fieldsShownElsewhere.includes(name));
  const description = fieldNamed(record, 'description');
  const roles = kind === 'person' ? fieldNamed(record, 'roles') : undefined;
  const absences = fieldNamed(record, 'absences');
  return (
    <RecordPage
      record={record}
      back={{ to: '/people', ...(kind === 'person' ? {} : { search: { kind } }) }}
      sideTitle={t.people.properties}
      properties={properties}
      lead={kind === 'person' && <LinkButtons id={record.id} />}
    >
      {(edits) => (
        <>
          {kind === 'team' && <FewReadersNotice team={record} />}
          {record.duplicateOf.map((duplicate) => (
            <div key={duplicate.id} className={classes.duplicate} role="alert">
              {t.people.duplicate} <RecordLink record={duplicate} />
            </div>
          ))}
          {description !== undefined && (
            <LongText recordId={record.id} field={description} edits={edits} placeholder={t.ticket.noDescription} />
          )}
          {kind === 'person' && <LeaverCredentials about={record.id} />}
          {absences !== undefined && <Absences person={record.id} field={absences} edits={edits} />}
          {kind === 'person' && (
            <InModule name="assets">
              <AssignedAssets person={record} />
            </InModule>
          )}
          {kind === 'team' && <TeamAvailability team={record} />}
          <RelatedTickets kind={kind} id={record.id} />
          {roles !== undefined && <Roles field={roles} edits={edits} />}
          {kind === 'person' && <SignInMethods person={record.id} />}
          {kind === 'person' && <Phones person={record.id} />}
          {kind === 'person' && (
            <InModule name="governance">
              <PersonAccess id={record.id} />
            </InModule>
          )}
        </>
      )}
    </RecordPage>
  );
}

/** Returns the mutation that grants or revokes a role. */
export function roleMutation(field: Pick<FieldView, 'seen'>, role: string, grant: boolean): Mutation {
  return grant
    ? { op: 'add', field: 'roles', value: role }
    : { op: 'remove', field: 'roles', value: role, seen: field.seen };
}

/** Shows a person's roles as checkboxes. Each click is saved as a separate edit. */
export function Roles({ field, edits }: { field: FieldView; edits: Pick<RecordEdits, 'save'> }) {
  const t = useText();
  const meta = useMeta();
  const canEdit = useMay('person.edit');
  const grantedRoles = asList(field.value);
  const choices = choicesOf(meta, 'person', 'roles');
  const unknown = grantedRoles
    .filter((role) => !choices.some((choice) => choice.key === role))
    .map((key) => ({ key, label: key, hint: '' }));
  return (
    <section className={classes.roles} aria-label={t.people.roles}>
      <h2>
        {t.people.roles} {field.pending && <PendingDot />}
      </h2>
      <p className="muted">{canEdit ? t.people.rolesHint : t.people.notAllowed}</p>
      {choices.length + unknown.length === 0 && <p className="muted">{t.people.noRoles}</p>}
      {[...choices, ...unknown].map((role) => (
        <Checkbox
          key={role.key}
          size="xs"
          label={t.term(role.label)}
          {...(role.hint === undefined || role.hint === '' ? {} : { description: t.term(role.hint) })}
          checked={grantedRoles.includes(role.key)}
          disabled={!canEdit || field.readOnly === true}
          onChange={(e) => void edits.save('edit', [roleMutation(field, role.key, e.currentTarget.checked)])}
        />
      ))}
    </section>
  );
}

const createFields: Record<PeopleKind, readonly string[]> = {
  person: ['title', 'login', 'email', 'phone', 'mobile_phone', 'team', 'site', 'roles', 'active'],
  team: ['title', 'members', 'site', 'description'],
  site: ['title', 'code', 'zone', 'default_team', 'language', 'address'],
};

const proposeSiteCode = ({ title }: Values): Values => ({
  code: suggestSiteCode(typeof title === 'string' ? title : ''),
});

/** The form for a new person, team or site. A site's code is suggested from its name. */
export function NewPersonScreen({ kind }: { kind: PeopleKind }) {
  const t = useText();
  const navigate = useNavigate();
  const title = useKind(kind).texts(t).create;
  const submit = { person: t.people.createPerson, team: t.people.createTeam, site: t.people.createSite }[kind];
  return (
    <Page title={title} narrow>
      <CreateForm
        kind={kind}
        fields={createFields[kind]}
        required={kind === 'site' ? ['title', 'code'] : ['title']}
        missing={t.people.missing}
        submitLabel={submit}
        {...(kind === 'site'
          ? { hint: t.people.newSiteHint, proposed: proposeSiteCode, initial: { zone: browserZone() } }
          : {})}
        {...(kind === 'person' ? { initial: { active: true } } : {})}
        onCreated={(record) => void navigate({ to: '/people/$kind/$id', params: { kind, id: record.id } })}
        onBack={() => void navigate({ to: '/people', search: kind === 'person' ? {} : { kind } })}
      />
    </Page>
  );
}
