import { area } from '../area';

export const cutOff = area(
  {
    standing: 'How it stands here',
    inTouch: 'This device is not cut off. When it is, this page says how to go on.',
    from: 'Not reachable',
    here: 'Reachable here',
    lastHeard: (time: string) => `last at ${time}`,
    waits: 'Changes that wait',
    undecided: 'What has to wait',
    undecidedAre:
      'Final numbers, ordinary approvals, publishing configuration, and new devices. Everything else goes on, emergency changes too.',
    lost: 'If the first computer or the nodes are gone for good',
    recover: 'Go on from this device',
    plans: 'Plans that apply here',
    whatNow: 'What to do',
    numbers: 'Numbers on paper',
    numbersHint:
      'For reports that people take without a laptop. Each print has numbers of its own, so print some beforehand.',
    you: 'Of all who reach each other here, you give them out.',
    keeper: (name: string) => `Of all who reach each other here, ${name} gives them out.`,
    print: 'Labels as PDF',
    enter: 'Enter a slip',
  },
  {
    standing: 'Wie es hier steht',
    inTouch: 'Dieses Gerät ist nicht abgeschnitten. Wenn es das ist, steht hier, wie es weitergeht.',
    from: 'Nicht erreichbar',
    here: 'Hier erreichbar',
    lastHeard: (time: string) => `zuletzt ${time}`,
    waits: 'Wartende Änderungen',
    undecided: 'Was warten muss',
    undecidedAre:
      'Endgültige Nummern, gewöhnliche Genehmigungen, das Veröffentlichen der Konfiguration und neue Geräte. Alles andere geht weiter, auch Notfalländerungen.',
    lost: 'Wenn der erste Rechner oder die Knoten für immer weg sind',
    recover: 'Von diesem Gerät aus weitermachen',
    plans: 'Pläne, die hier gelten',
    whatNow: 'Was tun',
    numbers: 'Nummern auf Papier',
    numbersHint:
      'Für Meldungen, die jemand ohne Laptop aufnimmt. Jeder Druck hat eigene Nummern, drucken Sie also auf Vorrat.',
    you: 'Von allen, die sich hier erreichen, geben Sie sie aus.',
    keeper: (name: string) => `Von allen, die sich hier erreichen, gibt ${name} sie aus.`,
    print: 'Etiketten als PDF',
    enter: 'Zettel erfassen',
  },
);
