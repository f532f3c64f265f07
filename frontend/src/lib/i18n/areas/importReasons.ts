import { translator } from './formats';

/** German translations of the reasons why an import skips or rejects a row, keyed by the server's format strings. */
const formats: readonly [string, string][] = [
  ['The attached file is here already.', 'Der Anhang ist schon da.'],
  [
    'The device that wrote the export did not hold the attached file.',
    'Das Gerät, das den Export geschrieben hat, hatte den Anhang nicht.',
  ],
  ['The incident is here already, with all its steps.', 'Die Störung ist mit allen Schritten schon da.'],
  [
    'The record is here already. What differs was changed here, and stays.',
    'Der Datensatz ist schon da. Was abweicht, wurde hier geändert und bleibt.',
  ],
  ['The record is here already, and is archived.', 'Der Datensatz ist schon da und archiviert.'],
  [
    'The ticket is here already, and was moved to another site.',
    'Das Ticket ist schon da und wurde an einen anderen Standort verschoben.',
  ],
  ['The %s is here already.', '$1 ist schon da.'],
  ['The record stands further up in the file.', 'Der Datensatz steht weiter oben in der Datei.'],
  [
    'This status needs an approval, which an import cannot give. Remove the status from the line and request approval.',
    'Dieser Status erfordert eine Genehmigung, die ein Import nicht erteilen kann. Entfernen Sie den Status aus der Zeile und beantragen Sie die Genehmigung.',
  ],
  ['A line further up is of the same record.', 'Eine Zeile weiter oben gehört zum selben Datensatz.'],
  ['The record belongs to the cluster that it comes from.', 'Der Datensatz gehört zu dem Verbund, aus dem er kommt.'],
  [
    'The line says something about the table, and is no row of it.',
    'Die Zeile sagt etwas über die Tabelle und gehört nicht zu ihr.',
  ],
  [
    'The column %s says %q, which no asset here has. Correct it, or add a column Name to create the asset.',
    'In der Spalte $1 steht „$2“, und kein Asset hat diesen Wert. Korrigieren Sie ihn, oder ergänzen Sie eine Spalte „Name“, um das Asset anzulegen.',
  ],
  ['The line has no %s.', 'Der Zeile fehlt: $1.'],
  [
    'The column %s says %q, which is no date. Write it as 2026-04-03 14:05.',
    'In der Spalte $1 steht „$2“, und das ist kein Datum. Schreiben Sie es wie 2026-04-03 14:05.',
  ],
  [
    'The column %s says %q, which %d records of kind %s are called. Write a login, an e-mail address or a code that only one has.',
    'In der Spalte $1 steht „$2“; so heißen $3 Datensätze der Art $4. Schreiben Sie einen Anmeldenamen, eine E-Mail-Adresse oder ein Kürzel, das nur einer hat.',
  ],
  [
    'The column %s says %q, which is no state here. Say which one it stands for.',
    'In der Spalte $1 steht „$2“, und diesen Status gibt es hier nicht. Sagen Sie, für welchen er steht.',
  ],
  [
    'The column %s says %q, which is no %s here. Import those first, or write its number.',
    'In der Spalte $1 steht „$2“, und das gibt es hier nicht ($3). Importieren Sie diese zuerst, oder schreiben Sie die Nummer.',
  ],
  [
    'The column %s says %q, which is that of %s here. Correct the line, or that record.',
    'In der Spalte $1 steht „$2“, und das gehört hier zu $3. Berichtigen Sie die Zeile oder diesen Datensatz.',
  ],
  [
    'The column %s says %q, as line %d does. Only one can have it: correct one of the two.',
    'In der Spalte $1 steht „$2“ wie in Zeile $3. Das kann nur einer haben: Berichtigen Sie eine von beiden.',
  ],
  ['The column %s says %q, which cannot be %s.', 'In der Spalte $1 steht „$2“, und das passt nicht in „$3“.'],
  ['The line is no record of an export of Holdfast.', 'Die Zeile ist kein Datensatz aus einem Export von Holdfast.'],
  [
    'The line was written by a newer Holdfast. Update this one first.',
    'Die Zeile stammt von einem neueren Holdfast. Aktualisieren Sie zuerst dieses.',
  ],
  ['The record has more entries than one import takes.', 'Der Datensatz hat mehr Einträge, als ein Import aufnimmt.'],
];

const words: Record<string, string> = {
  record: 'Der Datensatz',
  incident: 'Die Störung',
  request: 'Die Anfrage',
  problem: 'Das Problem',
  asset: 'Das Asset',
  person: 'Die Person',
  team: 'Das Team',
  site: 'Der Standort',
  service: 'Der Service',
  article: 'Der Artikel',
  category: 'Die Kategorie',
  location: 'Der Ort',
  title: 'Titel',
  name: 'Name',
};

export const germanImportReason = translator(formats, (word) => words[word] ?? word);

/** The translated formats, exported for the test that they still exist in the Go source. */
export const translatedReasons = formats.map(([format]) => format);
