import { area } from '../area';

export const papers = area(
  {
    title: 'Print or save as PDF',
    save: 'Save as PDF',
    withNotes: 'Save as PDF with internal notes',
  },
  {
    title: 'Drucken oder als PDF speichern',
    save: 'Als PDF speichern',
    withNotes: 'Als PDF mit internen Notizen speichern',
  },
);
