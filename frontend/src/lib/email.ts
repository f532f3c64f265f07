/** What is wrong with a typed email address. */
export type EmailProblem =
  | 'noAt'
  | 'several'
  | 'space'
  | 'noLocalPart'
  | 'localPart'
  | 'noDomain'
  | 'domainEnding'
  | 'domain'
  | 'tooLong';

/** An address with the name that came with it, if any. With a problem, `address` is the part of the text that should have been one. */
export interface ParsedEmail {
  address: string;
  name: string;
  problem?: EmailProblem;
}

/** The limits of RFC 5321. */
const addressBytesMax = 254;
const localBytesMax = 64;

const invisible = /[\u00ad\u200b\u200e\u200f\u202a-\u202e\u2060\ufeff]/g;
/** `Name <address>`, or Outlook's `Name [mailto:address]`. */
const withName = /^(.*?)[<[]([^<>[\]]*)[>\]]$/;
const localPart = /^[^\s\p{Cc}"(),.:;<>@[\\\]]+(\.[^\s\p{Cc}"(),.:;<>@[\\\]]+)*$/u;
const domainLabel = /^[\p{L}\p{N}]([\p{L}\p{M}\p{N}-]{0,61}[\p{L}\p{M}\p{N}])?$/u;

const byteLength = (text: string) => new TextEncoder().encode(text).length;

/** Returns the address of a mailto link without its parameters, and any other text as it is. */
function withoutMailto(text: string): string {
  const address = /^mailto:([^?]*)/i.exec(text)?.[1]?.trim();
  if (address === undefined) return text;
  try {
    return decodeURIComponent(address);
  } catch {
    return address;
  }
}

/** Returns what is wrong with a bare address, which may be international (RFC 6531). */
function problemOf(address: string): EmailProblem | undefined {
  const [local = '', domain, ...rest] = address.split('@');
  if (domain === undefined) return 'noAt';
  if (rest.length > 0) return 'several';
  if (/\s/.test(address)) return 'space';
  if (local === '') return 'noLocalPart';
  if (domain === '') return 'noDomain';
  if (byteLength(local) > localBytesMax || byteLength(address) > addressBytesMax) return 'tooLong';
  if (!localPart.test(local)) return 'localPart';
  const labels = domain.split('.');
  if (!labels.every((label) => domainLabel.test(label))) return 'domain';
  return labels.length < 2 || /^(.|\d+)$/u.test(labels.at(-1) ?? '') ? 'domainEnding' : undefined;
}

/** Reads one email address as people type or paste it: with spaces around it, with a name, as a mailto link, or cut from a list. */
export function parseEmail(typed: string): ParsedEmail {
  const text = typed
    .replace(invisible, '')
    .replace(/[\s,;]+$/, '')
    .trim();
  const [, before = '', inside = text] = withName.exec(text) ?? [];
  const address = withoutMailto(inside.trim());
  const name = before.trim().replace(/^(["'])(.*)\1$/, '$2');
  const followsAnother = /[<>]|@[^"]*[,;][^"]*$/.test(before);
  const problem = followsAnother ? 'several' : problemOf(address);
  return { address, name, ...(problem === undefined ? {} : { problem }) };
}

/** Reads a list of addresses that are separated by commas, semicolons or spaces. A name before an address may contain those. */
export function parseEmails(typed: string): ParsedEmail[] {
  const entries = typed.match(/(?:"[^"]*"|[^@<>"])*<[^<>]*>|[^\s,;]+/g) ?? [];
  return entries.map((entry) => parseEmail(entry.replace(/^[\s,;]+/, '')));
}
