import { type Icon, IconLock, IconUsers } from '@tabler/icons-react';
import { useQueryClient } from '@tanstack/react-query';
import { useText } from '@/state/language';
import { lockComputer, useSignIn } from '@/state/signIn';
import { toastError } from '@/state/toasts';

interface LockCommand {
  id: string;
  icon: Icon;
  title: string;
  run: () => void;
}

/** Returns Switch user and Lock for the user menu and the palette, as far as this computer has a sign-in and other people. */
export function useLockCommands(): LockCommand[] {
  const t = useText();
  const client = useQueryClient();
  const status = useSignIn();
  if (status?.enabled !== true) return [];
  const lock = (isSwitching: boolean) => () => {
    lockComputer(client, isSwitching).catch(toastError);
  };
  return [
    ...(status.people.length > 1
      ? [{ id: 'switch-user', icon: IconUsers, title: t.signIn.switchUser, run: lock(true) }]
      : []),
    { id: 'lock', icon: IconLock, title: t.signIn.lock, run: lock(false) },
  ];
}
