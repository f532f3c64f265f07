import { Button, Group } from '@mantine/core';
import { useState } from 'react';
import type { RecordSummary } from '@/bridge/api.gen';
import { governanceApi } from '@/bridge/governance';
import type { BodyOf } from '@/bridge/http';
import { useLanguage, useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { useAction } from '@/state/useAction';
import classes from './governance.module.css';
import { PrivacyProgress } from './PrivacyProgress';
import { NumberedRecordLink } from './RecordLines';

type PrivacyRequest = BodyOf<'/privacy-requests'>;
type RequestType = PrivacyRequest['type'];

/** Offers to open privacy requests for the restricted records of other teams, and then shows their progress. */
export function AskTeams({ types, about }: { types: readonly RequestType[]; about: Omit<PrivacyRequest, 'type'> }) {
  const t = useText();
  const language = useLanguage();
  const mayErase = useMay('record.redact');
  const [opened, setOpened] = useState<Partial<Record<RequestType, RecordSummary>>>({});
  const { mutate, isPending } = useAction(
    (type: RequestType) => governanceApi.openPrivacyRequest({ ...about, type }, language),
    {
      onSuccess: (request, type) => {
        setOpened((before) => ({ ...before, [type]: request }));
      },
    },
  );
  return (
    <div className={classes.told}>
      <p>{t.governance.requestHint}</p>
      <Group my="sm">
        {types.map((type) => (
          <Button
            key={type}
            variant="default"
            disabled={isPending || type in opened || (type !== 'access' && !mayErase)}
            onClick={() => {
              mutate(type);
            }}
          >
            {type === 'access' ? t.governance.openAccessRequest : t.governance.openErasureRequest}
          </Button>
        ))}
      </Group>
      {Object.values(opened).map((request) => (
        <div key={request.id}>
          <NumberedRecordLink record={request} />
          <PrivacyProgress record={request} />
        </div>
      ))}
    </div>
  );
}
