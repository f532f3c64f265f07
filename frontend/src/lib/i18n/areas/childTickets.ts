import { germanCount, area, count } from '../area';

/** Child tickets, such as the reports of a major incident. */
export const parts = area(
  {
    title: 'Parts of this ticket',
    progress: (open: number, all: number) => `${String(open)} of ${String(all)} open`,
    answer: 'Answer all open parts',
    answerTitle: (n: number) => `Answer ${count(n, 'open part', 'open parts')}`,
    text: 'What the callers are told',
    resolve: 'Resolve them',
    itself: 'This ticket too',
    fits: (n: number, resolved: boolean) =>
      `${count(n, 'caller hears', 'callers hear')} this${resolved ? `, and ${n === 1 ? 'the ticket is' : 'the tickets are'} resolved` : ''}.`,
    refused: (n: number) => `${count(n, 'ticket stays', 'tickets stay')} as ${n === 1 ? 'it is' : 'they are'}`,
    send: 'Send to all',
    done: (n: number) => `${count(n, 'ticket', 'tickets')} answered`,
    takenBack: 'Taken back by its author',
  },
  {
    title: 'Teile dieses Tickets',
    progress: (open: number, all: number) => `${String(open)} von ${String(all)} offen`,
    answer: 'Allen offenen Teilen antworten',
    answerTitle: (n: number) => `${germanCount(n, 'offenem Teil', 'offenen Teilen')} antworten`,
    text: 'Was die Meldenden erfahren',
    resolve: 'Als gelöst abschließen',
    itself: 'Dieses Ticket auch',
    fits: (n: number, resolved: boolean) =>
      `${germanCount(n, 'Meldende Person erfährt', 'Meldende Personen erfahren')} das${resolved ? `, und ${n === 1 ? 'das Ticket ist' : 'die Tickets sind'} gelöst` : ''}.`,
    refused: (n: number) => `${germanCount(n, 'Ticket bleibt, wie es ist', 'Tickets bleiben, wie sie sind')}`,
    send: 'An alle senden',
    done: (n: number) => `${germanCount(n, 'Ticket', 'Tickets')} beantwortet`,
    takenBack: 'Zurückgenommen',
  },
);
