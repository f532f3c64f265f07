import { asking } from './asking';
import type { Described } from './described';
import { call, to } from './http';

export const connectionQueries = {
  all: () => asking<Described<'ConnectionBoard'>>('/connections'),
  traffic: (id: string) => asking<Described<'Traffic'>>('/records/{id}/traffic', id),
  notifications: () =>
    asking<Described<'Notifications'>>('/notifications', '', {}, ({ wishes }) => wishes.quietFrom !== ''),
  onCall: () => asking<Described<'OnCall'>>('/on-call', '', {}, () => true),
};

export const connectionApi = {
  setSecret: (id: string, secret = '') =>
    call<Described<'ConnectionSecret'>>('POST', to('/connections/{id}/secret', { id }), { body: { secret } }),
  setRotaOrder: (id: string, members: readonly string[]) =>
    call<Described<'RecordView'>>('PUT', to('/on-call/{id}/order', { id }), { body: { members } }),
  setWishes: (body: Described<'Wishes'>) => call<Described<'Wishes'>>('PUT', to('/notifications/wishes'), { body }),
};
