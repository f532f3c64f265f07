import { Button, NativeSelect, Stack } from '@mantine/core';
import { useState } from 'react';
import { useLocation } from 'wouter';
import type { PhoneFormField, PhoneNewForm } from '@/bridge/api.gen';
import { fieldLabel } from '@/lib/i18n';
import { newId } from '@/lib/ids';
import { cleanCode } from '@/lib/labelCodes';
import { isFieldApplicable } from '@/state/fieldConditions';
import { useLanguage, useText } from '@/state/language';
import { rawText } from '@/state/mutations';
import { useAssetLookup } from '../../assetLookup';
import { drafts, useDraft } from '../../drafts';
import { enqueue } from '../../outbox';
import { Buttons, Card, Notice } from '../../ui/layout';
import { ScanField } from '../../ui/ScanField';
import { Screen } from '../../ui/Screen';
import { Form } from '../jobs/Form';
import { FormInput } from '../jobs/FormInput';
import { optionsOf, parseInput } from '../jobs/formValues';
import { subjectOf } from '../jobs/job';
import { useDraftForm } from '../jobs/useDraftForm';
import { DraftPhotos, photosOn } from './DraftPhotos';
import { assetScreen, LogButton, ticketScreen, useNewForms } from './LogButtons';

/** Logs a ticket or registers an asset: a label, photos, and the form that the node has prepared. */
export function NewRecordScreen() {
  const t = useText();
  const screen = useLocation()[0] === assetScreen ? assetScreen : ticketScreen;
  const forms = useNewForms(screen);
  const title = screen === assetScreen ? t.phoneLogging.registerAsset : t.phoneLogging.logTicket;
  return (
    <Screen title={title} back="/">
      {forms[0] ? (
        <NewRecordForm screen={screen} title={title} forms={forms} first={forms[0]} />
      ) : (
        <p>{t.phoneLogging.notAllowed}</p>
      )}
    </Screen>
  );
}

interface NewRecordFormProps {
  screen: string;
  title: string;
  forms: readonly PhoneNewForm[];
  first: PhoneNewForm;
}

function NewRecordForm({ screen, title, forms, first }: NewRecordFormProps) {
  const t = useText();
  const language = useLanguage();
  const [, navigate] = useLocation();
  const isAsset = screen === assetScreen;
  const form = useDraftForm(screen, undefined);
  const [record] = useState(newId);
  const [isBusy, setBusy] = useState(false);
  const [label, setLabel] = useDraft(`${screen}/label`);
  // A camera that started again would at once read the label that was just removed.
  const [startsCamera, setStartsCamera] = useState(form.keys.length === 0);
  const [typedLabel] = useDraft(`${screen}/code`);
  const [ticketLabel] = useDraft(`${ticketScreen}/label`);
  const code = label || cleanCode(typedLabel); // a typed code counts without its own button
  const asset = useAssetLookup()(code);
  const subject = asset ? subjectOf(asset) : code;

  const { kind, fields: inputs, currency } = forms.find((other) => other.kind === form.texts['kind']) ?? first;
  const suggestionFor = ({ name }: PhoneFormField) => (name === 'location' && !isAsset ? (asset?.location ?? '') : '');
  const textOf = (field: PhoneFormField) => (form.texts[field.name] ?? suggestionFor(field)) || rawText(field.default);
  const valueOf = (field: PhoneFormField) => parseInput(field, textOf(field), language);
  const values = Object.fromEntries(inputs.map((field) => [field.name, valueOf(field)]));
  const fields = inputs.filter((field) => isFieldApplicable(field.shownWhen, values));
  const isAsked = (field: PhoneFormField) => field.required && (isAsset || field.default === undefined);
  const displayOf = (field: PhoneFormField, text: string) =>
    optionsOf(t, field)?.find(({ value }) => value === text)?.label ?? text;
  const inputFor = (field: PhoneFormField) => (
    <FormInput
      key={field.name}
      field={field}
      currency={currency}
      value={textOf(field)}
      setValue={(text) =>
        form.setText(field.name, text, { initial: suggestionFor(field), display: displayOf(field, text) })
      }
    />
  );

  const save = async () => {
    const filled = fields.filter((field) => valueOf(field) !== null);
    const photos = photosOn(drafts.get(), screen);
    const entered = Object.fromEntries(filled.map((field) => [field.name, valueOf(field)]));
    const input = { fields: entered, photos, currency, code };
    const text = filled
      .filter((field) => textOf(field) !== field.default)
      .map((field) => `${fieldLabel(t, field.label)}: ${displayOf(field, textOf(field))}`)
      .join('\n');
    const action = { record, subject, text, photos, drafts: form.keys };
    const isStored = await (isAsset
      ? enqueue('register-asset', { ...action, input, label: (t) => t.phoneLogging.registerAsset })
      : enqueue('log-ticket', {
          ...action,
          input: { ...input, kind: kind === 'request' ? kind : 'incident', asset: asset?.id },
          label: (t) => t.phoneLogging.logTicket,
        }));
    if (isStored) navigate(isAsset && ticketLabel === code ? ticketScreen : '/logged', { replace: true });
  };
  const discard = () => {
    if (form.keys.length > 0 && !confirm(t.phone.discardQuestion)) return;
    form.discard();
    navigate('/', { replace: true });
  };
  const removeLabel = () => {
    setStartsCamera(false);
    setLabel('');
  };
  const isIncomplete =
    (isAsset && (code === '' || asset !== undefined)) ||
    fields.some((field) => (field.required || textOf(field).trim() !== '') && valueOf(field) === null);

  return (
    <>
      {label === '' ? (
        <ScanField onScan={setLabel} startsCamera={startsCamera} />
      ) : (
        <Card>
          <b>{subject}</b>
          {!isAsset && !asset && <p>{t.phoneLogging.unknownLabel}</p>}
          <Buttons>
            {!isAsset && !asset && <LogButton screen={assetScreen} code={code} />}
            <Button variant="default" onClick={removeLabel}>
              {t.phoneLogging.removeLabel}
            </Button>
          </Buttons>
        </Card>
      )}
      {isAsset && asset && <Notice tone="risk">{t.phoneLogging.knownLabel}</Notice>}
      <Form
        submitLabel={isAsset ? title : t.phoneLogging.createTicket}
        disabled={isIncomplete || isBusy}
        submit={save}
        cancelLabel={t.phone.discard}
        cancel={discard}
        hasActionBar
      >
        {fields.filter(isAsked).map(inputFor)}
        <DraftPhotos screen={screen} subject={title} onBusy={setBusy} />
        <details>
          <summary>{t.phoneLogging.moreFields}</summary>
          <Stack gap="sm">
            {forms.length > 1 && (
              <NativeSelect
                label={t.phoneLogging.kind}
                value={kind}
                data={forms.map((other) => ({ value: other.kind, label: t.term(other.label) }))}
                onChange={({ currentTarget: { value, selectedOptions } }) =>
                  form.setText('kind', value, { display: selectedOptions[0]?.text })
                }
              />
            )}
            {fields.filter((field) => !isAsked(field)).map(inputFor)}
          </Stack>
        </details>
      </Form>
    </>
  );
}
