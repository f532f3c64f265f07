/** Reports whether a value is the server's placeholder for erased content. */
export const isErased = (value: unknown): boolean => value === '[removed]';
