/** Whether the program says of a value that it was removed for good. */
export const wasRemoved = (value: unknown): boolean => value === '[removed]';
