/** The server's built-in terms for reports. */
export const figureWords: Readonly<Record<string, string>> = {
  Created: 'Eröffnet',
  Reopened: 'Wieder geöffnet',
  Backlog: 'Rückstand',
  Reassigned: 'Weitergereicht',
  'Time to first response': 'Zeit bis zur ersten Antwort',
  'First response in open hours': 'Erste Antwort in Servicezeit',
  'Time to resolution': 'Zeit bis zur Lösung',
  'Resolution in open hours': 'Lösung in Servicezeit',
  'Resolved at first contact': 'Beim ersten Kontakt gelöst',
  'Service levels kept': 'Service-Level eingehalten',
  'Runs out today': 'Läuft heute ab',
  Availability: 'Verfügbarkeit',
  'Speed of services': 'Antwortzeit der Dienste',
  'Successful changes': 'Erfolgreiche Changes',
  Cost: 'Kosten',
  Charges: 'Verrechnung',
  'Satisfaction (CSAT)': 'Zufriedenheit (CSAT)',
  'Recommendation (NPS)': 'Weiterempfehlung (NPS)',
  Today: 'Heute',
  'Last 7 days': 'Letzte 7 Tage',
  'Last 30 days': 'Letzte 30 Tage',
  'Last 90 days': 'Letzte 90 Tage',
  'Last week': 'Vorige Woche',
  'Last month': 'Voriger Monat',
  'This month': 'Dieser Monat',
  'Last 12 months': 'Letzte 12 Monate',
  'All time': 'Gesamte Zeit',
  'My day': 'Mein Tag',
  'Team lead': 'Teamleitung',
  Management: 'Leitung',
  Continuity: 'Kontinuität',
  Planned: 'Geplant',
  Held: 'Abgehalten',
  'It was held': 'Hat stattgefunden',
  Demand: 'Bedarf',
  'Keep as demand': 'Als Bedarf vormerken',
  'Plan it': 'Einplanen',
  Mean: 'Mittelwert',
  '90 % within': '90 % binnen',
  'Every Monday': 'Jeden Montag',
  'On the first of each month': 'An jedem Monatsersten',
  'In equal parts': 'Zu gleichen Teilen',
  'By their tickets': 'Nach ihren Tickets',
  'By their people': 'Nach ihren Personen',
  'To be reviewed': 'Zu überprüfen',
};

export const figureSentences: Readonly<Record<string, string>> = {
  'Give either a period, or from and to, but not both.':
    'Geben Sie entweder einen Zeitraum an oder Von und Bis, nicht beides.',
  'The service report has its own grouping. Leave out the grouping, or ask for a single metric.':
    'Der Servicebericht hat eine eigene Gruppierung. Lassen Sie die Gruppierung weg, oder wählen Sie eine einzelne Kennzahl.',
  'Only times have a median, mean or p90. Leave out the statistic.':
    'Nur Zeiten haben Median, Mittelwert oder p90. Lassen Sie die Statistik weg.',
  'This metric always covers the rest of today. Leave out the period.':
    'Diese Kennzahl gilt immer für den Rest des heutigen Tages. Lassen Sie den Zeitraum weg.',
  'A dashboard has at most 24 tiles.': 'Ein Dashboard hat höchstens 24 Kacheln.',
  'The result is a value of the figure, such as 95 %, 4 h or 20. Measure it, or write it so.':
    'Das Ergebnis ist ein Wert der Kennzahl, etwa 95 %, 4 h oder 20. Messen Sie es, oder schreiben Sie es so.',
  'The period ends before it begins. Its end is not included: for one day, name the next.':
    'Der Zeitraum endet vor seinem Beginn. Korrigieren Sie einen der beiden Tage.',
  'Customers share their services. Filter by one customer, and group by service.':
    'Kunden teilen sich Services. Filtern Sie nach einem Kunden und gruppieren Sie nach Service.',
  'There is nothing to measure in this period. Choose a longer one.':
    'In diesem Zeitraum gibt es nichts zu messen. Wählen Sie einen längeren.',
};
