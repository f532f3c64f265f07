import { describe, expect, it } from 'vitest';
import type { SyncStatus } from '@/bridge/api.gen';
import { textsIn } from '@/lib/i18n';
import { chipAppearance } from './SyncChip';

const status = (part: Partial<SyncStatus>): SyncStatus => ({
  state: 'up_to_date',
  since: null,
  sentence: '',
  waiting: 0,
  decisions: 0,
  embedded: false,
  cluster: { id: '', name: '' },
  device: { id: '', name: '', person: null, site: '' },
  spaces: [],
  peers: [{ device: 'd', name: 'Node', role: 'node', connected: true }] as SyncStatus['peers'],
  clock: { suspicious: false },
  ...part,
});

describe('the sync chip', () => {
  it.each<[Partial<SyncStatus>, string, string]>([
    [{}, 'quiet', 'Up to date'],
    [{ files: 'uploading' }, 'quiet', 'Uploading files…'],
    [{ files: 'downloading' }, 'quiet', 'Downloading files…'],
    [{ files: 'metered' }, 'quiet', 'Edits synced · metered'],
    [{ state: 'sharing', files: 'downloading' }, 'quiet', 'Syncing…'],
    [{ state: 'paused', disk: { neededBytes: 1, sentence: '' } }, 'bad', 'Read-only: disk full'],
    [{ state: 'sharing' }, 'quiet', 'Syncing…'],
    [
      { state: 'sharing', arriving: { records: 1000, of: 1000, perSecond: 0, secondsLeft: 0 } },
      'quiet',
      'Downloading history',
    ],
    [
      { state: 'sharing', arriving: { records: 639, of: 1000, perSecond: 0, secondsLeft: 0 } },
      'quiet',
      'Downloading: 63%',
    ],
    [
      { state: 'sharing', decisions: 1, arriving: { records: 639, of: 1000, perSecond: 0, secondsLeft: 0 } },
      'quiet',
      'Downloading: 63%',
    ],
    [{ state: 'sharing', waiting: 900, peers: [] }, 'quiet', 'Processing…'],
    [{ state: 'waiting', waiting: 3 }, 'quiet', '3 edits not synced'],
    [{ state: 'cut_off', waiting: 3 }, 'risk', 'Offline since 14:02'],
    [{ decisions: 2 }, 'risk', '2 sync conflicts'],
    [{ decisions: 1, state: 'cut_off' }, 'risk', '1 sync conflict · Offline'],
    [{ decisions: 1, state: 'sharing' }, 'risk', '1 sync conflict · Syncing…'],
    [{ leftBehind: true }, 'risk', 'Cluster recovered without this node'],
    [
      { state: 'sharing', notices: [{ name: 'restored_stopped', ok: false, sentence: '' }] },
      'risk',
      'Numbering stopped',
    ],
    [{ inactive: true, state: 'cut_off', waiting: 2 }, 'bad', 'Account inactive'],
    [{ shutOut: true, state: 'cut_off', decisions: 1 }, 'bad', 'Device revoked'],
  ])('with %j is %s and says "%s"', (part, tone, label) => {
    expect(chipAppearance(textsIn('en'), status(part), true, '14:02')).toMatchObject({ tone, label });
  });

  it('reports that the server is not responding', () => {
    expect(chipAppearance(textsIn('en'), status({}), false, '')).toMatchObject({
      tone: 'bad',
      label: 'Not responding',
    });
  });

  it('is translated into German', () => {
    expect(chipAppearance(textsIn('de'), status({ state: 'waiting', waiting: 1 }), true, '').label).toBe(
      '1 Änderung ausstehend',
    );
  });
});
