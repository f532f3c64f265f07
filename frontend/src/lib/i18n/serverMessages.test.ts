import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { germanFinding, germanMessage, translatedFindings } from './areas/findings';
import { germanImportReason, translatedReasons } from './areas/importReasons';
import { germanSentence, germanWord, translatedSentences, translatedWords } from './areas/serverMessages';

const repoRoot = join(import.meta.dirname, '../../../..');
let source = '';

/** Returns the paths of the Go files in a folder, excluding tests. */
function goFiles(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.go') && !name.endsWith('_test.go'))
    .map((name) => join(folder, name));
}

beforeAll(() => {
  source = ['app', 'backend', 'sync']
    .flatMap((folder) => goFiles(join(repoRoot, folder)))
    .map((file) => readFileSync(file, 'utf8'))
    .join('\n');
});

describe('the German translations of server messages', () => {
  it('only cover messages that still exist', () => {
    const counted = /^\d+ change/;
    const isInSource = (words: string) =>
      source.includes(JSON.stringify(words)) ||
      source.includes(JSON.stringify(words.replace(/\.$/, ''))) ||
      counted.test(words);
    expect(translatedSentences.filter((one) => !isInSource(one))).toEqual([]);
    expect(translatedWords.filter((one) => !isInSource(one))).toEqual([]);
  });

  it.each([
    ['waiting', '3 changes waiting.', '3 Änderungen warten.'],
    [
      'up_to_date',
      'Everything is shared. 2 things need your decision.',
      'Alles ist geteilt. 2 Sachen brauchen Ihre Entscheidung.',
    ],
    [
      'waiting',
      '1 change waiting. 1 thing needs your decision.',
      '1 Änderung wartet. 1 Sache braucht Ihre Entscheidung.',
    ],
    [
      'waiting',
      'This site was begun anew without this node, which decides nothing any more. It hands over what the others lack: 1 change waiting. 2 things need your decision.',
      'Dieser Standort wurde ohne diesen Knoten neu begonnen; er entscheidet nichts mehr. Er übergibt, was den anderen fehlt: 1 Änderung wartet. 2 Sachen brauchen Ihre Entscheidung.',
    ],
    [
      'transition_refused',
      'It is Closed by now, so it cannot become Resolved.',
      'Es ist inzwischen „Geschlossen“ und kann nicht „Gelöst“ werden.',
    ],
    [
      'claimed',
      'Claimed by Mia Schneider on 3 May 2026 at 14:02 UTC.',
      'Übernommen von Mia Schneider, 3 May 2026, 14:02 UTC.',
    ],
    [
      'forbidden',
      'Your role (Requester) may not publish configuration; this needs Administrator.',
      'Ihre Rolle (Anfragende) erlaubt das nicht; nötig ist: Administration.',
    ],
    [
      '',
      '30 minutes from Sat 2026-11-21 13:20 by the calendar office (Europe/Berlin).\nPolicy: Standard (69c4e05c).',
      '30 Minuten ab Sa 21.11.2026 13:20 nach dem Kalender office (Europe/Berlin).\nRegel: Standard (69c4e05c).',
    ],
    [
      'disk_full',
      'The disk has 3 MB left.',
      'Auf dem Datenträger ist kein Platz mehr. Schaffen Sie Platz und versuchen Sie es noch einmal; was Sie getippt haben, ist noch da.',
    ],
    [
      'invalid',
      'A rule that nobody translated.',
      'Das passt so nicht; bitte berichtigen und noch einmal versuchen. (A rule that nobody translated.)',
    ],
    ['odd', 'A code that nobody knows.', 'A code that nobody knows.'],
    [
      'backup_age',
      'The last backup is 12 days old. Make a new one.',
      'Das letzte Backup ist 12 Tage alt. Machen Sie ein neues.',
    ],
  ])('translate %s: %s', (code, english, german) => {
    expect(germanSentence(code, english)).toBe(german);
  });
});

it.each([
  ['First response: 2 hours', 'Erste Antwort: 2 Stunden'],
  [
    '✓ Resolution: 1 working day, end of day, Next update: 30 minutes',
    '✓ Lösung: 1 Arbeitstag, Tagesende, Nächste Meldung: 30 Minuten',
  ],
  ['Resolution: 2 hours of waiting', 'Resolution: 2 hours of waiting'],
])('translates the SLA breach %j into German', (said, german) => {
  expect(germanWord(said)).toBe(german);
});

describe('the German translations of configuration findings and import errors', () => {
  it('only cover messages that still exist', () => {
    const pieces = (format: string) => format.split(/%[qsd]/);
    const gone = [...translatedFindings, ...translatedReasons].filter(
      (format) => !pieces(format).every((piece) => source.includes(piece)),
    );
    expect(gone).toEqual([]);
  });

  it.each([
    ['There is no calendar "nights".', 'Kalender „nights“ gibt es nicht.'],
    [
      'There is no time zone "Mars"; give an IANA name such as Europe/Berlin.',
      'Die Zeitzone „Mars“ gibt es nicht; nennen Sie einen IANA-Namen wie Europe/Berlin.',
    ],
    [
      '"Take it over" has this digit already. Choose another one, or leave it out.',
      '„Take it over“ hat diese Ziffer schon. Wählen Sie eine andere, oder lassen Sie sie weg.',
    ],
    ['"escalate_to" is not known here and does nothing.', '„escalate_to“ ist hier nicht bekannt und bewirkt nichts.'],
    ['"soon" is not a target like "4 hours".', '„soon“ ist keine Frist wie „4 hours“.'],
    ['matrix needs a whole number.', 'matrix braucht eine ganze Zahl.'],
    ['default must have entries of the form "name: value".', 'default braucht Einträge der Form „Name: Wert“.'],
    ['What a newer version says.', 'What a newer version says.'],
  ])('%s', (english, german) => {
    expect(germanFinding(english)).toBe(german);
  });

  it.each([
    ['The record is here already.', 'Der Datensatz ist schon da.'],
    ['The category is here already.', 'Die Kategorie ist schon da.'],
    [
      'The column Priority says "now", which cannot be priority.',
      'In der Spalte Priority steht „now“, und das passt nicht in „priority“.',
    ],
  ])('%s', (english, german) => {
    expect(germanImportReason(english)).toBe(german);
  });

  it('cover generated commit messages but not those written by users', () => {
    expect(source).toContain('"Edit "+name');
    expect(germanMessage('Edit sla/standard.yaml')).toBe('sla/standard.yaml ändern');
    expect(germanMessage('Edit the office hours')).toBe('Edit the office hours');
  });
});
