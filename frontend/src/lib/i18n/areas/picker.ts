import { area } from '../area';

/** Picker fields, including adding a person who is not in the list. */
export const picker = area(
  {
    open: (typed: string) => `Choose what “${typed}” means, or empty the field.`,
    addPerson: (name: string) => `Add “${name}” to People`,
    asWritten: (name: string) => `Keep “${name}” as written`,
    newPerson: 'New: is added to People with the ticket.',
    newPersonInvited: 'New: is added to People with the invite.',
    notInPeople: 'Not in People; kept as written.',
  },
  {
    open: (typed: string) => `Wählen Sie, was „${typed}“ meint, oder leeren Sie das Feld.`,
    addPerson: (name: string) => `„${name}“ zu den Personen hinzufügen`,
    asWritten: (name: string) => `„${name}“ so stehen lassen`,
    newPerson: 'Neu: wird mit dem Ticket zu den Personen hinzugefügt.',
    newPersonInvited: 'Neu: wird mit der Einladung zu den Personen hinzugefügt.',
    notInPeople: 'Nicht unter den Personen; bleibt wie geschrieben.',
  },
);
