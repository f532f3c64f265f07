import { germanCount, area, count } from '../area';

interface Reason {
  minutes: number;
  asset: string;
  touches: string;
  label: string;
}

type Kind = 'asset' | 'related' | 'person' | 'window' | 'blackout';

const english = (minutes: number) =>
  minutes >= 120 ? count(Math.round(minutes / 60), 'hour', 'hours') : count(minutes, 'minute', 'minutes');
const deutsch = (minutes: number) =>
  minutes >= 120
    ? germanCount(Math.round(minutes / 60), 'Stunde', 'Stunden')
    : germanCount(minutes, 'Minute', 'Minuten');

export const changes = area(
  {
    clashes: 'Gets in the way',
    clashing: 'Your changes that get in the way',
    clashingHint: 'Something else is planned at the same time, perhaps at another site.',
    reason: (kind: Kind, { minutes, asset, touches, label }: Reason) =>
      ({
        asset: `changes ${asset} at the same time, for ${english(minutes)}.`,
        related: `changes ${touches} at the same time, which ${asset} hangs together with, for ${english(minutes)}.`,
        person: `the same person carries it out at that time, for ${english(minutes)}.`,
        window: `${english(minutes)} of it are outside of “${label}”, the time for maintenance.`,
        blackout: `It overlaps the blackout “${label}” by ${english(minutes)}.`,
      })[kind],
    blocks: 'It cannot be planned there.',
    inTheWay: (n: number) => count(n, 'clash', 'clashes'),
    free: (at: string) => `Free again from ${at} on.`,
    moveThere: 'Move there',
    risk: 'Risk',
    riskOpen: 'not known yet',
    bands: (risk: string) => ({ low: 'Low', moderate: 'Moderate', high: 'High', very_high: 'Very high' })[risk] ?? risk,
    score: (score: number, sum: number, most: number) =>
      `${String(score)} of 100 (${String(sum)} of ${String(most)} points)`,
    questionsOpen: (n: number) => count(n, 'question is open', 'questions are open'),
    choose: 'Choose an answer',
    schedule: 'Schedule of changes',
    toSchedule: 'Schedule',
    scheduleHint:
      'Drag a change to move it, or use Shift with the arrow keys. It says at once what it would get in the way of.',
    find: 'Find a row or change',
    moved: (title: string) => `“${title}” was moved.`,
    fits: 'Nothing is in the way there.',
    span: 'How much is shown',
    spans: { day: 'Day', week: 'Week', month: 'Month', quarter: 'Quarter' },
    legend: {
      window: 'Maintenance',
      blackout: 'Blackout',
      clash: 'Clash',
      holiday: 'Holiday',
      outage: 'With an outage',
    },
    toCalendar: 'To my calendar…',
    saveCalendar: 'Save as .ics',
    calendarHint:
      'The file has the changes of the last 90 days and of the next year, with the times for maintenance and the blackouts.',
    subscribeHint:
      'A calendar keeps itself up to date by the address that a node prints when it is started like this. Calendars look there every few hours at best.',
    newPeriod: 'Add a window or blackout',
    success: (good: number, done: number) => `${String(good)} of ${String(done)} successful in 90 days`,
    successHint: 'Closed as successful, and cause of no incident',
    past: (good: number, done: number, by: string) =>
      `${String(good)} of the last ${String(done)} changes ${by === 'team' ? 'of this team' : 'by this procedure'} went well.`,
    suspects: 'Caused by this change?',
    suspectsHint: 'reported on what it touched, up to three days afterwards',
    moreSuspects: (n: number) => `and ${n.toLocaleString('en')} more`,
    causedIt: 'Caused by it',
    caused: (n: number) => `It caused ${count(n, 'incident', 'incidents')}, so it does not count as a success.`,
    recent: 'Changed shortly before',
    reviewBy: (day: string) => `Review by ${day}`,
    reviews: 'Your emergency changes to review',
    notice: {
      before: 'Tell those affected that it is planned',
      during: 'Tell those affected that it has begun',
      after: 'Tell those affected how it ended',
    },
    told: 'Those affected were told. Tell them again',
    noticeText: 'Notice',
    noticeGoes: (n: number, names: string) => `${count(n, 'person finds', 'people find')} it under My work: ${names}`,
    noticeNobody: 'Nobody else uses, owns or watches what it touches. The notice is kept on the change.',
    sendNotice: 'Send the notice',
    copyText: 'Copy the text',
    copyAddresses: 'Copy their e-mail addresses',
    copied: 'Copied',
    rowsBy: 'A row for each',
    groupings: { services: 'By service', assets: 'By asset', team: 'By team', implementer: 'By implementer' },
    withoutAny: 'None',
    nothingScheduled: 'No change is planned in this time',
    nothingHint: 'A change stands here as soon as it has a start and an end.',
    failed: (titles: string[]) => `Failed: ${titles.join('; ')}. This is the way back:`,
    noWayBack: 'No back-out plan is written down. Decide with the owner whether to go on.',
    backedOut: 'We are back: go to the review',
  },
  {
    clashes: 'Kommt in die Quere',
    clashing: 'Ihre Änderungen, die in die Quere kommen',
    clashingHint: 'Zur selben Zeit ist etwas anderes geplant, vielleicht an einem anderen Standort.',
    reason: (kind: Kind, { minutes, asset, touches, label }: Reason) =>
      ({
        asset: `ändert zur selben Zeit ${asset}, ${deutsch(minutes)} lang.`,
        related: `ändert zur selben Zeit ${touches}, womit ${asset} zusammenhängt, ${deutsch(minutes)} lang.`,
        person: `wird zur selben Zeit von derselben Person ausgeführt, ${deutsch(minutes)} lang.`,
        window: `${deutsch(minutes)} davon liegen außerhalb von „${label}“, der Zeit für Wartungen.`,
        blackout: `Sie liegt ${deutsch(minutes)} lang in der Sperrzeit „${label}“.`,
      })[kind],
    blocks: 'Dort lässt sie sich nicht planen.',
    inTheWay: (n: number) => germanCount(n, 'Überschneidung', 'Überschneidungen'),
    free: (at: string) => `Wieder frei ab ${at}.`,
    moveThere: 'Dorthin verschieben',
    risk: 'Risiko',
    riskOpen: 'noch nicht bekannt',
    bands: (risk: string) =>
      ({ low: 'Niedrig', moderate: 'Mittel', high: 'Hoch', very_high: 'Sehr hoch' })[risk] ?? risk,
    score: (score: number, sum: number, most: number) =>
      `${String(score)} von 100 (${String(sum)} von ${String(most)} Punkten)`,
    questionsOpen: (n: number) => germanCount(n, 'Frage ist offen', 'Fragen sind offen'),
    choose: 'Antwort wählen',
    schedule: 'Zeitplan der Änderungen',
    toSchedule: 'Zeitplan',
    scheduleHint:
      'Ziehen verschiebt eine Änderung, ebenso Umschalt mit den Pfeiltasten. Sie sagt sofort, wem sie dort in die Quere käme.',
    find: 'Zeile oder Änderung finden',
    moved: (title: string) => `„${title}“ wurde verschoben.`,
    fits: 'Dort ist nichts im Weg.',
    span: 'Wie viel gezeigt wird',
    spans: { day: 'Tag', week: 'Woche', month: 'Monat', quarter: 'Quartal' },
    legend: {
      window: 'Wartung',
      blackout: 'Sperrzeit',
      clash: 'Überschneidung',
      holiday: 'Feiertag',
      outage: 'Mit Ausfall',
    },
    toCalendar: 'In meinen Kalender…',
    saveCalendar: 'Als .ics speichern',
    calendarHint:
      'Die Datei enthält die Änderungen der letzten 90 Tage und des nächsten Jahres, dazu Wartungsfenster und Sperrzeiten.',
    subscribeHint:
      'Ein Kalender hält sich über die Adresse aktuell, die ein Knoten nennt, wenn er so gestartet wird. Kalender sehen dort bestenfalls alle paar Stunden nach.',
    newPeriod: 'Wartungsfenster oder Sperrzeit anlegen',
    success: (good: number, done: number) => `${String(good)} von ${String(done)} in 90 Tagen gelungen`,
    successHint: 'Als gelungen abgeschlossen und Ursache keiner Störung',
    past: (good: number, done: number, by: string) =>
      `Von den letzten ${String(done)} Änderungen ${by === 'team' ? 'dieses Teams' : 'nach diesem Verfahren'} gelungen: ${String(good)}.`,
    suspects: 'Durch diese Änderung verursacht?',
    suspectsHint: 'bis drei Tage danach an dem gemeldet, was sie betraf',
    moreSuspects: (n: number) => `und ${n.toLocaleString('de')} weitere`,
    causedIt: 'Dadurch verursacht',
    caused: (n: number) =>
      `Sie hat ${germanCount(n, 'Störung', 'Störungen')} verursacht und zählt deshalb nicht als gelungen.`,
    recent: 'Kurz zuvor geändert',
    reviewBy: (day: string) => `Rückschau bis ${day}`,
    reviews: 'Ihre Notfalländerungen zur Rückschau',
    notice: {
      before: 'Betroffenen ankündigen',
      during: 'Betroffenen den Beginn mitteilen',
      after: 'Betroffenen den Ausgang mitteilen',
    },
    told: 'Die Betroffenen wissen Bescheid. Erneut mitteilen',
    noticeText: 'Mitteilung',
    noticeGoes: (n: number, names: string) =>
      `${germanCount(n, 'Person findet', 'Personen finden')} sie unter „Meine Arbeit“: ${names}`,
    noticeNobody:
      'Niemand sonst nutzt, verantwortet oder beobachtet, was sie betrifft. Die Mitteilung bleibt an der Änderung.',
    sendNotice: 'Mitteilung senden',
    copyText: 'Text kopieren',
    copyAddresses: 'E-Mail-Adressen kopieren',
    copied: 'Kopiert',
    rowsBy: 'Eine Zeile je',
    groupings: { services: 'Nach Service', assets: 'Nach Asset', team: 'Nach Team', implementer: 'Nach Ausführenden' },
    withoutAny: 'Ohne',
    nothingScheduled: 'In dieser Zeit ist keine Änderung geplant',
    nothingHint: 'Eine Änderung steht hier, sobald sie Beginn und Ende hat.',
    failed: (titles: string[]) => `Fehlgeschlagen: ${titles.join('; ')}. So geht es zurück:`,
    noWayBack:
      'Es steht kein Plan für den Rückweg da. Entscheiden Sie mit der verantwortlichen Person, ob es weitergeht.',
    backedOut: 'Wir sind zurück: zum Rückblick',
  },
);
