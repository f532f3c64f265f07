import { Button, Checkbox, Group, Select, Stack, TextInput } from '@mantine/core';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { PackOrder } from '@/bridge/api.gen';
import { continuityApi, continuityFiles, continuityQueries } from '@/bridge/continuity';
import { keys } from '@/bridge/keys';
import { exactTime } from '@/lib/time';
import { siteZone } from '@/lib/zone';
import { useLanguage, useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { toast, toastError } from '@/state/toasts';
import { ContinuityPage } from '@/entities/continuity/ContinuityNav';
import { savePaper } from '@/records/pdf/savePdf';
import { Loaded } from '@/ui/states';

/** What goes into the emergency pack of this device, and the ways to get it out. */
export function PackScreen() {
  const t = useText();
  const query = useQuery(continuityQueries.pack());
  return (
    <ContinuityPage title={t.continuity.ways.pack}>
      <Loaded query={query}>{(kept) => <OrderForm kept={kept} />}</Loaded>
    </ContinuityPage>
  );
}

function OrderForm({ kept: { written, trouble, ...kept } }: { kept: PackOrder }) {
  const t = useText();
  const words = t.emergencyPack;
  const language = useLanguage();
  const client = useQueryClient();
  const sites = useMeta()?.sites ?? [];
  const contacts = useQuery(continuityQueries.contacts()).data?.contacts ?? [];
  const [changed, setChanged] = useState<PackOrder>({});
  const order = { ...kept, ...changed };
  const change = (more: PackOrder) => {
    setChanged({ ...changed, ...more });
  };
  const placing = useMutation({
    mutationFn: () => continuityApi.savePackSettings({ ...order, language, zone: siteZone() }),
    onSuccess: async () => {
      await client.invalidateQueries({ queryKey: keys.searches });
      setChanged({});
      toast({ tone: 'good', sentence: words.kept });
    },
    onError: toastError,
  });
  const lockUnsaved = (order.encrypted ?? false) !== (kept.encrypted ?? false) || (order.passphrase ?? '') !== '';
  const name = t.continuity.ways.pack;
  return (
    <Stack maw={680}>
      <span className="muted">{words.about}</span>
      <Group grow>
        <Select
          label={t.fields.site}
          allowDeselect={false}
          searchable
          selectFirstOptionOnChange
          data={[
            { value: '', label: words.allSites },
            ...sites.map(({ code, name }) => ({ value: code, label: name })),
          ]}
          value={order.site ?? ''}
          onChange={(site) => {
            change({ site: site ?? '' });
          }}
        />
        <Select
          label={t.continuity.role}
          allowDeselect={false}
          searchable
          selectFirstOptionOnChange
          data={[
            { value: '', label: words.allRoles },
            ...contacts.map(({ role }) => ({ value: role.id, label: role.title })),
          ]}
          value={order.role ?? ''}
          onChange={(role) => {
            change({ role: role ?? '' });
          }}
        />
      </Group>
      <Group gap="xs" mb="md">
        <Button onClick={() => void savePaper(t, name, continuityFiles.packPdf(language, order))}>{words.paper}</Button>
        <Button
          variant="default"
          disabled={lockUnsaved}
          onClick={() => void savePaper(t, name, continuityFiles.packPage(language, order), 'html')}
        >
          {words.page}
        </Button>
        {lockUnsaved && <span className="muted">{words.saveFirst}</span>}
      </Group>
      <Checkbox
        label={words.encrypt}
        description={words.encryptHint}
        checked={order.encrypted === true}
        onChange={(event) => {
          change({ encrypted: event.currentTarget.checked });
        }}
      />
      {order.encrypted === true && (
        <TextInput
          label={words.passphrase}
          description={kept.encrypted === true ? words.passphraseKept : words.passphraseHint}
          autoComplete="off"
          spellCheck={false}
          value={order.passphrase ?? ''}
          onChange={(event) => {
            change({ passphrase: event.currentTarget.value });
          }}
        />
      )}
      <TextInput
        label={words.folder}
        description={words.folderHint}
        error={trouble !== undefined && t.errors.said('', trouble)}
        value={order.folder ?? ''}
        onChange={(event) => {
          change({ folder: event.currentTarget.value });
        }}
      />
      <Button
        variant="default"
        mr="auto"
        disabled={placing.isPending}
        onClick={() => {
          placing.mutate();
        }}
      >
        {words.keep}
      </Button>
      {written !== undefined && <span className="muted">{words.written(exactTime(new Date(written), language))}</span>}
    </Stack>
  );
}
