import { expect, it } from 'vitest';
import { decodeTextFile } from './textEncoding';

it('decodes common text encodings and rejects binary files', () => {
  const saved = [Buffer.from('\ufeffTür'), Buffer.from('\ufeffTür', 'utf16le'), Buffer.from('Tür', 'latin1')];
  expect(saved.map(decodeTextFile)).toEqual(['Tür', 'Tür', 'Tür']);
  expect(decodeTextFile(Buffer.from('PK\x03\x04\0'))).toBeNull();
});
