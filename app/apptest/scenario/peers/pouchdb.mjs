// PouchDB on LevelDB, and a second one that it replicates from over HTTP on loopback. Arguments: the folder of npm's modules, a folder to
// work in, the file of tickets,
// and how many of them both replicas edit offline.
// @ts-check
import { createReadStream, mkdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { createInterface } from 'node:readline';
import { join } from 'node:path';

const [modules, folder, file, apart] = process.argv.slice(2);
const load = createRequire(join(modules, 'package.json'));
const PouchDB = load('pouchdb').plugin(load('pouchdb-find'));
const batch = 1000;
const now = () => performance.now();

/** @param {string} what @param {number} value @param {string} unit @param {string} note */
function say(what, value, unit, note) {
  console.log(JSON.stringify({ who: 'pouchdb', what, value, unit, note }));
}

/** @param {any} db @param {object[]} docs */
async function fill(db, docs) {
  for (let from = 0; from < docs.length; from += batch) await db.bulkDocs(docs.slice(from, from + batch));
}

const docs = [];
for await (const line of createInterface({ input: createReadStream(file) })) {
  const { id, values, items } = JSON.parse(line);
  docs.push({ _id: id, ...Object.fromEntries(values.map((v) => [v.field, v.value])), notes: items.notes.map((n) => n.value) });
}

const served = join(folder, 'served/');
mkdirSync(served, { recursive: true });
const app = load('express')();
app.use(load('express-pouchdb')(PouchDB.defaults({ prefix: served }), { mode: 'minimumForPouchDB', inMemoryConfig: true, logPath: join(folder, 'log.txt') }));
const server = await new Promise((ready) => {
  const listening = app.listen(0, '127.0.0.1', () => ready(listening));
});
const url = `http://127.0.0.1:${server.address().port}/tickets`;

let begun = now();
let db = new PouchDB(join(folder, 'own'));
await fill(db, docs);
await db.createIndex({ index: { fields: ['status', 'title'] } });
const page = () => db.find({ selector: { status: 'in_progress', title: { $gt: null } }, sort: ['status', 'title'], limit: 50 });
await page();
say('import, listed', (now() - begun) / 1000, 's', 'with one index');
const took = [];
for (let i = 0; i < 100; i++) {
  begun = now();
  await page();
  took.push(now() - begun);
}
took.sort((a, b) => a - b);
say('page of 50, p50', took[50], 'ms', 'without counts');
const creating = [];
for (let i = 0; i < 500; i++) {
  begun = now();
  await db.put({ ...docs[i % docs.length], _id: `new-${i}` });
  creating.push(now() - begun);
}
creating.sort((a, b) => a - b);
say('create, p50', creating[250], 'ms', 'not synced to the disk, not yet in the index');
await page();
await db.close();
begun = now();
db = new PouchDB(join(folder, 'own'));
await page();
say('first page after start', now() - begun, 'ms', 'in a process that runs already');
await db.close();

await fill(new PouchDB(url), docs);
begun = now();
const replica = new PouchDB(join(folder, 'replica'));
await replica.replicate.from(url, { batch_size: batch });
if ((await replica.info()).doc_count !== docs.length) throw new Error('the replica lacks tickets');
say('first sync, listed', (now() - begun) / 1000, 's', 'both sides in one process');

// PouchDB keeps two versions of a document that both sides changed. Joining them is the application's work, and is counted.
const remote = new PouchDB(url);
const keys = docs.slice(0, Number(apart)).map((doc) => doc._id);
/** @param {any} db @param {object} options */
const read = async (db, options = {}) => (await db.allDocs({ keys, include_docs: true, ...options })).rows.map((row) => row.doc);
const meet = () => replica.sync(remote, { batch_size: batch });
await meet(); // sets the checkpoints of both directions
await remote.bulkDocs((await read(remote)).map((doc) => ({ ...doc, location: 'Cellar' })));
await replica.bulkDocs((await read(replica)).map((doc) => ({ ...doc, caller_name: 'Eva' })));
begun = now();
await meet();
const winners = await read(replica, { conflicts: true });
const { results } = await replica.bulkGet({ docs: winners.map((doc) => ({ id: doc._id, rev: doc._conflicts[0] })) });
const losers = new Map(results.map((found) => [found.id, found.docs[0].ok]));
await replica.bulkDocs(
  winners.flatMap(({ _conflicts, ...doc }) => [
    { ...losers.get(doc._id), ...doc },
    { _id: doc._id, _rev: _conflicts[0], _deleted: true },
  ]),
);
await meet();
say('merging offline edits', now() - begun, 'ms', `${keys.length} tickets, joined by the application`);
if (!(await read(remote)).every((doc) => doc.location === 'Cellar' && doc.caller_name === 'Eva')) throw new Error('merging lost a change');
process.exit(0);
