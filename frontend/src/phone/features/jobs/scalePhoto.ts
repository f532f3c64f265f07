/** Enough to read a type plate, at about a tenth of the size of a camera's file. */
const edgeMax = 2048;
const jpegQuality = 0.82;

/** Screenshots and drawings would only become blurred as JPEG. */
const losslessTypes = ['image/png', 'image/gif'];

function encode(image: HTMLImageElement, scale: number): Promise<Blob | null> {
  const canvas = document.createElement('canvas');
  canvas.width = Math.max(1, Math.round(image.naturalWidth * scale));
  canvas.height = Math.max(1, Math.round(image.naturalHeight * scale));
  const context = canvas.getContext('2d');
  if (context === null) return Promise.resolve(null);
  context.fillStyle = 'white'; // JPEG would make transparent areas black
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.imageSmoothingQuality = 'high';
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve) => canvas.toBlob(resolve, 'image/jpeg', jpegQuality));
}

/** Returns a photo as an upright JPEG of a limited size, or the file itself if the browser cannot decode it. */
export async function scalePhoto(file: File): Promise<File> {
  const image = new Image(); // it applies the EXIF orientation
  image.src = URL.createObjectURL(file);
  try {
    await image.decode();
    const scale = Math.min(1, edgeMax / Math.max(image.naturalWidth, image.naturalHeight));
    const scaled = scale === 1 && losslessTypes.includes(file.type) ? null : await encode(image, scale);
    return scaled === null ? file : new File([scaled], `${file.name.replace(/\.\w+$/, '')}.jpg`, { type: scaled.type });
  } catch {
    return file;
  } finally {
    URL.revokeObjectURL(image.src);
  }
}
