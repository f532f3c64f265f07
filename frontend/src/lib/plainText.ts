const markupRules: readonly [RegExp, string][] = [
  [/^[ \t]*(`{3,}|~{3,}).*$/gm, ''], // code fences
  [/^[ \t]*(?:#{1,6}|>)[ \t]+/gm, ''],
  [/^[ \t]*[-*+][ \t]+(?:\[[ xX]\][ \t]+)?/gm, '• '],
  [/!?\[([^\]\n]*)\]\([^)\s]*(?:[ \t]+"[^"\n]*")?\)/g, '$1'],
  [/<(https?:\/\/[^\s<>]*)>/g, '$1'],
  [/`([^`\n]+)`/g, '$1'],
  [/(\*\*|__)(?=\S)(.+?)(?<=\S)\1/g, '$2'],
  [/(?<![\w*])\*(?=\S)([^*\n]+?)(?<=\S)\*(?![\w*])/g, '$1'],
  [/(?<![\w_])_(?=\S)([^_\n]+?)(?<=\S)_(?![\w_])/g, '$1'],
];

const escapeOrCode = /^```[^]*?^```|`[^`\n]+`|(?<!\\)\\\\(?=[A-Za-z\d])|\\([!-/:-@[-`{-~])/gm;
/** While markup is removed, escaped characters are moved to the private use area, where no rule matches them. */
const placeholders = 0xe000;

/** Strips Markdown syntax and returns the text on one line. */
export function markdownToPlainText(markdown: string): string {
  const hidden = markdown.replace(escapeOrCode, (match, character?: string) =>
    character === undefined ? match : String.fromCharCode(placeholders + character.charCodeAt(0)),
  );
  return markupRules
    .reduce((text, [mark, words]) => text.replace(mark, words), hidden)
    .replace(/[\ue021-\ue07e]/g, (placeholder) => String.fromCharCode(placeholder.charCodeAt(0) - placeholders))
    .replace(/\s+/g, ' ')
    .trim();
}
