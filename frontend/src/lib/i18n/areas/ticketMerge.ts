import { germanCount, area, count } from '../area';

/** Merging duplicate tickets. */
export const merging = area(
  {
    open: 'Merge into another ticket',
    many: 'Merge',
    title: (n: number, number: string) =>
      n === 1 ? `Merge ${number} into another ticket` : `Merge ${String(n)} tickets`,
    into: 'Ticket that goes on',
    find: 'Number or words of its title',
    fits: (n: number, into: string) =>
      `${count(n, 'ticket is', 'tickets are')} closed and ${n === 1 ? 'goes' : 'go'} on in ${into}.`,
    refused: (n: number) => `${count(n, 'ticket stays', 'tickets stay')} as ${n === 1 ? 'it is' : 'they are'}`,
    effect:
      'That ticket shows the combined conversation. Every requester gets its later replies and its resolution in a separate mail. You can undo the merge at any time.',
    act: 'Merge',
    done: (n: number, into: string) => `${count(n, 'ticket', 'tickets')} merged into ${into}`,
    phase: 'Merged',
    merged: 'Merged into',
    mergedHint: 'It goes on there. What is written here is shown there too.',
    undo: 'Undo merge',
    undone: (number: string) => `${number} stands for itself again`,
    here: 'The same matter',
    waits: (names: string) => `Also waiting for the outcome: ${names}`,
    on: (number: string) => `on ${number}`,
  },
  {
    open: 'Mit anderem Ticket zusammenführen',
    many: 'Zusammenführen',
    title: (n: number, number: string) =>
      n === 1 ? `${number} mit einem anderen Ticket zusammenführen` : `${String(n)} Tickets zusammenführen`,
    into: 'Ticket, in dem es weitergeht',
    find: 'Nummer oder Wörter aus dem Titel',
    fits: (n: number, into: string) =>
      `${germanCount(n, 'Ticket wird', 'Tickets werden')} geschlossen und ${n === 1 ? 'geht' : 'gehen'} in ${into} weiter.`,
    refused: (n: number) => `${germanCount(n, 'Ticket bleibt, wie es ist', 'Tickets bleiben, wie sie sind')}`,
    effect:
      'Dieses Ticket zeigt den gemeinsamen Verlauf. Jede anfragende Person erhält die weiteren Antworten und die Lösung in einer eigenen Mail. Sie können das jederzeit rückgängig machen.',
    act: 'Zusammenführen',
    done: (n: number, into: string) => `${germanCount(n, 'Ticket', 'Tickets')} mit ${into} zusammengeführt`,
    phase: 'Zusammengeführt',
    merged: 'Zusammengeführt mit',
    mergedHint: 'Dort geht es weiter. Was Sie hier schreiben, steht auch dort.',
    undo: 'Wieder trennen',
    undone: (number: string) => `${number} steht wieder für sich`,
    here: 'Dieselbe Sache',
    waits: (names: string) => `Auf das Ergebnis ${names.includes(',') ? 'warten' : 'wartet'} auch: ${names}`,
    on: (number: string) => `in ${number}`,
  },
);
