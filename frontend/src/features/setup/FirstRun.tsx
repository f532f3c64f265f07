import { Button, Checkbox, TextInput, Textarea, UnstyledButton } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { IconArrowLeft, IconBuilding, IconEye, IconTicket, type Icon } from '@tabler/icons-react';
import { useEffect, useState } from 'react';
import { api } from '@/bridge/api';
import type { Setup } from '@/bridge/api.gen';
import { setWindowTitle } from '@/bridge/window';
import { ConnectionTools } from '@/entities/syncConnection/ConnectionTools';
import { updateSuggestedCode, siteCodePattern } from '@/lib/siteCode';
import { browserZone, zoneNames } from '@/lib/zone';
import { currencyChoices, currencyOfLocale } from '@/lib/currencies';
import { hasKeys } from '@/lib/hasKeys';
import { takeStoredPersonal } from '@/lib/storage';
import { useDraft } from '@/state/drafts';
import { useLanguage, useText } from '@/state/language';
import { FieldInput } from '@/records/fields/FieldInput';
import { EncryptionOptions, useEncryptionChoice } from './EncryptionOptions';
import classes from './setup.module.css';
import { SetupError } from './SetupError';
import { Form, SubmitButton, useForm } from '@/ui/Form';
import { post } from '@/bridge/http';
import { ModuleChoice } from '@/entities/modules/ModuleChoice';
import { basicModules, type ModuleKey } from '@/state/modules';
import { restartInterface } from '@/state/restart';
import { useAction } from '@/state/useAction';

type SetupMode = 'choose' | 'start' | 'join';

interface FirstRunProps {
  setup: Setup;
  onReady: (setup: Setup) => void;
}

/** The welcome screen of a device that has no site yet. The user starts a site or joins one. */
export function FirstRun({ setup, onReady }: FirstRunProps) {
  const t = useText();
  const [mode, setMode] = useState<SetupMode>('choose');
  useEffect(() => {
    setWindowTitle(`${t.setup.welcome} · Holdfast`);
  }, [t]);
  const isWiped = setup.wiped !== undefined && setup.wiped !== '';
  useEffect(() => {
    if (isWiped) takeStoredPersonal(); // The program cannot delete the storage of an open window.
  }, [isWiped]);
  return (
    <main className={classes.screen}>
      <div className={classes.panel}>
        <img src="/holdfast.svg" alt="" width={48} height={48} />
        <h1>{t.setup.welcome}</h1>
        {isWiped && (
          <p role="status" className={classes.wiped}>
            {setup.wiped}
          </p>
        )}
        <p className={classes.intro}>{t.setup.intro}</p>
        {mode === 'choose' && <ModeChooser onChoose={setMode} />}
        {mode === 'start' && (
          <StartForm
            detectedZone={detectedZone(setup)}
            onReady={onReady}
            back={() => {
              setMode('choose');
            }}
          />
        )}
        {mode === 'join' && (
          <JoinForm
            onReady={onReady}
            back={() => {
              setMode('choose');
            }}
          />
        )}
        <footer className={classes.footer}>
          <span>{t.setup.folder({ path: setup.dataFolder })}</span>
          <span>{t.setup.version({ version: setup.version })}</span>
        </footer>
      </div>
    </main>
  );
}

/** Returns the computer's time zone. UTC usually indicates a server or container, so the browser's zone is used instead. */
const detectedZone = ({ zone = 'UTC' }: Setup): string => (zone === 'UTC' ? browserZone() : zone);

/** Three buttons: start a new site, join one with an invite, or explore the sample. */
function ModeChooser({ onChoose }: { onChoose: (mode: SetupMode) => void }) {
  const t = useText();
  const language = useLanguage();
  const explore = useAction(() => post('/setup/sample', { query: { language } }), { onSuccess: restartInterface });
  return (
    <div className="stack" role="group" aria-label={t.setup.choose}>
      <ModeButton
        icon={IconBuilding}
        title={t.setup.startTitle}
        hint={t.setup.startHint}
        onClick={() => {
          onChoose('start');
        }}
        autoFocus
      />
      <ModeButton
        icon={IconTicket}
        title={t.setup.joinTitle}
        hint={t.setup.joinHint}
        onClick={() => {
          onChoose('join');
        }}
      />
      <ModeButton
        icon={IconEye}
        title={t.setup.sample}
        hint={explore.isPending ? t.setup.samplePending : t.setup.sampleHint}
        onClick={() => {
          if (!explore.isPending) explore.run();
        }}
      />
    </div>
  );
}

