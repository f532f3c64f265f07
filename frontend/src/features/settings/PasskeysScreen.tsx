import { SignInMethods } from '@/entities/connection/SignInMethods';
import { useText } from '@/state/language';
import { useMyself } from '@/state/metadata';
import { Page } from '@/ui/page';

/** Shows the user's own sign-in methods for browser access. */
export function PasskeysScreen() {
  const t = useText();
  const me = useMyself();
  return (
    <Page title={t.browserAccess.passkeys} narrow>
      {me !== null && <SignInMethods person={me.id} />}
    </Page>
  );
}
