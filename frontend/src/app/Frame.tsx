import { Button, Kbd, Menu, UnstyledButton } from '@mantine/core';
import { useMediaQuery } from '@mantine/hooks';
import { IconPlus, IconSearch } from '@tabler/icons-react';
import { useNavigate } from '@tanstack/react-router';
import { useEffect, useState } from 'react';
import { onWindowEvent } from '@/bridge/window';
import { readStored, writeStored } from '@/lib/storage';
import { useStore } from '@/lib/store';
import { siteZone } from '@/lib/zone';
import { useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { useMissingSitesWarning } from '@/state/missingSites';
import { type Shortcut, handleKey, useShortcuts } from '@/state/shortcuts';
import { scaledMedia, zoomBy, zoomLevel, zoomShortcuts } from '@/state/zoom';
import { mayCreate, useAllKinds } from '@/records/kinds';
import { preloadComponents, preloadCoreComponents } from '@/records/lazyComponents';
import { useUndo } from '@/records/useUndo';
import { Deferred } from '@/ui/Deferred';
import { DropdownMenu } from '@/ui/dropdowns';
import { useIsOffered } from '@/records/useIsOffered';
import classes from './frame.module.css';
import { useSlaNotifications } from './slaNotifications';
import { DiskBanner } from './DiskBanner';
import { DrillBanner } from './DrillBanner';
import { EmergencyBanner } from './EmergencyBanner';
import { EncryptionBanner } from './EncryptionBanner';
import { MailFiles } from './MailFiles';
import { Notices } from './Notices';
import { PageBanner } from './PageBanner';
import { OutageBanner } from './OutageBanner';
import { Palette } from './Palette';
import { Sidebar } from './Sidebar';
import { navEntries, prerenderedScreens } from './features';
import { ScreenOutlet } from './ScreenOutlet';
import { ShortcutSheet } from './ShortcutSheet';
import { SiteCoverageLabel } from './SiteCoverageLabel';
import { SiteSwitcher } from './SiteSwitcher';
import { SyncChip } from './SyncChip';
import { useToggleOffline } from './useOffline';
import { ConnectionBanner } from './ConnectionBanner';
import { useNotifications } from './notifications';
import { ModuleBanner } from './ModuleBanner';
import { SampleBanner } from './SampleBanner';
import { useRememberStartPage } from './startPage';
import { TeamRemovalNotices } from './TeamRemovalNotices';
import { UpdateBanner } from './UpdateBanner';
import { Tour } from './Tour';
import { useDeepLinks } from './useDeepLinks';
import { TimeZoneLabel } from './TimeZoneLabel';
import { UnsavedTextDialog } from './UnsavedTextDialog';
import { UserMenu } from './UserMenu';

type Overlay = 'palette' | 'shortcuts' | null;

const collapseMediaQuery = '(width < 900px)';

/**
 * The app shell around the current screen: sidebar, top bar, banners, tour, command palette and shortcut overview. It also activates the
 * global shortcuts, native menu, deep links and notifications, and remembers whether the sidebar is collapsed.
 */
export function Frame() {
  const t = useText();
  const [overlay, setOverlay] = useState<Overlay>(null);
  const [chosenFold, setChosenFold] = useState(() => readStored('sidebar') === 'folded');
  const narrow = useMediaQuery(scaledMedia(collapseMediaQuery, useStore(zoomLevel)), false, {
    getInitialValueInEffect: false,
  });
  const folded = chosenFold || narrow;
  const toggleFold = () => {
    setChosenFold(!chosenFold);
    writeStored('sidebar', chosenFold ? null : 'folded');
  };
  const missingSites = useMissingSitesWarning(useMeta()?.missingSites);
  useGlobalKeys(setOverlay);
  useNativeMenu(setOverlay);
  useDeepLinks();
  useRememberStartPage();
  useSlaNotifications();
  useNotifications();
  return (
    <div className={classes.frame} data-folded={folded}>
      <a className={classes.skip} href="#content">
        {t.frame.skip}
      </a>
      <Sidebar collapsed={folded} toggle={narrow ? undefined : toggleFold} />
      <TopBar open={setOverlay} />
      <main id="content" className={classes.content} tabIndex={-1}>
        <div className={classes.printedZone}>
          {[missingSites, t.frame.zone({ zone: siteZone().replaceAll('_', ' ') })].filter(Boolean).join(' ')}
        </div>
        <PageBanner />
        <Deferred>
          <SampleBanner />
          <ModuleBanner />
          <DiskBanner />
          <DrillBanner />
          <OutageBanner />
          <EmergencyBanner />
          <ConnectionBanner />
          <Notices />
          <TeamRemovalNotices />
          <UpdateBanner />
          <EncryptionBanner />
          <Tour />
          <FeaturePreloader />
        </Deferred>
        <div className={classes.screen}>
          <ScreenOutlet prerendered={prerenderedScreens} />
        </div>
      </main>
      <Palette
        opened={overlay === 'palette'}
        close={() => {
          setOverlay(null);
        }}
        showShortcuts={() => {
          setOverlay('shortcuts');
        }}
      />
      <UnsavedTextDialog />
      <MailFiles />
      <ShortcutSheet
        opened={overlay === 'shortcuts'}
        close={() => {
          setOverlay(null);
        }}
      />
    </div>
  );
}

/** How long the first screen has the processor to itself. */
const preloadDelayMs = 500;

/** Loads the code of the core screens once the first screen is painted, and that of the others soon after. */
function FeaturePreloader() {
  useEffect(() => {
    // The time limit of `afterPaint` could end before the first paint on a slow computer.
    requestAnimationFrame(() => requestAnimationFrame(() => void preloadCoreComponents()));
    const timer = setTimeout(() => void preloadComponents(), preloadDelayMs);
    return () => {
      clearTimeout(timer);
    };
  }, []);
  return null;
}

/**
 * Installs the window's key handler and registers the app-wide shortcuts, with the lowest precedence. They call `open`
 * to show the command palette or the shortcut overview.
 */
function useGlobalKeys(open: (overlay: Overlay) => void): void {
  const t = useText();
  const navigate = useNavigate();
  const undo = useUndo();
  const isOffered = useIsOffered();
  const everywhere = (keys: string, label: string, run: () => void, more: Partial<Shortcut> = {}): Shortcut => ({
    keys,
    label,
    group: 'everywhere',
    run,
    ...more,
  });
  useShortcuts(
    [
      ...navEntries.filter(isOffered).flatMap((entry): Shortcut[] =>
        entry.key === undefined
          ? []
          : [
              {
                keys: `g ${entry.key}`,
                label: entry.label(t),
                group: 'go',
                run: () => void navigate({ to: entry.to, search: entry.search ?? {} }),
              },
            ],
      ),
      everywhere(
        'mod+k',
        t.shortcuts.palette,
        () => {
          open('palette');
        },
        { typeAheadField: 'palette', whileTyping: true },
      ),
      everywhere(
        '/',
        t.shortcuts.search,
        () => {
          open('palette');
        },
        { typeAheadField: 'palette' },
      ),
      everywhere('c', t.shortcuts.create, () => void navigate({ to: '/tickets/new' }), {
        typeAheadField: 'new-ticket',
      }),
      everywhere('?', t.shortcuts.help, () => {
        open('shortcuts');
      }),
      everywhere('mod+z', t.shortcuts.undo, undo),
      ...zoomShortcuts(t.shortcuts.zoom),
    ],
    true,
  );
  useEffect(() => {
    window.addEventListener('keydown', handleKey);
    return () => {
      window.removeEventListener('keydown', handleKey);
    };
  }, []);
}

/** Handles the commands of the native window's menu: they open a screen, the palette or the shortcut overview, zoom, or toggle sync. */
function useNativeMenu(open: (overlay: Overlay) => void): void {
  const navigate = useNavigate();
  const toggleOffline = useToggleOffline();
  useEffect(
    () =>
      onWindowEvent('holdfast:menu', (action) => {
        const targets: Record<string, string> = {
          'new-ticket': '/tickets/new',
          import: '/import',
          export: '/import',
          settings: '/settings',
          about: '/settings',
        };
        if (typeof action !== 'string') return;
        const to = targets[action] ?? navEntries.find((entry) => action === `go-${entry.to.slice(1)}`)?.to;
        if (to !== undefined) void navigate({ to });
        else if (action === 'palette') open('palette');
        else if (action === 'keyboard-map') open('shortcuts');
        else if (action === 'zoom-in') zoomBy('in');
        else if (action === 'zoom-out') zoomBy('out');
        else if (action === 'zoom-reset') zoomBy('reset');
        else if (action === 'toggle-offline') toggleOffline();
      }),
    [navigate, open, toggleOffline],
  );
}

/** The top bar: the button for the command palette, the time zone, the New menu, the sync status and the user menu. */
function TopBar({ open }: { open: (overlay: Overlay) => void }) {
  const t = useText();
  return (
    <header className={classes.topbar}>
      <UnstyledButton
        className={classes.search ?? ''}
        onClick={() => {
          open('palette');
        }}
        aria-keyshortcuts="Control+K"
      >
        <IconSearch size={16} stroke={1.5} aria-hidden />
        <span className="ellipsis">{t.frame.searchOrCommand}</span>
        <Kbd className={classes.searchKey ?? ''} aria-hidden>
          {t.common.controlKey}+K
        </Kbd>
      </UnstyledButton>
      <div className={classes.right}>
        <SiteSwitcher />
        <SiteCoverageLabel />
        <TimeZoneLabel />
        <NewMenu />
        <SyncChip />
        <UserMenu
          showShortcuts={() => {
            open('shortcuts');
          }}
        />
      </div>
    </header>
  );
}

/** A menu of the creation forms of those kinds that are marked `inNewMenu` and that the user may create. */
function NewMenu() {
  const t = useText();
  const navigate = useNavigate();
  const entries = useAllKinds().filter((kind) => kind.inNewMenu !== undefined && mayCreate(kind));
  return (
    <DropdownMenu
      position="bottom-end"
      width={220}
      button={<Button leftSection={<IconPlus size={16} stroke={1.5} aria-hidden />}>{t.frame.new}</Button>}
    >
      <Menu.Dropdown>
        {entries.map(({ kind, texts, form }, i) => (
          <Menu.Item
            key={kind}
            onClick={() => void navigate({ to: form?.to ?? '', search: form?.search ?? {} })}
            rightSection={i === 0 ? <Kbd>c</Kbd> : null}
          >
            {texts(t).singular}
            {texts(t).menuHint !== undefined && <div className="faint">{texts(t).menuHint}</div>}
          </Menu.Item>
        ))}
      </Menu.Dropdown>
    </DropdownMenu>
  );
}
