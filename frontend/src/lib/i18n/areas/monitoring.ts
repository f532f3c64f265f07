import { germanCount, area, count } from '../area';

export const monitoring = area(
  {
    title: 'Monitoring',
    alerts: 'Alerts',
    tally: (firing: number, cleared: number) =>
      `${firing.toLocaleString('en')} firing, ${cleared.toLocaleString('en')} cleared`,
    unlisted: (n: number) => `${String(n)} more not listed`,
    times: (n: number) => `reported ${count(n, 'time', 'times')}`,
    all: 'All its alerts',
    connect: 'How the tool reaches Holdfast',
    connectHint:
      'Alertmanager, Grafana, Uptime Kuma, Zabbix or a script posts to a node that runs with --gateway HOST:PORT, at this path:',
    path: 'Path',
    makeToken: 'Make a token',
    newToken: 'Make a new token',
    voids: 'The tool is refused until it has the new one.',
    shownOnce: 'It is shown this once. Give it as a bearer token, or as the password with any name.',
    newCheck: 'New check',
    noChecks: 'No checks yet',
    noChecksHint:
      'The nodes look at a web page, a port, a name or a computer every minute, and raise an alert when it fails twice.',
    notYet: 'No node has looked yet.',
    found: 'What the nodes found',
    foundHint: 'They tell news at once, and otherwise once an hour.',
    outcomes: {
      passed: 'Answers',
      failed: 'Fails',
      unknown: 'Cannot be checked',
      stale: 'No news for hours',
    },
    certificate: (day: string) => `certificate until ${day}`,
    day: (failed: number, slowest: number) =>
      `Last 24 hours: failures in ${String(failed)} of them, slowest answer ${String(slowest)} ms`,
  },
  {
    title: 'Überwachung',
    alerts: 'Alarme',
    tally: (firing: number, cleared: number) =>
      `${firing.toLocaleString('de')} aktiv, ${cleared.toLocaleString('de')} vorbei`,
    unlisted: (n: number) => `${String(n)} weitere nicht genannt`,
    times: (n: number) => `${germanCount(n, 'Mal', 'Mal')} gemeldet`,
    all: 'Alle ihre Alarme',
    connect: 'Wie das Werkzeug Holdfast erreicht',
    connectHint:
      'Alertmanager, Grafana, Uptime Kuma, Zabbix oder ein Skript sendet an einen Knoten, der mit --gateway HOST:PORT läuft, unter diesem Pfad:',
    path: 'Pfad',
    makeToken: 'Token erzeugen',
    newToken: 'Neues Token erzeugen',
    voids: 'Das Werkzeug wird abgewiesen, bis es das neue hat.',
    shownOnce:
      'Es wird nur dieses eine Mal gezeigt. Geben Sie es als Bearer-Token an, oder als Passwort zu einem beliebigen Namen.',
    newCheck: 'Neue Prüfung',
    noChecks: 'Noch keine Prüfungen',
    noChecksHint:
      'Die Knoten prüfen jede Minute eine Webseite, einen Port, einen Namen oder einen Rechner und geben nach zwei Fehlschlägen Alarm.',
    notYet: 'Noch hat kein Knoten geprüft.',
    found: 'Was die Knoten fanden',
    foundHint: 'Neues melden sie sofort, sonst einmal in der Stunde.',
    outcomes: {
      passed: 'Antwortet',
      failed: 'Schlägt fehl',
      unknown: 'Nicht prüfbar',
      stale: 'Seit Stunden keine Nachricht',
    },
    certificate: (day: string) => `Zertifikat bis ${day}`,
    day: (failed: number, slowest: number) =>
      `Letzte 24 Stunden: Fehlschläge in ${String(failed)} davon, langsamste Antwort ${String(slowest)} ms`,
  },
);
