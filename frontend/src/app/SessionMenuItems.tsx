import { Menu } from '@mantine/core';
import { IconKey, IconLogout } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { connectionQueries } from '@/bridge/connections';
import { signOut } from '@/bridge/session';
import { inBrowserSession } from '@/lib/browserSession';
import { flushDrafts } from '@/state/draftSync';
import { useText } from '@/state/language';
import { toast } from '@/state/toasts';

/** The user menu's entries for browser access: the person's passkeys once it is open to them, and Sign out in a browser session. */
export function SessionMenuItems({ person }: { person: string }) {
  const messages = useText().browserAccess;
  const navigate = useNavigate();
  const address = useQuery(connectionQueries.signInMethods(person)).data?.address;
  const leave = async () => {
    await flushDrafts();
    if (!(await signOut())) toast({ tone: 'bad', message: messages.signOutFailed });
  };
  return (
    <>
      {(inBrowserSession() || address !== undefined) && (
        <Menu.Item
          leftSection={<IconKey size={16} stroke={1.5} aria-hidden />}
          onClick={() => void navigate({ to: '/settings/passkeys' })}
        >
          {messages.passkeys}
        </Menu.Item>
      )}
      {inBrowserSession() && (
        <Menu.Item leftSection={<IconLogout size={16} stroke={1.5} aria-hidden />} onClick={() => void leave()}>
          {messages.signOut}
        </Menu.Item>
      )}
    </>
  );
}
