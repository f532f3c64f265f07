import { translator } from './formats';

/**
 * German translations of configuration validation messages. The left side is the format string from the Go source: %q is a quoted string,
 * %s a word and %d a number. The first match is used, so more specific formats come first.
 */
const formats: readonly [string, string][] = [
  // change windows
  [
    'Say when it is in one way: with every, with single times, or with a calendar.',
    'Sagen Sie auf eine Art, wann es ist: mit einer Wiederholung, mit einzelnen Zeiten oder mit einem Kalender.',
  ],
  ['Write the hours as 22:00-02:00.', 'Schreiben Sie die Uhrzeiten als 22:00-02:00.'],
  ['Say on which days it is.', 'Sagen Sie, an welchen Tagen es ist.'],
  ['Write it as 2026-12-18, or as 2026-12-18 22:00.', 'Schreiben Sie es als 2026-12-18 oder als 2026-12-18 22:00.'],
  // rules, macros and recurring work
  [
    'Quiet and after belong together: after says for how long nobody has touched the record.',
    'quiet und after gehören zusammen: after sagt, wie lange niemand den Datensatz berührt hat.',
  ],
  [
    'Say in if which change is meant: without a condition, every one would be.',
    'Sagen Sie in if, welche Änderung gemeint ist: Ohne Bedingung wäre es jede.',
  ],
  [
    'It does nothing. Say status, fields, tags, reply or note.',
    'Es tut nichts. Sagen Sie etwas in status, fields, tags, reply oder note.',
  ],
  ['The digit is a key from 1 to %d.', 'Die Ziffer ist eine Taste von 1 bis $1.'],
  [
    '%q has this digit already. Choose another one, or leave it out.',
    '„$1“ hat diese Ziffer schon. Wählen Sie eine andere, oder lassen Sie sie weg.',
  ],
  ['The time of day is written as 08:00.', 'Die Uhrzeit schreibt man so: 08:00.'],
  ['A time of day needs a calendar with its time zone.', 'Eine Uhrzeit braucht einen Kalender mit seiner Zeitzone.'],
  ['Give it a title: people find it by that.', 'Geben Sie ihm einen Titel: Daran findet man es.'],
  // file syntax and structure
  ['The file is missing. ', 'Die Datei fehlt. '],
  [
    'The file must hold one YAML document that is not empty.',
    'Die Datei muss ein YAML-Dokument enthalten, das nicht leer ist.',
  ],
  ['The file is larger than %d KiB.', 'Die Datei ist größer als $1 KiB.'],
  ['The line is longer than %d bytes.', 'Die Zeile ist länger als $1 Bytes.'],
  [
    'The line is indented with a tab; YAML wants spaces.',
    'Die Zeile ist mit einem Tabulator eingerückt; YAML will Leerzeichen.',
  ],
  ['The file nests too deeply.', 'Die Datei ist zu tief verschachtelt.'],
  ['The file cannot be read as YAML.', 'Die Datei ist kein lesbares YAML.'],
  [
    'Anchors, aliases and tags are not used here; write the value out.',
    'Anker, Verweise und Tags gibt es hier nicht; schreiben Sie den Wert aus.',
  ],
  [
    'A file of this name has no meaning here. It is passed over.',
    'Eine Datei mit diesem Namen bedeutet hier nichts. Sie wird übergangen.',
  ],
  [
    'Devices with the first release of Holdfast stop following the configuration because of this file. Keep it at ',
    'Geräte mit der ersten Ausgabe von Holdfast folgen wegen dieser Datei der Konfiguration nicht mehr. Ihr Platz ist ',
  ],
  [
    'Devices with the first release of Holdfast stop following the configuration because of %q. Grant it in a file of the folder rights/ instead.',
    'Geräte mit der ersten Ausgabe von Holdfast folgen wegen „$1“ der Konfiguration nicht mehr. Gewähren Sie es in einer Datei des Ordners rights/.',
  ],
  ['%s is empty; it needs %s.', '$1 ist leer; nötig ist $2.'],
  ['%s must have %s.', '$1 braucht $2.'],
  ['%s must be a list.', '$1 muss eine Liste sein.'],
  ['%q is given twice for the kind %s.', '„$1“ steht für die Art $2 zweimal da.'],
  ['%q is given twice.', '„$1“ steht zweimal da.'],
  ['%q is not known here and does nothing.', '„$1“ ist hier nicht bekannt und bewirkt nichts.'],
  ['%q is missing here.', '„$1“ fehlt hier.'],
  // references
  [
    'There is no time zone %q; give an IANA name such as Europe/Berlin.',
    'Die Zeitzone „$1“ gibt es nicht; nennen Sie einen IANA-Namen wie Europe/Berlin.',
  ],
  ['There is no action %q; it grants nothing.', 'Das Recht „$1“ gibt es nicht; es gewährt nichts.'],
  ['There is no kind of record %q.', 'Die Art von Datensatz „$1“ gibt es nicht.'],
  ['There is no %s %q; it is passed over.', '$1 „$2“ gibt es nicht und wird übergangen.'],
  ['There is no %s %q.', '$1 „$2“ gibt es nicht.'],
  // asset classes
  ['%q is itself a sort of %q.', '„$1“ ist selbst eine Art von „$2“.'],
  [
    '%q means something else elsewhere. Say the same there and here, or take another key.',
    '„$1“ bedeutet anderswo etwas anderes. Sagen Sie dort und hier dasselbe, oder nehmen Sie einen anderen Schlüssel.',
  ],
  // custom fields
  [
    '%q is no key: it takes small letters, digits and _, and begins with a letter.',
    '„$1“ ist kein Schlüssel: Er besteht aus Kleinbuchstaben, Ziffern und _ und beginnt mit einem Buchstaben.',
  ],
  [
    'No kind of record is named, so nothing has these fields.',
    'Es ist keine Art von Datensatz genannt, also hat nichts diese Felder.',
  ],
  ['%s has no field %q; it never asks for %s there.', '$1 hat kein Feld „$2“; danach wird dort nie nach $3 gefragt.'],
  ['%s of %s is never %q; that never asks for %s.', '$1 von $2 ist nie „$3“; so wird nie nach $4 gefragt.'],
  ['A choice needs choices.', 'Eine Auswahl braucht etwas zum Auswählen.'],
  ['Only a text or a number can be unique.', 'Nur ein Text oder eine Zahl kann einmalig sein.'],
  // calendars and service levels
  ['%q is not a date such as 2026-12-24.', '„$1“ ist kein Datum wie 2026-12-24.'],
  ['%q is not a month and a day such as 12-24.', '„$1“ ist kein Monat mit Tag wie 12-24.'],
  ['%q is not a time of opening such as 08:00-18:00.', '„$1“ ist keine Öffnungszeit wie 08:00-18:00.'],
  ['%q is not a date format such as DD-MM-YYYY hh:mm.', '„$1“ ist kein Datumsformat wie DD-MM-YYYY hh:mm.'],
  ['The calendar needs a time zone, such as Europe/Berlin.', 'Der Kalender braucht eine Zeitzone wie Europe/Berlin.'],
  ['The calendar says twice what is different on %s.', 'Der Kalender sagt zweimal, was am $1 anders ist.'],
  [
    'The calendar is never open. Give at least one weekday a window that no yearly closure covers.',
    'Der Kalender ist nie geöffnet. Geben Sie wenigstens einem Wochentag eine Öffnungszeit, die keine jährliche Schließung abdeckt.',
  ],
  [
    'A window must open before it closes, and last a day at most.',
    'Eine Öffnungszeit beginnt, bevor sie endet, und dauert höchstens einen Tag.',
  ],
  ['Two windows of one day overlap.', 'Zwei Öffnungszeiten eines Tages überschneiden sich.'],
  ['%q is not a target like \\"4 hours\\".', '„$1“ ist keine Frist wie „4 hours“.'],
  ['The target %q has no unit.', 'Der Frist „$1“ fehlt die Einheit.'],
  ['The target %q has an unknown unit.', 'Die Einheit der Frist „$1“ ist unbekannt.'],
  ['The priority %q is promised twice.', 'Für die Priorität „$1“ gibt es zwei Zusagen.'],
  [
    'Only one service level can be the default for %s; %q is it already.',
    'Nur ein Servicelevel kann für $1 der übliche sein; „$2“ ist es schon.',
  ],
  // workflows
  ['This state has no key.', 'Diesem Status fehlt der Schlüssel.'],
  ['The state %q is defined twice.', 'Den Status „$1“ gibt es zweimal.'],
  ['The state %q has no known phase.', 'Der Status „$1“ hat keine bekannte Phase.'],
  [
    'A second state is initial; records can start in one only.',
    'Ein zweiter Status steht am Anfang; beginnen lässt sich nur in einem.',
  ],
  ['No state is initial, so no record could start.', 'Kein Status steht am Anfang; so könnte nichts beginnen.'],
  [
    'Only a state of the phase %q closes by itself, and %q is none.',
    'Nur ein Status der Phase „$1“ schließt von selbst, und „$2“ ist keiner.',
  ],
  ['A state closes by itself after 1 to %d days.', 'Ein Status schließt nach 1 bis $1 Tagen von selbst.'],
  ['No step leads from %q to a closed state.', 'Von „$1“ führt kein Schritt zu einem geschlossenen Status.'],
  ['The step leads from %q to itself.', 'Der Schritt führt von „$1“ zu sich selbst.'],
  ['The step from %q to %q is defined twice.', 'Den Schritt von „$1“ zu „$2“ gibt es zweimal.'],
  [
    'No record can reach the state %q: no step leads there from the initial state.',
    'Den Status „$1“ erreicht nichts: Kein Schritt führt vom Anfang dorthin.',
  ],
  [
    'There is no way out of the state %q: no steps lead from it to a closed state.',
    'Aus dem Status „$1“ führt kein Weg: Keine Schritte enden in einem geschlossenen Status.',
  ],
  // priorities
  ['The scale of %s is empty.', 'Die Stufen von $1 fehlen.'],
  ['This level has no key.', 'Dieser Stufe fehlt der Schlüssel.'],
  ['The level %q is defined twice.', 'Die Stufe „$1“ gibt es zweimal.'],
  [
    'The matrix has %d rows; it needs one for each of the %d impacts.',
    'Die Matrix hat $1 Zeilen; sie braucht eine für jede der $2 Auswirkungen.',
  ],
  [
    'This row has %d priorities; it needs one for each of the %d urgencies.',
    'Diese Zeile hat $1 Prioritäten; sie braucht eine für jede der $2 Dringlichkeiten.',
  ],
  [
    'Raising the impact from %s to %s would lower the priority here.',
    'Eine höhere Auswirkung ($2 statt $1) würde hier die Priorität senken.',
  ],
  [
    'Raising the urgency from %s to %s would lower the priority here.',
    'Eine höhere Dringlichkeit ($2 statt $1) würde hier die Priorität senken.',
  ],
  // roles and runbooks
  ['This role has no key.', 'Dieser Rolle fehlt der Schlüssel.'],
  ['The role %q is defined twice.', 'Die Rolle „$1“ gibt es zweimal.'],
  [
    'A runbook begins with a head between two lines of three dashes, which gives its title.',
    'Ein Runbook beginnt mit einem Kopf zwischen zwei Zeilen aus drei Strichen; darin steht sein Titel.',
  ],
  ['A runbook cannot take less than no time.', 'Ein Runbook kann nicht weniger als keine Zeit dauern.'],
  ['The runbook has a head and nothing to do.', 'Das Runbook hat einen Kopf und nichts zu tun.'],
  // This comes last because it matches many messages.
  ['%s needs %s.', '$1 braucht $2.'],
];

