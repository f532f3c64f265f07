import { area } from '../area';

export const assets = area(
  {
    ofCaller: 'Devices of the caller',
    isAbout: (name: string) => `The ticket is about ${name}`,
    addSupplier: (name: string) => `Add “${name}” as a supplier`,
    tickets: 'Tickets and problems',
    noTickets: 'Nothing was reported yet. Link a ticket with it, and it stands here.',
  },
  {
    ofCaller: 'Geräte der meldenden Person',
    isAbout: (name: string) => `Im Ticket geht es um ${name}`,
    addSupplier: (name: string) => `„${name}“ als Lieferanten anlegen`,
    tickets: 'Tickets und Probleme',
    noTickets: 'Noch nichts gemeldet. Verknüpfen Sie ein Ticket damit, dann steht es hier.',
  },
);