/** A large button with an icon, title and hint. */
function ModeButton({
  icon: Picture,
  title,
  hint,
  onClick,
  autoFocus = false,
}: {
  icon: Icon;
  title: string;
  hint: string;
  onClick: () => void;
  autoFocus?: boolean;
}) {
  return (
    <UnstyledButton className={classes.way ?? ''} onClick={onClick} autoFocus={autoFocus}>
      <Picture size={22} stroke={1.5} aria-hidden />
      <span>
        <b>{title}</b>
        <span className="muted">{hint}</span>
      </span>
    </UnstyledButton>
  );
}

interface StartDraft {
  organisation?: string;
  name: string;
  code: string;
  person: string;
  /** Unset until the user chooses a zone other than the detected one. */
  zone?: string;
  /** Unset until the user chooses a currency other than the locale's. */
  currency?: string;
  starter: boolean;
  modules?: ModuleKey[];
}

/** Reports whether a stored value has the shape of the unsubmitted form that creates a new site. */
function isStartDraft(value: unknown): value is StartDraft {
  return hasKeys(value, 'name', 'code', 'person', 'starter');
}

interface FormProps {
  onReady: (setup: Setup) => void;
  back: () => void;
}

/**
 * Creates an organisation with its first site and user, its modules, and optional starter configuration and encryption.
 */
function StartForm({ onReady, back, detectedZone }: FormProps & { detectedZone: string }) {
  const t = useText();
  const language = useLanguage();
  const [form, setForm, discardDraft] = useDraft<StartDraft>(
    'setup-start',
    { name: '', code: '', person: '', starter: true },
    isStartDraft,
  );
  const zone = form.zone ?? detectedZone;
  const currency = form.currency ?? currencyOfLocale(navigator.language);
  const modules = form.modules ?? basicModules;
  const lock = useEncryptionChoice();
  const saving = useForm(
    async () => {
      if (!lock.check() || form.name.trim() === '' || form.person.trim() === '' || !siteCodePattern.test(form.code))
        return;
      const setup = await api.startSite({
        code: form.code,
        starter: form.starter,
        modules: [...modules],
        ...lock.requestFields,
        ...(form.organisation?.trim() ? { organisation: form.organisation } : {}),
        name: form.name.trim(),
        person: form.person.trim(),
        language,
        zone,
        currency,
      });
      discardDraft();
      onReady(setup);
    },
    { inlineError: true, onError: lock.onError },
  );
  const requiredError = (text: string) => (saving.tried && text.trim() === '' ? t.setup.nameMissing : undefined);
  return (
    <Form form={saving} className={classes.form} noValidate aria-label={t.setup.startTitle}>
      <TextInput
        size="sm"
        label={t.setup.organisation}
        description={t.setup.organisationHint}
        autoComplete="organization"
        maxLength={200}
        value={form.organisation ?? ''}
        onChange={(e) => {
          setForm({ ...form, organisation: e.currentTarget.value });
        }}
        autoFocus
      />
      <TextInput
        size="sm"
        label={t.setup.siteName}
        description={t.setup.siteNameHint}
        placeholder={t.setup.siteNameExample}
        value={form.name}
        onChange={(e) => {
          const name = e.currentTarget.value;
          setForm({ ...form, name, code: updateSuggestedCode(form.code, form.name, name) });
        }}
        error={requiredError(form.name)}
        required
      />
      <TextInput
        size="sm"
        label={t.setup.siteCode}
        description={t.setup.siteCodeHint}
        placeholder="LYO"
        value={form.code}
        maxLength={6}
        w="100%"
        required
        onChange={(e) => {
          setForm({ ...form, code: e.currentTarget.value.toUpperCase() });
        }}
        error={saving.tried && !siteCodePattern.test(form.code) ? t.setup.siteCodeBad : undefined}
      />
      <TextInput
        size="sm"
        label={t.setup.yourName}
        description={t.setup.yourNameHint}
        value={form.person}
        onChange={(e) => {
          setForm({ ...form, person: e.currentTarget.value });
        }}
        error={requiredError(form.person)}
        autoComplete="name"
        required
      />
      <FieldInput
        spec={{
          name: 'zone',
          label: t.setup.zone,
          type: 'choice',
          rule: 'register',
          target: '',
          required: true,
          choices: zoneNames(zone).map((name) => ({ key: name, label: name.replaceAll('_', ' ') })),
        }}
        description={t.setup.zoneHint}
        value={zone}
        onChange={(next) => {
          if (typeof next === 'string') setForm({ ...form, zone: next });
        }}
      />
      <FieldInput
        spec={{
          name: 'baseCurrency',
          label: t.setup.currency,
          type: 'choice',
          rule: 'register',
          target: '',
          required: true,
          choices: currencyChoices(language),
        }}
        description={t.setup.currencyHint}
        value={currency}
        onChange={(next) => {
          if (typeof next === 'string') setForm({ ...form, currency: next });
        }}
      />
      <ModuleChoice
        label={t.modules.question}
        description={t.modules.questionHint}
        value={modules}
        onChange={(next) => {
          setForm({ ...form, modules: next });
        }}
      />
      <Checkbox
        label={t.setup.starter}
        description={t.setup.starterHint}
        checked={form.starter}
        onChange={(e) => {
          setForm({ ...form, starter: e.currentTarget.checked });
        }}
      />
      <EncryptionOptions choice={lock} />
      <SetupError problem={saving.error} messageOverrides={{ keyring_missing: t.setup.noKeyring }} />
      <div className={classes.actions}>
        <SubmitButton size="sm">{saving.pending ? t.setup.starting : t.setup.start}</SubmitButton>
        <Button
          variant="subtle"
          color="gray"
          size="sm"
          leftSection={<IconArrowLeft size={16} stroke={1.5} aria-hidden />}
          onClick={back}
          disabled={saving.pending}
        >
          {t.common.back}
        </Button>
      </div>
    </Form>
  );
}

