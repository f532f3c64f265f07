import { germanCount, area, count } from '../area';

export const catalogue = area(
  {
    noOwner: 'No owner',
    addDescription: 'Describe what people get',
    addFeatures: 'List what is included',
    properties: 'About this service',
    gateReady: 'Ready to go live',
    gateMissing: (n: number) => `${count(n, 'thing is', 'things are')} missing before it can go live`,
    goLive: 'Go live',
    retire: 'Retire',
    openTickets: 'Open tickets',
    noOpenTickets: 'Nothing is open about this service',
    create: 'Create service',
    nameMissing: 'Give the service a name.',
    createdHint: 'It begins in the pipeline; the gate says what it still needs to go live.',
  },
  {
    noOwner: 'Unbesetzt',
    addDescription: 'Beschreiben, was man bekommt',
    addFeatures: 'Auflisten, was enthalten ist',
    properties: 'Über diesen Service',
    gateReady: 'Bereit für den Betrieb',
    gateMissing: (n: number) => `${germanCount(n, 'Angabe fehlt', 'Angaben fehlen')} noch für den Betrieb`,
    goLive: 'In Betrieb nehmen',
    retire: 'Außer Betrieb nehmen',
    openTickets: 'Offene Tickets',
    noOpenTickets: 'Zu diesem Service ist nichts offen',
    create: 'Service anlegen',
    nameMissing: 'Geben Sie dem Service einen Namen.',
    createdHint: 'Er beginnt in der Planung; dort steht, was für den Betrieb noch fehlt.',
  },
);

export const knowledge = area(
  {
    helpful: 'Helpful',
    notHelpful: 'Not helpful',
    wasHelpful: 'Did this help?',
    create: 'Create article',
    titleMissing: 'Give the article a title.',
    properties: 'About this article',
    addBody: 'Write the article',
    thanks: 'Thank you',
  },
  {
    helpful: 'Hilfreich',
    notHelpful: 'Nicht hilfreich',
    wasHelpful: 'War das hilfreich?',
    create: 'Artikel anlegen',
    titleMissing: 'Geben Sie dem Artikel einen Titel.',
    properties: 'Über diesen Artikel',
    addBody: 'Artikel schreiben',
    thanks: 'Danke',
  },
);
