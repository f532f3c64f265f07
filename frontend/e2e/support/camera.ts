import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { inflateSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { prepareZXingModule as prepareReader, readBarcodes } from 'zxing-wasm/reader';
import { prepareZXingModule, writeBarcode } from 'zxing-wasm/writer';

/** Replaces the page's camera with a video of a tilted QR code. */
export async function mockCameraWithQrCode(page: Page, code: string): Promise<void> {
  const encoder = await readFile(createRequire(import.meta.url).resolve('zxing-wasm/writer/zxing_writer.wasm'));
  prepareZXingModule({ overrides: { wasmBinary: new Uint8Array(encoder).buffer } });
  const { svg } = await writeBarcode(code, { format: 'QRCode' });
  await mockCamera(page, svg);
}

/** Replaces the page's camera with a video of the first label in a PDF. Its QR code and barcode consist of filled rectangles. */
export async function mockCameraWithLabel(page: Page, pdf: Buffer): Promise<void> {
  const firstPage = inflateSync(pdf.subarray(pdf.indexOf('stream\n') + 'stream\n'.length)).toString('latin1');
  const rectangles = [...firstPage.matchAll(/(\S+) (\S+) (\S+) -(\S+) re f/g)];
  const path = rectangles
    .map(([, x = '', y = '', width = '', height = '']) => `M${x} -${y}h${width}v${height}h-${width}z`)
    .join('');
  // PDF coordinates grow upwards, to 842 points at the top of an A4 page.
  const corner = 'width="200" height="200" viewBox="10 -842 200 200" style="background:white"';
  await mockCamera(page, `<svg xmlns="http://www.w3.org/2000/svg" ${corner}><path d="${path}"/></svg>`);
}

async function mockCamera(page: Page, svg: string): Promise<void> {
  await page.evaluate(async (drawn) => {
    const label = new Image();
    label.src = `data:image/svg+xml,${encodeURIComponent(drawn)}`;
    await label.decode();
    const canvas = Object.assign(document.createElement('canvas'), { width: 640, height: 480 });
    const surface = canvas.getContext('2d');
    surface?.rotate(0.2);
    setInterval(() => surface?.drawImage(label, 200, 0, 340, 340), 100);
    navigator.mediaDevices.getUserMedia = () => Promise.resolve(canvas.captureStream());
  }, svg);
}

/** Returns the text of the QR code in a picture. */
export async function readQrCode(picture: Uint8Array): Promise<string> {
  const decoder = await readFile(createRequire(import.meta.url).resolve('zxing-wasm/reader/zxing_reader.wasm'));
  prepareReader({ overrides: { wasmBinary: new Uint8Array(decoder).buffer } });
  const [code] = await readBarcodes(picture);
  if (code === undefined) throw new Error('The picture has no readable code');
  return code.text;
}
