import { expect, it } from 'vitest';
import { savedText } from './textEncoding';

it('reads a text however it was saved, and no other file', () => {
  const saved = [Buffer.from('\ufeffTür'), Buffer.from('\ufeffTür', 'utf16le'), Buffer.from('Tür', 'latin1')];
  expect(saved.map(savedText)).toEqual(['Tür', 'Tür', 'Tür']);
  expect(savedText(Buffer.from('PK\x03\x04\0'))).toBeNull();
});
