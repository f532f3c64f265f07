/** Reports whether a click is the second of a double click, which could hit a button that has just appeared. */
export function isRepeatedClick(click: { detail: number }): boolean {
  return click.detail > 1;
}
