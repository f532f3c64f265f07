import { Alert, Button, Group, TextInput } from '@mantine/core';
import { IconAlertTriangle } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useRef, useState } from 'react';
import { api } from '@/bridge/api';
import type { JobVisits } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { clockTime, parseInstant } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import { attachFile, cancelUpload, uploads } from '@/state/uploads';
import { Ago } from '@/ui/RelativeTime';
import { Dialog } from '@/ui/Dialog';
import { drawnName, type Pad, SignaturePad } from '@/ui/inputs/SignaturePad';
import { minutesText } from '@/records/visits/steps';
import classes from './jobs.module.css';

interface SignDialogProps {
  visits: JobVisits;
  opened: boolean;
  close: () => void;
}

/** What was done, for the customer to read and to sign below. */
export function SignDialog({ visits, opened, close }: SignDialogProps) {
  const t = useText();
  return (
    <Dialog opened={opened} onClose={close} title={t.visits.signTitle} size="lg" closeOnClickOutside={false}>
      {opened && <Sheet visits={visits} close={close} />}
    </Dialog>
  );
}

function Sheet({ visits: now, close }: { visits: JobVisits; close: () => void }) {
  const t = useText();
  const client = useQueryClient();
  const pad = useRef<Pad>(null);
  // What arrives from a colleague while the customer reads is not what they sign.
  const [visits] = useState(now);
  const [signer, setSigner] = useState(visits.job.contact?.name ?? '');
  const [busy, setBusy] = useState(false);
  const sign = async () => {
    setBusy(true);
    const name = signer.trim();
    const picture = (await pad.current?.picture()) ?? (await drawnName(name));
    const file = new File([picture], `${t.visits.signature} ${name}.png`, { type: 'image/png' });
    const { id } = visits.job;
    if (await attachFile(client, id, file, file.name, { signer: name, signed: visits.statement })) {
      await client.invalidateQueries({ queryKey: keys.jobs });
      toast({ tone: 'good', sentence: t.visits.isSigned });
      close();
      return;
    }
    const failed = uploads.get().find((one) => one.record === id && one.signature !== undefined);
    if (failed !== undefined) {
      toastError(failed.error);
      cancelUpload(failed.item);
    }
    setBusy(false);
  };
  return (
    <form
      className={classes.signing}
      onSubmit={(event) => {
        event.preventDefault();
        void sign();
      }}
    >
      <b>{visits.job.title}</b>
      <Signed visits={visits} />
      <SignaturePad ref={pad} label={t.visits.signHere} />
      <span className="faint">{t.visits.signHint}</span>
      <TextInput
        size="md"
        label={t.visits.signer}
        required
        maxLength={100}
        value={signer}
        onChange={(event) => {
          setSigner(event.currentTarget.value);
        }}
      />
      <Group justify="space-between">
        <Button size="md" variant="default" onClick={() => pad.current?.clear()}>
          {t.visits.clear}
        </Button>
        <Button size="md" type="submit" loading={busy} disabled={signer.trim() === ''}>
          {t.visits.signed}
        </Button>
      </Group>
    </form>
  );
}

function Signed({ visits }: { visits: JobVisits }) {
  const language = useLanguage();
  const now = useNow();
  const said = (at: string | null) => {
    const instant = parseInstant(at);
    return instant === null ? '–' : clockTime(instant, now, language);
  };
  return (
    <ul className={classes.times}>
      {visits.visits.map((one) => (
        <li key={one.id}>
          <div className={classes.line}>
            <span className={classes.who}>{one.technician?.title}</span>
            <span className="num">
              {said(one.arrived)} – {said(one.left)}
            </span>
            <span>{minutesText(one.work)}</span>
          </div>
          {one.done !== '' && <p className={classes.resolution}>{one.done}</p>}
        </li>
      ))}
      {visits.parts.map((part) => (
        <li key={part} className={classes.line}>
          {part}
        </li>
      ))}
    </ul>
  );
}

/** The signatures of a job, with a word where something was changed since. */
export function Signatures({ visits }: { visits: JobVisits }) {
  const t = useText();
  // The picture comes after its entry, and one that is asked for too early stays broken.
  const files = useQuery(queries.attachments(visits.job.id)).data?.attachments ?? [];
  return visits.signatures.map((one) => (
    <figure key={one.item} className={classes.signature}>
      {files.some(({ item, state }) => item === one.item && state === 'here') && (
        <img src={api.attachmentUrl(visits.job.id, one.item)} alt={t.visits.signedBy(one.signer)} />
      )}
      <figcaption className="muted">
        {t.visits.signedBy(one.signer)} · <Ago at={one.at} />
      </figcaption>
      {!one.holds && (
        <Alert variant="light" color="yellow" icon={<IconAlertTriangle size={18} stroke={1.5} />}>
          {t.visits.signedOld}
        </Alert>
      )}
    </figure>
  ));
}
