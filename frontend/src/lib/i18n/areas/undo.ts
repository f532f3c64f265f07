import { germanCount, area, count } from '../area';

/** The messages of undo and redo. */
export const undo = area(
  {
    again: (field: string, value: string) => (value === '' ? field : `${field}: ${value}`),
    undone: (what: string, where: string) => `Undone on ${where}. ${what}`,
    redone: (what: string, where: string) => `Done again on ${where}. ${what}`,
    redo: 'Redo',
    many: (n: number, again: boolean) => `${again ? 'Done again' : 'Undone'} on ${count(n, 'record', 'records')}`,
    changedSince: (field: string, where: string, who: string) =>
      `Not undone: ${who} has changed “${field}” on ${where} since.`,
    manyKept: (n: number) => `${count(n, 'record was', 'records were')} changed by somebody since and left alone`,
    lasting: (action: string, where: string) =>
      `“${action}” on ${where} cannot be undone. Ctrl Z once more undoes what was before it.`,
  },
  {
    again: (field: string, value: string) => (value === '' ? field : `${field}: ${value}`),
    undone: (what: string, where: string) => `Rückgängig gemacht bei ${where}. ${what}`,
    redone: (what: string, where: string) => `Wiederholt bei ${where}. ${what}`,
    redo: 'Wiederholen',
    many: (n: number, again: boolean) =>
      `Bei ${germanCount(n, 'Eintrag', 'Einträgen')} ${again ? 'wiederholt' : 'rückgängig gemacht'}`,
    changedSince: (field: string, where: string, who: string) =>
      `Nicht rückgängig gemacht: ${who} hat „${field}“ bei ${where} seither geändert.`,
    manyKept: (n: number) =>
      `${germanCount(n, 'Eintrag wurde', 'Einträge wurden')} seither von jemandem geändert und nicht angetastet`,
    lasting: (action: string, where: string) =>
      `„${action}“ bei ${where} lässt sich nicht rückgängig machen. Noch einmal Strg Z macht rückgängig, was davor war.`,
  },
);
