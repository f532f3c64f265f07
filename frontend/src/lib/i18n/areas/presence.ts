import { area } from '../area';

/** Who else is viewing or typing on a record. */
export const presence = area(
  {
    label: 'Who else is here',
    writes: (names: string, n: number) => `${names} ${n === 1 ? 'is' : 'are'} writing…`,
    here: (names: string, n: number) => `${names} ${n === 1 ? 'has' : 'have'} this open too`,
  },
  {
    label: 'Wer noch hier ist',
    writes: (names: string, n: number) => `${names} ${n === 1 ? 'schreibt' : 'schreiben'} gerade…`,
    here: (names: string, n: number) => `${names} ${n === 1 ? 'hat' : 'haben'} das auch offen`,
  },
);
