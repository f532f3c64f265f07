import { Link, useNavigate } from '@tanstack/react-router';
import { CreateForm } from '@/records/form/CreateForm';
import { mayCreate, useKind, useRecordPath } from '@/records/kinds';
import { useText } from '@/state/language';
import { Page } from '@/ui/page';
import { CopyableLines } from './CopyableLines';
import classes from './setup.module.css';

const providers = {
  entra_directory: {
    title: 'Microsoft Entra ID',
    required: ['title', 'tenant', 'client_id'],
    optional: ['intune_devices', 'personal_devices', 'scope_group', 'for_site'],
    more: ['sign_in_url', 'graph_url', 'include_guests'],
    permissions: 'User.Read.All\nGroupMember.Read.All\nDeviceManagementManagedDevices.Read.All',
    manualPage: 'admin-directory-microsoft',
  },
  google_directory: {
    title: 'Google Workspace',
    required: ['title', 'admin_email'],
    optional: ['org_unit', 'chromeos_devices', 'mobile_devices'],
    more: ['scope_group', 'for_site', 'sign_in_url', 'admin_api_url', 'include_guests'],
    permissions: ['user', 'group', 'device.chromeos', 'device.mobile']
      .map((scope) => `https://www.googleapis.com/auth/admin.directory.${scope}.readonly`)
      .join(',\n'),
    manualPage: 'admin-directory-google',
  },
};

interface ProviderProps {
  kind: keyof typeof providers;
}

export function NewEntraDirectoryScreen() {
  return <NewCloudDirectoryScreen kind="entra_directory" />;
}

export function NewGoogleDirectoryScreen() {
  return <NewCloudDirectoryScreen kind="google_directory" />;
}

/** Shows the form for a cloud directory beside the steps at its provider, and then opens the page that takes its secret. */
function NewCloudDirectoryScreen({ kind: name }: ProviderProps) {
  const t = useText();
  const navigate = useNavigate();
  const pathOf = useRecordPath();
  const kind = useKind(name);
  const { title, required, optional, more } = providers[name];
  return (
    <Page title={kind.texts(t).create}>
      {mayCreate(kind) ? (
        <div className={classes.setup}>
          <div className={classes.columns}>
            <CreateForm
              kind={name}
              fields={[...required, ...optional]}
              more={more}
              required={required}
              initial={{ title }}
              submitLabel={t.record.create}
              onCreated={(record) => void navigate({ to: pathOf(record) })}
              onBack={() => void navigate({ to: kind.list.to })}
            />
            <DirectoryGuide kind={name} />
          </div>
        </div>
      ) : (
        kind.detail !== undefined && <p className="muted">{t.record.notAllowed}</p>
      )}
    </Page>
  );
}

/** Lists what an administrator must prepare at the provider. */
function DirectoryGuide({ kind }: ProviderProps) {
  const t = useText();
  const guide = { ...t.mailboxSetup.guide, ...t.cloudDirectories.guide };
  const [register, createSecret, grant] =
    kind === 'entra_directory'
      ? [guide.registerApp, guide.createSecret, guide.grantPermissions]
      : [guide.serviceAccount, guide.createKey, guide.delegateScopes];
  return (
    <section className={classes.guide} aria-label={guide.title}>
      <h2>{guide.title}</h2>
      <ol>
        <li>{register}</li>
        <li>{createSecret}</li>
        <li>
          {grant}
          <CopyableLines text={providers[kind].permissions} />
        </li>
      </ol>
      <p>{guide.next}</p>
      <Link to="/manual/$name" params={{ name: providers[kind].manualPage }}>
        {guide.manual}
      </Link>
    </section>
  );
}
