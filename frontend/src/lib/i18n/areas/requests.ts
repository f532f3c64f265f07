import { area } from '../area';

export const requests = area(
  {
    title: 'Approval',
    waits: 'Waits for your approval',
    agreed: (yes: number, needed: number, of: number) =>
      needed === of
        ? `${String(yes)} of ${String(of)} agreed`
        : `${String(yes)} of ${String(needed)} agreed, ${String(of)} asked`,
    advice: 'advice',
    until: 'to be decided',
    untilHint: 'After that, whoever may approve by their role may decide alone.',
    outcome: { waiting: 'Waiting', approved: 'Approved', refused: 'Refused' },
    vote: { yes: 'agrees', no: 'refuses' },
    open: 'has not answered yet',
    inPlace: (name: string) => `by ${name}`,
    escalated: 'The time of those who are asked is over: your answer decides alone.',
    youFor: (name: string) => `You decide in the place of ${name}.`,
    late: (n: number) => `${String(n)} came too late and ${n === 1 ? 'does' : 'do'} not count`,
    approve: 'Approve',
    write: 'Write down what you need',
    refuse: 'Refuse',
    reason: 'Why you refuse',
    reasonMissing: 'Say why, so that whoever asked knows what to do about it.',
    approved: 'Your approval is noted',
    refused: 'Your refusal is noted',
    ask: 'Request this',
    caller: 'Who needs it',
    cost: 'Cost',
    free: 'Nothing is charged',
    send: 'Send the request',
    decides: (who: string) => `Has to be approved by: ${who}`,
    sent: (title: string) => `“${title}” is on its way`,
    unshared:
      'This request is not shared yet. Once it is, whoever has to approve it is asked, and then its tasks begin.',
    bounds: (min: number, max?: number) =>
      max === undefined ? `Write at least ${String(min)}.` : `Write a number from ${String(min)} to ${String(max)}.`,
    gone: 'This service does not offer that any more',
    goneHint: 'Look at what it offers now.',
    wrong: {
      missing: 'This needs an answer.',
      no_choice: 'Choose one of these.',
      no_number: 'Write a whole number.',
      no_date: 'Choose a day.',
      too_long: 'This is too long. Attach it as a file afterwards.',
    },
  },
  {
    title: 'Genehmigung',
    waits: 'Wartet auf Ihre Genehmigung',
    agreed: (yes: number, needed: number, of: number) =>
      needed === of
        ? `${String(yes)} von ${String(of)} zugestimmt`
        : `${String(yes)} von ${String(needed)} zugestimmt, ${String(of)} gefragt`,
    advice: 'beratend',
    until: 'zu entscheiden',
    untilHint: 'Danach darf allein entscheiden, wer es nach seiner Rolle darf.',
    outcome: { waiting: 'Wartet', approved: 'Genehmigt', refused: 'Abgelehnt' },
    vote: { yes: 'stimmt zu', no: 'lehnt ab' },
    open: 'hat noch nicht geantwortet',
    inPlace: (name: string) => `durch ${name}`,
    escalated: 'Die Zeit der Gefragten ist um: Ihre Antwort entscheidet allein.',
    youFor: (name: string) => `Sie entscheiden in Vertretung von ${name}.`,
    late: (n: number) => `${String(n)} zu spät, ${n === 1 ? 'zählt' : 'zählen'} nicht`,
    write: 'Aufschreiben, was Sie brauchen',
    approve: 'Genehmigen',
    refuse: 'Ablehnen',
    reason: 'Warum Sie ablehnen',
    reasonMissing: 'Sagen Sie warum, damit klar ist, was jetzt zu tun ist.',
    approved: 'Ihre Zustimmung ist notiert',
    refused: 'Ihre Ablehnung ist notiert',
    ask: 'Anfordern',
    caller: 'Wer es braucht',
    cost: 'Kosten',
    free: 'Es wird nichts berechnet',
    send: 'Anfrage senden',
    decides: (who: string) => `Zustimmen muss: ${who}`,
    sent: (title: string) => `„${title}“ ist unterwegs`,
    unshared:
      'Diese Anfrage ist noch nicht geteilt. Sobald sie es ist, wird gefragt, wer zustimmen muss; danach beginnen ihre Aufgaben.',
    bounds: (min: number, max?: number) =>
      max === undefined
        ? `Schreiben Sie mindestens ${String(min)}.`
        : `Schreiben Sie eine Zahl von ${String(min)} bis ${String(max)}.`,
    gone: 'Das bietet dieser Service nicht mehr an',
    goneHint: 'Sehen Sie nach, was er jetzt anbietet.',
    wrong: {
      missing: 'Hier fehlt eine Antwort.',
      no_choice: 'Wählen Sie eine davon.',
      no_number: 'Schreiben Sie eine ganze Zahl.',
      no_date: 'Wählen Sie einen Tag.',
      too_long: 'Das ist zu lang. Hängen Sie es danach als Datei an.',
    },
  },
);
