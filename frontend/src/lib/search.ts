/** Query string parameters. A repeated parameter is an array. */
export type SearchParams = Record<string, string | string[]>;

/** Parses a query string such as `?status=new&status=held&q=vpn`. A repeated parameter becomes an array. */
export function parseSearch(text: string): SearchParams {
  const found: SearchParams = {};
  for (const [name, value] of new URLSearchParams(text)) {
    const before = found[name];
    if (before === undefined) found[name] = value;
    else found[name] = [...(Array.isArray(before) ? before : [before]), value];
  }
  return found;
}

/** Formats parameters as a query string, leaving out empty ones. The result begins with "?" unless it is empty. */
export function formatSearch(params: Record<string, unknown>): string {
  const search = new URLSearchParams();
  for (const [name, value] of Object.entries(params)) {
    const many = Array.isArray(value) ? value : [value];
    for (const one of many)
      if ((typeof one === 'string' && one !== '') || typeof one === 'number') search.append(name, String(one));
  }
  const text = search.toString();
  return text === '' ? '' : `?${text}`;
}

/** Returns a parameter's first value, or "" if it is not a string. */
export function firstParam(value: unknown): string {
  if (Array.isArray(value)) return firstParam(value[0]);
  return typeof value === 'string' ? value : '';
}

/** Returns all non-empty string values of a parameter. */
export function allParams(value: unknown): string[] {
  if (Array.isArray(value)) return value.filter((one): one is string => typeof one === 'string' && one !== '');
  return typeof value === 'string' && value !== '' ? [value] : [];
}
