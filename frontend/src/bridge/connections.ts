import { liveQuery } from './liveQuery';
import { type BodyOf, post, put } from './http';

export const connectionQueries = {
  all: () => liveQuery('/connections', {}),
  /** The emails and webhook calls of a connection, or the emails about a record. */
  traffic: (id: string) => liveQuery('/records/{id}/traffic', { path: { id } }),
  mailboxTest: (id: string) => liveQuery('/connections/{id}/test', { path: { id } }),
  alertLog: (id: string) => liveQuery('/records/{id}/alert-log', { path: { id } }),
  notifications: () => liveQuery('/notifications', {}, ({ wishes }) => wishes.quietFrom !== ''),
  /** The unassigned incidents whose paging was stopped, and who stopped it. */
  pageAnswers: () => liveQuery('/pages/answers', {}),
  signInMethods: (id: string) => liveQuery('/people/{id}/sign-in-methods', { path: { id } }),
  leaverCredentials: (about: string) => liveQuery('/leaver-credentials', { query: { about } }),
  phones: () => liveQuery('/phones', {}),
  onCall: () => liveQuery('/on-call', {}, () => true),
};

export const connectionApi = {
  /** Sets a connection's secret, or generates one if `secret` is empty. */
  setSecret: (id: string, secret = '') => post('/connections/{id}/secret', { path: { id }, body: { secret } }),
  setRelaySecret: (id: string, secret: string) =>
    post('/connections/{id}/secret', { path: { id }, body: { secret, relay: true } }),
  testMailbox: (id: string, to: string) => post('/connections/{id}/test', { path: { id }, body: { to } }),
  startGoogleConsent: (id: string, clientSecret: string) =>
    post('/connections/{id}/google-consent', { path: { id }, body: { clientSecret } }),
  /** Passes on the address to which Google redirected. An empty one asks whether the browser has returned by itself. */
  finishGoogleConsent: (id: string, address: string) =>
    post('/connections/{id}/google-consent/finish', { path: { id }, body: { address } }),
  createSetupLink: (id: string) => post('/people/{id}/setup-link', { path: { id } }),
  createPairingLink: (id: string) => post('/people/{id}/pairing-link', { path: { id } }),
  settleLeaverCredential: (id: string, decision: 'adopt' | 'revoke') =>
    post('/leaver-credentials/{id}', { path: { id }, body: { decision } }),
  setRotaOrder: (id: string, members: readonly string[]) =>
    put('/on-call/{id}/order', { path: { id }, body: { members } }),
  saveNotificationSettings: (body: BodyOf<'/notifications/wishes', 'put'>) => put('/notifications/wishes', { body }),
};
