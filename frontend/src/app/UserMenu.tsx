import { Kbd, Menu, UnstyledButton } from '@mantine/core';
import { IconKeyboard } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { queries } from '@/bridge/queries';
import { inBrowserSession } from '@/lib/browserSession';
import { useText } from '@/state/language';
import { useMyself } from '@/state/metadata';
import { Initials } from '@/ui/badges';
import { DropdownMenu } from '@/ui/dropdowns';
import classes from './frame.module.css';
import { useLockCommands } from './useLockCommands';
import { SessionMenuItems } from './SessionMenuItems';

/** A menu that names the current user and device, opens the settings or the shortcut overview, and locks the computer. */
export function UserMenu({ showShortcuts }: { showShortcuts: () => void }) {
  const t = useText();
  const me = useMyself();
  const { data: sync } = useQuery(queries.sync());
  const navigate = useNavigate();
  const lockCommands = useLockCommands();
  const name = me?.title ?? '';
  return (
    <DropdownMenu
      position="bottom-end"
      width={240}
      button={
        <UnstyledButton className={classes.avatar ?? ''}>
          <Initials name={name === '' ? '?' : name} size={28} />
          <span className="srOnly">
            {t.frame.profile}
            {name === '' ? '' : `: ${name}`}
          </span>
        </UnstyledButton>
      }
    >
      <Menu.Dropdown>
        <Menu.Label>
          {name !== '' && <div>{t.frame.signedInAs({ person: name })}</div>}
          {sync !== undefined && !inBrowserSession() && (
            <div>{t.frame.deviceAt({ device: sync.device.name, site: sync.device.site })}</div>
          )}
        </Menu.Label>
        <Menu.Item onClick={() => void navigate({ to: '/settings' })}>{t.settings.title}</Menu.Item>
        <Menu.Item
          leftSection={<IconKeyboard size={16} stroke={1.5} aria-hidden />}
          rightSection={<Kbd>?</Kbd>}
          onClick={showShortcuts}
        >
          {t.frame.shortcuts}
        </Menu.Item>
        {lockCommands.length > 0 && <Menu.Divider />}
        {lockCommands.map(({ id, icon: CommandIcon, title, run }) => (
          <Menu.Item key={id} leftSection={<CommandIcon size={16} stroke={1.5} aria-hidden />} onClick={run}>
            {title}
          </Menu.Item>
        ))}
        {me !== null && <SessionMenuItems person={me.id} />}
      </Menu.Dropdown>
    </DropdownMenu>
  );
}
