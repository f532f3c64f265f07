import { Button, Checkbox, Group, Stack, TextInput } from '@mantine/core';
import { IconAlertTriangle } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { PackSettings } from '@/bridge/api.gen';
import { continuityApi, continuityFiles, continuityQueries } from '@/bridge/continuity';
import { keys } from '@/bridge/keys';
import { inBrowserSession } from '@/lib/browserSession';
import { formatDateTime } from '@/lib/time';
import { siteZone } from '@/lib/zone';
import { useLanguage, useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { toast } from '@/state/toasts';
import { ContinuityPage } from '@/entities/continuity/ContinuityNav';
import { savePdf } from '@/records/pdf/savePdf';
import { useAction } from '@/state/useAction';
import { ToneBadge } from '@/ui/badges';
import { Loaded } from '@/ui/states';
import { Select } from '@/ui/inputs/Select';

/** Configures the contents of this device's emergency pack and exports it. */
export function EmergencyPackScreen() {
  const t = useText();
  const query = useQuery({ ...continuityQueries.pack(), enabled: !inBrowserSession() });
  return (
    <ContinuityPage title={t.continuity.tabs.pack}>
      {inBrowserSession() ? (
        <PackSettingsForm settings={{}} />
      ) : (
        <Loaded query={query}>{(saved) => <PackSettingsForm settings={saved} />}</Loaded>
      )}
    </ContinuityPage>
  );
}

/**
 * Edits and saves the emergency pack's site, role, encryption and folder, and exports the pack as PDF or HTML. The HTML export is disabled
 * while encryption settings are unsaved. A browser session gets only the PDF, because the settings are those of the node's computer.
 */
function PackSettingsForm({ settings: { written, trouble, ...saved } }: { settings: PackSettings }) {
  const t = useText();
  const messages = t.emergencyPack;
  const language = useLanguage();
  const client = useQueryClient();
  const sites = useMeta()?.sites ?? [];
  const contacts = useQuery(continuityQueries.contacts()).data?.contacts ?? [];
  const people = contacts.flatMap(({ holder, deputy }) => [holder, deputy]);
  const withoutPhone = [...new Set(people.flatMap((contact) => (contact?.phone === '' ? [contact.person.title] : [])))];
  const [changed, setChanged] = useState<PackSettings>({});
  const settings = { ...saved, ...changed };
  const change = (more: PackSettings) => {
    setChanged({ ...changed, ...more });
  };
  const save = useAction(() => continuityApi.savePackSettings({ ...settings, language, zone: siteZone() }), {
    onSuccess: async () => {
      await client.invalidateQueries({ queryKey: keys.searches });
      setChanged({});
      toast({ tone: 'good', message: messages.saved });
    },
  });
  const hasUnsavedEncryption =
    (settings.encrypted ?? false) !== (saved.encrypted ?? false) || (settings.passphrase ?? '') !== '';
  const name = t.continuity.tabs.pack;
  return (
    <Stack maw={680}>
      <span className="muted">{messages.about}</span>
      <Group grow>
        <Select
          label={t.fields.site}
          data={[
            { value: '', label: messages.allSites },
            ...sites.map(({ code, name }) => ({ value: code, label: name })),
          ]}
          value={settings.site ?? ''}
          onChange={(site) => {
            change({ site: site });
          }}
        />
        <Select
          label={t.continuity.role}
          data={[
            { value: '', label: messages.allRoles },
            ...contacts.map(({ role }) => ({ value: role.id, label: role.title })),
          ]}
          value={settings.role ?? ''}
          onChange={(role) => {
            change({ role: role });
          }}
        />
      </Group>
      {withoutPhone.length > 0 && (
        <ToneBadge
          tone="risk"
          icon={IconAlertTriangle}
          label={messages.noPhone({ names: withoutPhone.join(', ') })}
          wrap
        />
      )}
      <Group gap="xs" mb="md">
        <Button onClick={() => void savePdf(t, name, continuityFiles.packPdf(language, settings))}>
          {messages.savePdf}
        </Button>
        {!inBrowserSession() && (
          <Button
            variant="default"
            disabled={hasUnsavedEncryption}
            onClick={() => void savePdf(t, name, continuityFiles.packPage(language, settings), 'html')}
          >
            {messages.saveUsbCopy}
          </Button>
        )}
        {hasUnsavedEncryption && <span className="muted">{messages.saveFirst}</span>}
      </Group>
      {!inBrowserSession() && (
        <>
          <Checkbox
            label={messages.encrypt}
            description={messages.encryptHint}
            checked={settings.encrypted === true}
            onChange={(event) => {
              change({ encrypted: event.currentTarget.checked });
            }}
          />
          {settings.encrypted === true && (
            <TextInput
              label={messages.passphrase}
              description={saved.encrypted === true ? messages.passphraseKept : messages.passphraseHint}
              autoComplete="off"
              spellCheck={false}
              value={settings.passphrase ?? ''}
              onChange={(event) => {
                change({ passphrase: event.currentTarget.value });
              }}
            />
          )}
          <TextInput
            label={messages.folder}
            description={messages.folderHint}
            error={trouble !== undefined && trouble}
            value={settings.folder ?? ''}
            onChange={(event) => {
              change({ folder: event.currentTarget.value });
            }}
          />
          <Button variant="default" mr="auto" disabled={save.isPending} onClick={save.run}>
            {messages.saveSettings}
          </Button>
          {written !== undefined && (
            <span className="muted">{messages.written({ time: formatDateTime(new Date(written), language) })}</span>
          )}
        </>
      )}
    </Stack>
  );
}