/** Translations of the values that replace %s. */
const words: Record<string, string> = {
  'The file': 'Die Datei',
  calendar: 'Kalender',
  priority: 'Priorität',
  impact: 'Auswirkung',
  urgency: 'Dringlichkeit',
  role: 'Rolle',
  state: 'Status',
  field: 'Feld',
  choice: 'Auswahl',
  class: 'Klasse',
  relation: 'Beziehung',
  category: 'Kategorie',
  'kind of record': 'Art von Datensatz',
  'kind with a life cycle': 'Art mit einem Lebenszyklus',
  'entries of the form "name: value"': 'Einträge der Form „Name: Wert“',
  'a list': 'eine Liste',
  'a whole number': 'eine ganze Zahl',
  'true or false': 'true oder false',
  'a text': 'ein Text',
};

/** Translates a validation message into German, falling back to the original. */
export const germanFinding = translator(formats, (word) => words[word] ?? word.replace(/^one of /, 'eines von '));

/** The commit messages that the server generates in the configuration history. Messages written by users are not translated. */
const messages: readonly [RegExp, string][] = [
  [/^Begin with the starter configuration$/, 'Mit der Startkonfiguration beginnen'],
  [/^Merge with what was published meanwhile$/, 'Mit inzwischen Veröffentlichtem zusammenführen'],
  [/^Edit (\S+\.(?:ya?ml|md))$/, '$1 ändern'],
  [/^Take back ([0-9a-f]{7,})$/, '$1 zurücknehmen'],
  [/^Merge ([0-9a-f]{7,})$/, '$1 zusammenführen'],
];

export function germanMessage(message: string): string {
  const known = messages.find(([pattern]) => pattern.test(message));
  return known === undefined ? message : message.replace(known[0], known[1]);
}

/** The translated formats, exported for the test that they still exist in the Go source. */
export const translatedFindings = formats.map(([format]) => format);
