import { Button, Group, Text, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { IconClockExclamation, IconAlertTriangle, IconCircleCheck, IconCrown } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { Device, HealthReport, Member } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { inBrowserSession } from '@/lib/browserSession';
import { containsText } from '@/lib/collation';
import type { Catalogue } from '@/lib/i18n';
import { useText } from '@/state/language';
import { useMay, useMyself } from '@/state/metadata';
import { toastError } from '@/state/toasts';
import { RelativeTime } from '@/ui/RelativeTime';
import { Dialog } from '@/ui/Dialog';
import { ToneBadge } from '@/ui/badges';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import { Empty, Loaded } from '@/ui/states';
import { TextButton } from '@/ui/buttons';
import { Table } from '@/ui/Table';
import { AdmissionNotes } from './AdmissionNotes';
import { RevokeDevice } from './RevokeDevice';
import { MemberAddressDialog, DeviceSitesDialog } from './DeviceDialogs';
import { DevicePeopleDialog } from './DevicePeople';
import { RejoinNode } from './RejoinNode';
import { withReportedHealth } from './healthReport';
import classes from './sync.module.css';

/** The number of devices per page. */
const pageSize = 50;
const minDevicesForSearch = 10;

/**
 * Lists the enrolled devices with their user, sites, version, last contact and warnings, with a search box if there are many. Permitted
 * users can change a device's name and sites, revoke another device, or get the command with which a node that was left behind rejoins.
 */
export function Devices({ ownDeviceId }: { ownDeviceId: string }) {
  const t = useText();
  const query = useQuery(queries.devices());
  const canRevoke = useMay('device.revoke');
  const canManage = useMay('cluster.manage');
  const canInvite = useMay('device.invite');
  const me = useMyself();
  /** Reports whether the user may have something to do in a device's dialog of people. */
  const offersPeople = (device: Device) =>
    device.person !== undefined &&
    !isRevoked(device) &&
    (canInvite || device.sharedWith !== undefined || (device.person.id === me?.id && device.id !== ownDeviceId));
  // The device for which each dialog is open.
  const [sharing, setSharing] = useState<Device | null>(null);
  const [editing, setEditing] = useState<Device | null>(null);
  const [revoking, setRevoking] = useState<Device | null>(null);
  const [rejoining, setRejoining] = useState<Device | null>(null);
  const [search, setSearch] = useInputState('');
  const all = query.data?.devices ?? [];
  const found = all.filter((device) => matches(device, search));
  const paging = useShowMore(found, pageSize);
  const ambiguousIds = new Set(
    all.filter((device, i) => all.some((other, j) => i !== j && other.name === device.name)).map((device) => device.id),
  );
  /** Appends the start of the id if another device has the same name. */
  const displayName = (device: Device) =>
    ambiguousIds.has(device.id) ? `${device.name} (${device.id.slice(0, 6)})` : device.name;
  return (
    <>
      <Loaded query={query}>
        {() =>
          all.length === 0 ? (
            <Empty compact title={t.sync.devicesEmpty} />
          ) : (
            <>
              {all.length >= minDevicesForSearch && (
                <TextInput
                  type="search"
                  mb="sm"
                  maw={360}
                  aria-label={t.sync.findDevice}
                  placeholder={t.sync.findDevice}
                  value={search}
                  onChange={setSearch}
                />
              )}
              {found.length === 0 ? (
                <Empty compact title={t.common.nothingFound} />
              ) : (
                <Table
                  className={classes.table}
                  label={t.sync.devices}
                  variant="multiline"
                  columns={[
                    { label: t.sync.device },
                    { label: t.sync.person },
                    { label: t.sync.site },
                    { label: t.settings.version, className: 'num' },
                    { label: t.sync.enrolled },
                    { label: t.sync.lastSeen },
                    { label: t.sync.state },
                    { label: t.common.actions, hidden: true, className: classes.ways },
                  ]}
                  rows={paging.shown.map((device) => ({
                    key: device.id,
                    cells: [
                      <>
                        <b>{displayName(device)}</b>
                        {device.id === ownDeviceId && (
                          <span className="muted">
                            {' '}
                            · {inBrowserSession() ? t.browserAccess.thisServer : t.sync.thisDevice}
                          </span>
                        )}
                        <div className={`muted ${classes.brief ?? ''}`}>
                          {device.role === 'node' || device.role === 'desktop' ? t.sync.role[device.role] : device.role}
                        </div>
                        <AdmissionNotes device={device} all={all} />
                      </>,
                      <>
                        {device.person?.title ?? t.common.unset}
                        {device.sharedWith !== undefined && (
                          <div className="muted">{device.sharedWith.map(({ title }) => title).join(', ')}</div>
                        )}
                      </>,
                      <>
                        {device.site ?? t.common.unset}
                        {(device.sites ?? []).length > 0 && (
                          <Text c="var(--hf-muted)" inherit lineClamp={2} maw="24em" title={device.sites?.join(', ')}>
                            {device.sites?.join(', ')}
                          </Text>
                        )}
                      </>,
                      device.version ?? <span className="muted">{t.help.versionUnknown}</span>,
                      <RelativeTime at={device.enrolled} />,
                      device.id === ownDeviceId ? (
                        t.common.unset
                      ) : device.lastSeen === null || device.lastSeen === undefined ? (
                        <span className="faint">{t.sync.never}</span>
                      ) : (
                        <RelativeTime at={device.lastSeen} />
                      ),
                      isRevoked(device) ? (
                        <RevokedBadge device={device} mayRevoke={canRevoke} />
                      ) : device.provisional === true ? (
                        <ToneBadge tone="risk" icon={IconClockExclamation} label={t.admission.provisional} />
                      ) : device.copied === true ? (
                        <CopiedBadge device={device} mayRevoke={canRevoke} />
                      ) : device.outdated === true ? (
                        <ToneBadge tone="risk" icon={IconAlertTriangle} label={t.sync.upgradeRequired} />
                      ) : (device.clockOff ?? 0) !== 0 ? (
                        <ToneBadge
                          tone="risk"
                          icon={IconClockExclamation}
                          label={((device.clockOff ?? 0) < 0 ? t.revocation.clockBehind : t.revocation.clockAhead)({
                            minutes: Math.round(Math.abs(device.clockOff ?? 0) / 60),
                          })}
                        />
                      ) : (device.leftBehind ?? '') === '' ? (
                        t.sync.deviceActive
                      ) : (
                        <LeftBehindBadge
                          device={device}
                          onRejoin={
                            canManage && device.id !== ownDeviceId
                              ? () => {
                                  setRejoining(device);
                                }
                              : undefined
                          }
                        />
                      ),
                      <>
                        {offersPeople(device) && (
                          <TextButton
                            neutral
                            aria-label={`${t.devicePeople.open}: ${displayName(device)}`}
                            onClick={() => {
                              setSharing(device);
                            }}
                          >
                            {t.devicePeople.open}
                          </TextButton>
                        )}
                        {canManage && !isRevoked(device) && (
                          <TextButton
                            neutral
                            aria-label={t.deviceSites.openFor({ name: displayName(device) })}
                            onClick={() => {
                              setEditing(device);
                            }}
                          >
                            {t.deviceSites.open}
                          </TextButton>
                        )}
                        {canRevoke && device.id !== ownDeviceId && !isRevoked(device) && (
                          <TextButton
                            neutral
                            aria-label={t.revocation.openFor({ name: displayName(device) })}
                            onClick={() => {
                              setRevoking(device);
                            }}
                          >
                            {t.revocation.open}
                          </TextButton>
                        )}
                        {canRevoke && device.id !== ownDeviceId && device.shutOut === 'left' && (
                          <TextButton
                            neutral
                            aria-label={t.revocation.reportLostFor({ name: displayName(device) })}
                            onClick={() => {
                              setRevoking(device);
                            }}
                          >
                            {t.revocation.reportLost}
                          </TextButton>
                        )}
                      </>,
                    ],
                  }))}
                />
              )}
              <ShowMore state={paging} />
            </>
          )
        }
      </Loaded>
      {editing !== null && <DeviceSitesDialog device={editing} close={() => setEditing(null)} />}
      {sharing !== null && (
        <DevicePeopleDialog device={sharing} ownDeviceId={ownDeviceId} close={() => setSharing(null)} />
      )}
      {rejoining !== null && <RejoinNode device={rejoining} close={() => setRejoining(null)} />}
      {revoking !== null && <RevokeDevice device={revoking} close={() => setRevoking(null)} />}
    </>
  );
}

/** Reports whether a device's name, version, or one of its people or sites contains the text, which must be lowercase. */
function matches(device: Device, searchText: string): boolean {
  const people = [device.person, ...(device.sharedWith ?? [])].map((person) => person?.title);
  return [device.name, ...people, device.version, device.site, ...(device.sites ?? [])].some((text) =>
    containsText(text ?? '', searchText),
  );
}

const isRevoked = (device: Device) => device.revoked !== undefined && device.revoked !== '';

const RemedyButton = Button.withProps({ mt: 4, size: 'compact-xs', variant: 'default' });

/** Warns that a device was cloned. A user who may revoke devices can confirm that only one copy remains. */
function CopiedBadge({ device, mayRevoke }: { device: Device; mayRevoke: boolean }) {
  const t = useText();
  const client = useQueryClient();
  const settle = () => {
    // The edit must name the edits that it supersedes, and only the device's current record lists those.
    api
      .record(device.id)
      .then((record) => {
        const seen = record.fields.find((field) => field.name === 'copied')?.seen ?? [];
        return api.edit(record.id, {
          action: 'settle_copy',
          changes: [{ op: 'set', field: 'copied', value: false, seen }],
        });
      })
      .then(() => client.invalidateQueries({ queryKey: keys.syncAll }), toastError);
  };
  return (
    <>
      <ToneBadge tone="bad" icon={IconAlertTriangle} label={t.revocation.duplicate} />
      {mayRevoke && (
        <div>
          <RemedyButton onClick={settle} aria-label={t.revocation.resolveDuplicateFor({ name: device.name })}>
            {t.revocation.resolveDuplicate}
          </RemedyButton>
        </div>
      )}
    </>
  );
}

/** Warns that the cluster was recovered without this node, and offers to rejoin it if `onRejoin` is given. */
function LeftBehindBadge({ device, onRejoin }: { device: Device; onRejoin: (() => void) | undefined }) {
  const t = useText();
  return (
    <>
      <ToneBadge tone="risk" icon={IconAlertTriangle} label={t.revocation.leftBehind} />
      {onRejoin !== undefined && (
        <div>
          <RemedyButton onClick={onRejoin} aria-label={t.deviceSites.rejoinFor({ name: device.name })}>
            {t.deviceSites.rejoin}
          </RemedyButton>
        </div>
      )}
    </>
  );
}

/** Shows why a device was revoked and offers to reinstate it. A revoked node can only rejoin with an empty data folder. */
function RevokedBadge({ device, mayRevoke }: { device: Device; mayRevoke: boolean }) {
  const t = useText();
  const client = useQueryClient();
  const reinstate = () => {
    api.reinstateDevice(device.id).then(() => client.invalidateQueries({ queryKey: keys.syncAll }), toastError);
  };
  return (
    <>
      <ToneBadge
        tone="bad"
        icon={IconAlertTriangle}
        label={device.shutOut === 'compromised' ? t.revocation.states.compromised : t.revocation.states.left}
      />
      {device.revocationPending === true && <div role="status">{t.revocation.pending}</div>}
      <div className="muted">
        {device.revoked}
        {device.wipe === true && ` · ${t.revocation.wiping}`}
      </div>
      {mayRevoke && device.role !== 'node' && (
        <RemedyButton onClick={reinstate} aria-label={t.revocation.reinstateFor({ name: device.name })}>
          {t.revocation.reinstate}
        </RemedyButton>
      )}
    </>
  );
}

/** Lists the members of the Raft cluster, with actions to promote, readdress or remove them. */
export function ClusterMembers({ report }: { report?: HealthReport | undefined }) {
  const t = useText();
  const client = useQueryClient();
  const query = useQuery(queries.members());
  const [removing, setRemoving] = useState<Member | null>(null);
  const [readdressing, setReaddressing] = useState<Member | null>(null);
  const changeMember = (member: Member, action: 'promote' | 'remove') => {
    setRemoving(null);
    api.changeMember(member.id, action).then(() => client.invalidateQueries({ queryKey: keys.syncAll }), toastError);
  };
  return (
    <>
      <Loaded query={query}>
        {({ members, warning, seen }) =>
          (members ?? []).length === 0 ? (
            <Empty compact title={t.sync.membersEmpty} />
          ) : (
            <>
              {warning !== undefined && warning !== '' && (
                <p className={`${classes.warn ?? ''} ${classes.said ?? ''}`}>{warning}</p>
              )}
              {seen === true && (
                <p className={`muted ${classes.said ?? ''}`}>
                  {inBrowserSession() ? t.browserAccess.seenOnly : t.clusterHealth.seenOnly}
                </p>
              )}
              <p className={`muted ${classes.said ?? ''}`}>{t.sync.voterHint}</p>
              <Table
                className={classes.table}
                label={t.sync.members}
                variant="multiline"
                columns={[
                  { label: t.sync.member },
                  { label: t.sync.address, className: 'mono muted' },
                  { label: t.sync.voter },
                  { label: t.sync.state },
                  { label: t.common.actions, hidden: true },
                ]}
                rows={members.map((member) => ({
                  key: member.id,
                  cells: memberCells(t, withReportedHealth(member, report), {
                    readOnly: seen === true,
                    promote: () => {
                      changeMember(member, 'promote');
                    },
                    move: () => {
                      setReaddressing(member);
                    },
                    remove: () => {
                      setRemoving(member);
                    },
                  }),
                }))}
              />
            </>
          )
        }
      </Loaded>
      {readdressing !== null && <MemberAddressDialog member={readdressing} close={() => setReaddressing(null)} />}
      <Dialog
        opened={removing !== null}
        onClose={() => {
          setRemoving(null);
        }}
        title={t.sync.remove}
      >
        {removing !== null && (
          <>
            <p>{t.sync.confirmRemove({ name: removing.name })}</p>
            <Group mt="md">
              <Button
                color="red"
                onClick={() => {
                  changeMember(removing, 'remove');
                }}
              >
                {t.sync.remove}
              </Button>
              <Button
                variant="default"
                onClick={() => {
                  setRemoving(null);
                }}
              >
                {t.common.cancel}
              </Button>
            </Group>
          </>
        )}
      </Dialog>
    </>
  );
}

/**
 * The cells of a cluster member: its address, role and health. Unless `readOnly`, a non-voter can be promoted, and any member but the
 * leader readdressed or removed.
 */
function memberCells(
  t: Catalogue,
  member: Member,
  { readOnly, promote, move, remove }: { readOnly: boolean; promote: () => void; move: () => void; remove: () => void },
) {
  return [
    <b>{member.name}</b>,
    member.address === '' ? t.common.unset : member.address,
    member.leader ? (
      <ToneBadge tone="accent" icon={IconCrown} label={t.sync.leader} />
    ) : member.voter ? (
      t.sync.voter
    ) : (
      t.sync.nonVoter
    ),
    member.unknown === true ? (
      <span className="faint">{t.common.unset}</span>
    ) : member.healthy ? (
      <ToneBadge tone="good" icon={IconCircleCheck} label={t.sync.healthy} />
    ) : (
      <ToneBadge tone="bad" icon={IconAlertTriangle} label={t.sync.unhealthy} />
    ),
    <Group gap={6} wrap="nowrap">
      {!readOnly && !member.voter && (
        <Button size="compact-xs" variant="default" onClick={promote} aria-label={`${t.sync.promote}: ${member.name}`}>
          {t.sync.promote}
        </Button>
      )}
      {!readOnly && !member.leader && (
        <TextButton neutral onClick={move} aria-label={t.deviceSites.addressFor({ name: member.name })}>
          {t.deviceSites.addressOpen}
        </TextButton>
      )}
      {!readOnly && !member.leader && (
        <TextButton neutral onClick={remove} aria-label={`${t.sync.remove}: ${member.name}`}>
          {t.sync.remove}
        </TextButton>
      )}
    </Group>,
  ];
}
