import { Link } from '@tanstack/react-router';
import { useText } from '@/state/language';
import { CopyableLines } from '../CopyableLines';
import classes from '../setup.module.css';
import type { Provider } from './providers';

const exchangeCommands = `New-ServicePrincipal -AppId CLIENT_ID -ObjectId OBJECT_ID
Add-MailboxPermission -Identity ADDRESS -User OBJECT_ID -AccessRights FullAccess`;

const graphCommands = `New-ServicePrincipal -AppId CLIENT_ID -ObjectId OBJECT_ID
New-ManagementScope -Name Holdfast -RecipientRestrictionFilter "PrimarySmtpAddress -eq 'ADDRESS'"
New-ManagementRoleAssignment -App OBJECT_ID -Role "Application Mail.ReadWrite" -CustomResourceScope Holdfast
New-ManagementRoleAssignment -App OBJECT_ID -Role "Application Mail.Send" -CustomResourceScope Holdfast`;

const manualPages: Record<Provider, string> = {
  microsoft_graph: 'admin-mail-microsoft',
  microsoft: 'admin-mail-microsoft',
  google_consent: 'admin-mail-google',
  google: 'admin-mail-google',
  password: 'admin-mail',
};

/** Lists what an administrator must prepare at the provider. */
export function ProviderGuide({ provider }: { provider: Provider }) {
  const { guide } = useText().mailboxSetup;
  const steps: Record<Provider, string[]> = {
    microsoft_graph: [guide.registerApp, guide.createSecret, guide.graphPermissions],
    google_consent: [guide.googleProject, guide.googleAudience, guide.googleClient, guide.googleSignIn],
    google: [guide.serviceAccount, guide.serviceKey, guide.delegation],
    password: [guide.dedicatedMailbox, guide.findServers, guide.appPassword],
    microsoft: [guide.registerApp, guide.exchangePermissions, guide.createSecret, guide.enableImap, guide.principal],
  };
  return (
    <section className={classes.guide} aria-label={guide.title}>
      <h2>{guide.title}</h2>
      <ol>
        {steps[provider].map((step) => (
          <li key={step}>
            {step}
            {step === guide.principal && <CopyableLines text={exchangeCommands} />}
            {step === guide.graphPermissions && (
              <>
                <CopyableLines text={graphCommands} />
                <p>{guide.tenantAccess}</p>
              </>
            )}
          </li>
        ))}
      </ol>
      <p>
        <Link to="/manual/$name" params={{ name: manualPages[provider] }}>
          {guide.manual}
        </Link>
      </p>
    </section>
  );
}
