import { prepareZXingModule, readBarcodes } from 'zxing-wasm/reader';
import decoder from 'zxing-wasm/reader/zxing_reader.wasm?url';

// Left to itself, the library fetches its decoder from the internet.
prepareZXingModule({ overrides: { locateFile: () => decoder } });

/** What the labels say that the camera sees now: each once, though it bears a QR code and bars. */
export async function codesIn(picture: HTMLVideoElement, canvas: HTMLCanvasElement): Promise<string[]> {
  canvas.width = picture.videoWidth;
  canvas.height = picture.videoHeight;
  const surface = canvas.getContext('2d', { willReadFrequently: true });
  if (surface === null || canvas.width === 0) return [];
  surface.drawImage(picture, 0, 0);
  const found = await readBarcodes(surface.getImageData(0, 0, canvas.width, canvas.height));
  return [...new Set(found.filter(({ isValid }) => isValid).map(({ text }) => text))];
}
