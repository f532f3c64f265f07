import { prepareZXingModule, readBarcodes } from 'zxing-wasm/reader';
import decoder from 'zxing-wasm/reader/zxing_reader.wasm?url';

// By default the library would download its decoder from the internet.
prepareZXingModule({ overrides: { locateFile: () => decoder } });

/** Decodes the labels in the current video frame. Each text is returned once, although a label has both a QR code and a barcode. */
export async function readCodes(video: HTMLVideoElement, canvas: HTMLCanvasElement): Promise<string[]> {
  canvas.width = video.videoWidth;
  canvas.height = video.videoHeight;
  const context = canvas.getContext('2d', { willReadFrequently: true });
  if (context === null || canvas.width === 0) return [];
  context.drawImage(video, 0, 0);
  const found = await readBarcodes(context.getImageData(0, 0, canvas.width, canvas.height));
  return [...new Set(found.filter(({ isValid }) => isValid).map(({ text }) => text))];
}
