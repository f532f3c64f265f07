import { Anchor } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { IconAlertTriangle, IconCircleCheck } from '@tabler/icons-react';
import { useState } from 'react';
import type { ServiceView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { fieldLabel } from '@/lib/i18n';
import { useRecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { CreateForm } from '@/records/form/CreateForm';
import { LongText } from '@/records/fields/LongText';
import { DependencySummary } from '@/records/dependencies/DependencySummary';
import { ToneBadge } from '@/ui/badges';
import { useKind } from '@/records/kinds';
import { Page } from '@/ui/page';
import { fieldNamed, RecordPage } from '@/records/page/RecordPage';
import { StateButtons } from '@/records/workflow/StateButtons';
import { LoadedRecord } from '@/records/LoadedRecord';
import { OpenTickets } from './OpenTickets';
import { RequestFormLinks } from './RequestItems';
import classes from './catalogue.module.css';

const properties = [
  'owner',
  'deputy',
  'team',
  'request_approval',
  'category',
  'icon',
  'price_model',
  'price',
  'currency',
  'hours',
  'sla',
  'continuity_class',
  'provider',
  'depends_on',
  'business_value',
  'service_risk',
  'effort_hours',
  'for_sites',
];

/** Loads a catalogue service and shows its page. */
export function ServiceScreen({ id }: { id: string }) {
  const query = useQuery(queries.service(id));
  return <LoadedRecord query={query}>{(service) => <ServicePage key={id} service={service} />}</LoadedRecord>;
}

/**
 * Shows a service with its editable texts and properties, open tickets and dependencies. The sidebar has buttons that change its stage,
 * such as going live or retiring it. It links to the request forms of a live service, and otherwise shows the go-live checklist.
 */
function ServicePage({ service }: { service: ServiceView }) {
  const t = useText();
  const edits = useRecordEdits(service.id);
  const [description, features, stage] = ['description', 'features', 'stage'].map((name) => fieldNamed(service, name));
  const [openSignals, setOpenSignals] = useState<Record<string, number>>({});
  const openProperty = (name: string) => {
    setOpenSignals({ ...openSignals, [name]: (openSignals[name] ?? 0) + 1 });
  };
  return (
    <RecordPage
      record={service}
      back={{ to: '/catalogue' }}
      sideTitle={t.catalogue.properties}
      properties={properties}
      openSignals={openSignals}
      side={
        <>
          {stage !== undefined && (
            <StateButtons
              record={service}
              field={stage}
              next={service.next ?? []}
              edits={edits}
              label={(to, name) =>
                to === 'live' ? t.catalogue.goLive : to === 'retired' ? t.catalogue.retire : t.term(name)
              }
            />
          )}
          {stage?.value === 'live' ? (
            <RequestFormLinks service={service.id} />
          ) : (
            <GoLiveChecklist service={service} onFillIn={openProperty} />
          )}
        </>
      }
    >
      {() => (
        <>
          {description !== undefined && (
            <LongText
              recordId={service.id}
              field={description}
              edits={edits}
              html={service.html['description']}
              placeholder={t.catalogue.addDescription}
            />
          )}
          {features !== undefined && (
            <LongText
              recordId={service.id}
              field={features}
              edits={edits}
              html={service.html['features']}
              placeholder={t.catalogue.addFeatures}
            />
          )}
          <OpenTickets id={service.id} />
          <DependencySummary id={service.id} />
        </>
      )}
    </RecordPage>
  );
}

/** Says why a service cannot be ordered, and what it lacks to go live. Each missing field is a button that calls `onFillIn`. */
function GoLiveChecklist({ service, onFillIn }: { service: ServiceView; onFillIn: (field: string) => void }) {
  const t = useText();
  const mayEdit = useKind('service').detail?.may.edit !== false;
  const stage = fieldNamed(service, 'stage')?.value;
  const reason =
    stage === 'pipeline' ? t.ordering.inPipeline : stage === 'retired' ? t.ordering.retired : t.ordering.inDemand;
  const missing = service.gate.missing ?? [];
  return (
    <div className={classes.gate} data-ready={service.gate.ready} role="status">
      <span>{reason}</span>
      {service.gate.ready ? (
        <ToneBadge tone="good" icon={IconCircleCheck} label={t.catalogue.gateReady} />
      ) : (
        <ToneBadge
          wrap
          tone="risk"
          icon={IconAlertTriangle}
          label={t.catalogue.gateMissing({ count: missing.length })}
        />
      )}
      {missing.length > 0 && (
        <ul>
          {missing.map((requirement) => (
            <li key={requirement.id}>
              {mayEdit ? (
                <Anchor
                  component="button"
                  type="button"
                  inherit
                  underline="always"
                  ta="start"
                  mih={24}
                  c="inherit"
                  onClick={() => {
                    onFillIn(requirement.id);
                  }}
                >
                  {fieldLabel(t, requirement.name)}
                </Anchor>
              ) : (
                fieldLabel(t, requirement.name)
              )}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

const createFields = [
  'title',
  'description',
  'features',
  'category',
  'icon',
  'owner',
  'team',
  'price_model',
  'price',
  'currency',
  'hours',
  'sla',
  'continuity_class',
  'provider',
];

/** The form for a new catalogue service, which opens the service after creating it. */
export function NewServiceScreen() {
  const t = useText();
  const title = useKind('service').texts(t).create;
  const navigate = useNavigate();
  return (
    <Page title={title} narrow>
      <CreateForm
        kind="service"
        fields={createFields}
        required={['title']}
        missing={t.catalogue.nameMissing}
        submitLabel={t.catalogue.create}
        hint={t.catalogue.createdHint}
        onCreated={(record) => void navigate({ to: '/catalogue/$id', params: { id: record.id } })}
        onBack={() => void navigate({ to: '/catalogue' })}
      />
    </Page>
  );
}
