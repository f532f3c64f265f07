import { Button, Switch } from '@mantine/core';
import { IconAlertTriangle, IconChevronRight, IconCircleCheck } from '@tabler/icons-react';
import { useMutation, useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { api } from '@/bridge/api';
import { queries } from '@/bridge/queries';
import { OwnPhones } from '@/entities/connection/Phones';
import { inBrowserSession } from '@/lib/browserSession';
import { errorMessage, languages } from '@/lib/i18n';
import { useText } from '@/state/language';
import { usePrefs, useSavePrefs } from '@/state/prefs';
import { activeShortcuts } from '@/state/shortcuts';
import { toast, toastError } from '@/state/toasts';
import { ToneBadge } from '@/ui/badges';
import { Page, Section } from '@/ui/page';
import { ErrorState } from '@/ui/states';
import { TextButton } from '@/ui/buttons';
import { SegmentedControl } from '@/ui/SegmentedControl';
import { Diagnostics } from './Diagnostics';
import { Encryption } from './Encryption';
import { FilePolicy } from './FilePolicy';
import classes from './settings.module.css';
import { Notifications } from './Notifications';
import { PagingChannels } from './PagingChannels';
import { Signature } from './Signature';
import { SignInSettings } from './SignInSettings';

/** Shows this device's settings, links to the site-wide settings, a health check and version information. */
export function SettingsScreen() {
  const t = useText();
  const isLocal = !inBrowserSession();
  return (
    <Page title={t.settings.title} narrow>
      <Appearance />
      {isLocal && <Encryption />}
      <SignInSettings />
      <Notifications />
      <Signature />
      <PagingChannels />
      <OwnPhones />
      {isLocal && <FilePolicy />}
      {isLocal && <NearbyDiscovery />}
      <RelatedLinks />
      {isLocal && <HealthCheck />}
      {isLocal && <Diagnostics />}
      <About />
    </Page>
  );
}

/** Lays out a control beside its label. Screen readers skip the label, so the control needs its own. */
function SettingRow({ label, children }: { label: string; children: ReactNode }) {
  return (
    <div className={classes.line}>
      <span className="muted" aria-hidden>
        {label}
      </span>
      <div>{children}</div>
    </div>
  );
}

/** Sets this device's theme, density and language, saving each at once. */
function Appearance() {
  const t = useText();
  const prefs = usePrefs();
  const save = useSavePrefs();
  return (
    <Section
      title={t.settings.appearance}
      hint={inBrowserSession() ? t.browserAccess.settingsHint : t.settings.deviceHint}
    >
      <div className={classes.rows}>
        <SettingRow label={t.settings.theme}>
          <SegmentedControl
            size="xs"
            aria-label={t.settings.theme}
            value={prefs.theme}
            onChange={(theme) => {
              save({ theme: theme === 'light' || theme === 'dark' ? theme : 'system' });
            }}
            data={[
              { value: 'system', label: t.settings.system },
              { value: 'light', label: t.settings.light },
              { value: 'dark', label: t.settings.dark },
            ]}
          />
        </SettingRow>
        <SettingRow label={t.settings.density}>
          <SegmentedControl
            size="xs"
            aria-label={t.settings.density}
            value={prefs.density}
            onChange={(density) => {
              save({ density: density === 'compact' ? 'compact' : 'comfortable' });
            }}
            data={[
              { value: 'comfortable', label: t.settings.comfortable },
              { value: 'compact', label: t.settings.compact },
            ]}
          />
        </SettingRow>
        <SettingRow label={t.settings.language}>
          <SegmentedControl
            size="xs"
            aria-label={t.settings.language}
            value={prefs.language}
            onChange={(language) => {
              save({ language });
            }}
            data={[
              { value: 'system', label: t.settings.system },
              ...languages.map(({ tag, name }) => ({ value: tag, label: name })),
            ]}
          />
        </SettingRow>
      </div>
    </Section>
  );
}

/** A switch that turns the discovery of nearby devices on or off for this device. */
function NearbyDiscovery() {
  const t = useText();
  const prefs = usePrefs();
  const save = useSavePrefs();
  return (
    <Section title={t.settings.nearby} hint={t.settings.nearbyHint}>
      <Switch
        label={t.settings.discover}
        checked={prefs.nearby}
        onChange={(e) => {
          save({ nearby: e.currentTarget.checked });
        }}
      />
    </Section>
  );
}

/** Links to the sync screen, and opens the shortcut overview. */
function RelatedLinks() {
  const t = useText();
  const links: [to: string, name: string, hint: string][] = [['/sync', t.settings.sync, t.settings.syncHint]];
  const showShortcuts = () => {
    activeShortcuts
      .get()
      .flatMap((layer) => layer.current)
      .find((shortcut) => shortcut.keys === '?')
      ?.run();
  };
  const linkContent = (name: string, hint: string) => (
    <>
      <span>
        <b>{name}</b>
        <span className="muted">{hint}</span>
      </span>
      <IconChevronRight size={16} stroke={1.5} aria-hidden />
    </>
  );
  return (
    <Section title={t.settings.more}>
      <ul className={classes.links}>
        {links.map(([to, name, hint]) => (
          <li key={to}>
            <Link to={to} className={classes.link ?? ''}>
              {linkContent(name, hint)}
            </Link>
          </li>
        ))}
        <li>
          <button type="button" className={classes.link} onClick={showShortcuts}>
            {linkContent(t.settings.shortcuts, t.settings.shortcutsHint)}
          </button>
        </li>
      </ul>
    </Section>
  );
}

/** Runs the program's self-checks on request and lists their results. */
function HealthCheck() {
  const t = useText();
  const check = useMutation({ mutationFn: () => api.doctor() });
  const checks = check.data?.checks ?? [];
  const failedCount = checks.filter((result) => !result.ok).length;
  return (
    <Section title={t.settings.health} hint={t.settings.checkHint}>
      <Button
        variant="default"
        onClick={() => {
          check.mutate();
        }}
        loading={check.isPending}
      >
        {check.isPending ? t.settings.checking : t.settings.check}
      </Button>
      {check.isError && (
        <ErrorState
          error={check.error}
          retry={() => {
            check.mutate();
          }}
        />
      )}
      <div role="status">
        {check.data !== undefined && (
          <>
            <p className={classes.verdict}>
              {failedCount === 0 ? t.settings.allPassed : t.settings.failedCount({ count: failedCount })}
            </p>
            <ul className={classes.checks}>
              {checks.map((result, i) => (
                <li key={`${result.name}-${String(i)}`}>
                  {result.ok ? (
                    <ToneBadge tone="good" icon={IconCircleCheck} label={t.settings.passed} />
                  ) : (
                    <ToneBadge tone="bad" icon={IconAlertTriangle} label={t.settings.failed} />
                  )}{' '}
                  <span>{errorMessage(t, result.name, result.sentence)}</span>
                </li>
              ))}
            </ul>
          </>
        )}
      </div>
    </Section>
  );
}

/** Shows the version, data folder, user, site, device and cluster, with a button that copies the data folder's path. */
function About() {
  const t = useText();
  const { data: setup } = useQuery(queries.setup());
  const { data: me } = useQuery(queries.me());
  const { data: sync } = useQuery(queries.sync());
  const folder = setup?.dataFolder ?? '';
  const copy = () => {
    navigator.clipboard.writeText(folder).then(() => {
      toast({ tone: 'good', message: t.common.copied });
    }, toastError);
  };
  const facts: [name: string, value: ReactNode][] = [
    [
      t.settings.version,
      <span key="version" className="num">
        {setup?.version}
      </span>,
    ],
    [
      t.settings.dataFolder,
      <span key="folder" className={classes.folder}>
        <span className="mono">{folder}</span>
        {folder !== '' && (
          <TextButton neutral onClick={copy} aria-label={`${t.settings.copy}: ${t.settings.dataFolder}`}>
            {t.settings.copy}
          </TextButton>
        )}
      </span>,
    ],
    [t.settings.person, me?.person?.title ?? t.common.unset],
    [
      t.settings.site,
      setup?.site === undefined || setup.site === null ? me?.site : `${setup.site.name} (${setup.site.code})`,
    ],
    [t.settings.device, sync?.device.name],
    [t.settings.cluster, sync?.cluster.name],
  ];
  return (
    <Section title={t.settings.about} hint={t.settings.noTelemetry}>
      <dl className={classes.rows}>
        {facts
          .filter(([name]) => name !== t.settings.dataFolder || !inBrowserSession())
          .map(([name, value]) => (
            <div key={name} className={classes.line}>
              <dt className="muted">{name}</dt>
              <dd>{value}</dd>
            </div>
          ))}
      </dl>
    </Section>
  );
}
