import { Button } from '@mantine/core';
import { IconAlertTriangle } from '@tabler/icons-react';
import { useNavigate } from '@tanstack/react-router';
import type { Check } from '@/bridge/api.gen';
import { errorMessage } from '@/lib/i18n';
import { type Remedy, remedyOf } from '@/lib/i18n/faults';
import { createStore, useStore } from '@/lib/store';
import { useText } from '@/state/language';
import { useLocalisedSyncTime } from '@/state/outage';
import { toast, toastError } from '@/state/toasts';
import classes from './clusterHealth.module.css';

interface FailedChecksProps {
  checks: readonly Check[];
  mayManage: boolean;
  mayCreateKey: boolean;
  openTab: (tab: 'waiting' | 'members' | 'invites' | 'devices' | 'decisions') => void;
  open: (what: 'backup' | 'schedule' | 'key') => void;
  recheck: () => void;
}

/** The messages that the user has acknowledged. They stay hidden until Holdfast is restarted. */
const acknowledgedStore = createStore<readonly string[]>([]);

/**
 * Lists the failed health checks, each with a message and one remedy button; `open` opens the backup or recovery key
 * dialog. A user who may not use that dialog gets another remedy. Acknowledged messages stay hidden until a restart.
 * Renders nothing if none are left.
 */
export function FailedChecks({ checks, mayManage, mayCreateKey, openTab, open, recheck }: FailedChecksProps) {
  const t = useText();
  const navigate = useNavigate();
  const localiseTime = useLocalisedSyncTime();
  const acknowledged = useStore(acknowledgedStore);
  const failed = checks.filter((check) => !check.ok && !acknowledged.includes(check.sentence));
  if (failed.length === 0) return null;
  const copy = (check: Check) => {
    navigator.clipboard.writeText(`${check.sentence} (${check.name})`).then(() => {
      toast({ tone: 'good', message: t.common.copied });
    }, toastError);
  };
  const remedyActions: Record<Remedy, (check: Check) => void> = {
    again: recheck,
    understood: (check) => {
      acknowledgedStore.set((before) => [...before, check.sentence]);
    },
    sync: recheck,
    copy,
    waiting: () => {
      openTab('waiting');
    },
    nodes: () => {
      openTab('members');
    },
    invites: () => {
      openTab('invites');
    },
    devices: () => {
      openTab('devices');
    },
    decisions: () => {
      openTab('decisions');
    },
    check: () => void navigate({ to: '/settings' }),
    readiness: ({ about = '' }) => void navigate({ to: '/continuity/plans/$id/readiness', params: { id: about } }),
    backup: () => {
      open('backup');
    },
    backupSchedule: () => {
      open('schedule');
    },
    key: () => {
      open('key');
    },
  };
  const permittedRemedy = (check: Check): Remedy => {
    const wanted = remedyOf(check.name);
    if (wanted === 'backupSchedule' && !mayManage) return 'copy';
    return (wanted === 'backup' && !mayManage) || (wanted === 'key' && !(mayManage && mayCreateKey)) ? 'nodes' : wanted;
  };
  return (
    <section aria-label={t.clusterHealth.needsAttention} className={classes.faults}>
      <ul>
        {failed.map((check, i) => {
          const sentence = localiseTime(errorMessage(t, check.name, check.sentence));
          const remedy = permittedRemedy(check);
          const label = remedy === 'again' ? t.clusterHealth.checkAgain : t.errorActions[remedy];
          return (
            <li key={`${check.name}-${String(i)}`}>
              <IconAlertTriangle size={16} stroke={1.5} aria-hidden />
              <span>{sentence}</span>
              <Button
                size="compact-sm"
                variant="default"
                onClick={() => {
                  remedyActions[remedy](check);
                }}
                aria-label={`${label}: ${sentence}`}
              >
                {label}
              </Button>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