interface JoinDraft {
  invite: string;
  person: string;
  device: string;
}

/** Reports whether a stored value has the shape of the unsubmitted form that joins a site with an invitation. */
function isJoinDraft(value: unknown): value is JoinDraft {
  return hasKeys(value, 'invite', 'person', 'device');
}

/**
 * Joins an existing site with an invite, optional user and device names, and optional encryption of the local data. If the user's name is
 * already known there, it lets them state that they are a different person.
 */
function JoinForm({ onReady, back }: FormProps) {
  const t = useText();
  const [form, setForm, discardDraft] = useDraft<JoinDraft>(
    'setup-join',
    { invite: '', person: '', device: '' },
    isJoinDraft,
  );
  const [someoneNew, setSomeoneNew] = useInputState(false);
  const lock = useEncryptionChoice();
  const saving = useForm(
    async () => {
      const [invite, person, device] = [form.invite.trim(), form.person.trim(), form.device.trim()];
      if (!lock.check() || invite === '') return;
      const setup = await api.joinSite({
        invite,
        ...lock.requestFields,
        new: someoneNew,
        ...(person === '' ? {} : { person }),
        ...(device === '' ? {} : { device }),
      });
      discardDraft();
      onReady(setup);
    },
    { inlineError: true, onError: lock.onError },
  );
  return (
    <Form form={saving} className={classes.form} noValidate aria-label={t.setup.joinTitle}>
      <Textarea
        size="sm"
        label={t.setup.invite}
        description={t.setup.inviteHint}
        placeholder={t.setup.inviteExample}
        autosize
        minRows={3}
        maxRows={8}
        autoFocus
        value={form.invite}
        spellCheck={false}
        styles={{ input: { fontFamily: 'var(--hf-code)' } }}
        onChange={(e) => {
          setForm({ ...form, invite: e.currentTarget.value });
          saving.clearError(); // The error referred to the previous invite.
        }}
        error={saving.tried && form.invite.trim() === '' ? t.setup.inviteMissing : undefined}
        required
      />
      <TextInput
        size="sm"
        label={t.setup.yourName}
        description={t.setup.joinNameHint}
        value={form.person}
        onChange={(e) => {
          setForm({ ...form, person: e.currentTarget.value });
          saving.clearError();
        }}
        autoComplete="name"
      />
      <TextInput
        size="sm"
        label={t.setup.deviceName}
        description={t.setup.deviceHint}
        value={form.device}
        onChange={(e) => {
          setForm({ ...form, device: e.currentTarget.value });
        }}
      />
      <EncryptionOptions choice={lock} />
      <SetupError problem={saving.error} messageOverrides={{ keyring_missing: t.setup.noKeyring }} />
      {(someoneNew || saving.error?.code === 'person_known') && (
        <Checkbox label={t.setup.someoneNew} checked={someoneNew} onChange={setSomeoneNew} />
      )}
      {saving.pending && (
        <p className="muted" role="status">
          {t.setup.joinProgress}
        </p>
      )}
      {!saving.pending && <ConnectionTools key={form.invite} invite={form.invite.trim()} />}
      <div className={classes.actions}>
        <SubmitButton size="sm">{saving.pending ? t.setup.joining : t.setup.join}</SubmitButton>
        <Button
          variant="subtle"
          color="gray"
          size="sm"
          leftSection={<IconArrowLeft size={16} stroke={1.5} aria-hidden />}
          onClick={back}
          disabled={saving.pending}
        >
          {t.common.back}
        </Button>
      </div>
    </Form>
  );
}
