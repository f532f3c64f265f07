import { area } from '../area';

export const meetings = area(
  {
    parts: {
      decide: 'To decide',
      review: 'To look back on',
      preapproved: 'Approved beforehand',
      discussed: 'Discussed',
    },
    agenda: 'Agenda',
    empty: 'Changes that wait for approval or for their review come here by themselves. Link any other one to add it.',
    attendance: 'Who is there',
    nobody: 'Nobody but the chair yet.',
    attend: 'I am there',
    attendHint:
      'The chair notes the answer of everybody who is there. Whoever disagrees answers first, on their own device.',
    leave: 'I leave',
    notYours:
      'They answer on their own device: a chair speaks only for those who are there, and never on a change of their own.',
    speakFor: (names: string) => `Your answer is also that of ${names}.`,
    waitsFor: (names: string) => `Waits for ${names}`,
    minute: 'For the minutes',
    minuteOf: (title: string) => `Minutes: ${title}`,
  },
  {
    parts: {
      decide: 'Zu entscheiden',
      review: 'Zur Rückschau',
      preapproved: 'Vorab genehmigt',
      discussed: 'Besprochen',
    },
    agenda: 'Tagesordnung',
    empty:
      'Änderungen, die auf Genehmigung oder Rückschau warten, kommen von selbst hierher. Weitere kommen durch Verknüpfen dazu.',
    attendance: 'Wer da ist',
    nobody: 'Noch niemand außer der Leitung.',
    attend: 'Ich bin da',
    attendHint:
      'Die Leitung hält die Antwort aller Anwesenden fest. Wer anderer Meinung ist, antwortet vorher am eigenen Gerät.',
    leave: 'Ich gehe',
    notYours:
      'Die Gefragten antworten am eigenen Gerät: Die Leitung spricht nur für Anwesende und nie über eine eigene Änderung.',
    speakFor: (names: string) => `Ihre Antwort gilt auch für ${names}.`,
    waitsFor: (names: string) => `Wartet auf ${names}`,
    minute: 'Fürs Protokoll',
    minuteOf: (title: string) => `Protokoll: ${title}`,
  },
);
