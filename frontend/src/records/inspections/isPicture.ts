/** Reports whether a file is a picture that every browser shows. Its type only follows from its name, so its content is checked too. */
export async function isPicture(file: File): Promise<boolean> {
  if (!/^image\/(png|jpeg|gif|webp)$/.test(file.type)) return false;
  try {
    (await createImageBitmap(file)).close();
    return true;
  } catch {
    return false;
  }
}
