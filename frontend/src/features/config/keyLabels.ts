import { type Catalogue, lookUp } from '@/lib/i18n';

/** Pairs of a file's key and its label. They are not object properties, because an object with a `then` passes for a promise. */
type KeyLabels = (t: Catalogue) => (readonly [string, string])[];

const ruleLabels: KeyLabels = ({ automation: labels }) => [
  ['label', labels.name],
  ...(['when', 'after', 'if', 'unless', 'then'] as const).map((key) => [key, labels[key]] as const),
];

/** What the forms call the keys of their files, by the files' top folder. */
const labelsByFolder: Record<string, KeyLabels> = {
  automation: ruleLabels,
  macros: (t) => [
    ['label', t.macros.name],
    ['then', t.automation.then],
  ],
  recurring: (t) => [
    ['label', t.sla.name],
    ['every', t.recurring.every],
    ['at', t.recurring.at],
    ['calendar', t.sla.calendar],
    ['fields', t.recurring.fieldValues],
  ],
  forms: (t) => [
    ['services', t.formBuilder.services],
    ['title', t.formBuilder.requestTitle],
    ['questions', t.formBuilder.questions],
  ],
  interface: ({ modules, linkButtons, configTopics }) => [
    ...Object.entries(modules.names),
    ['buttons', configTopics.linkButtons],
    ['schemes', linkButtons.schemes],
    ['address', linkButtons.address],
    ['show_on', linkButtons.showOn],
  ],
  sla: ({ sla }) => [
    ['promises', sla.targets],
    ['on_change', sla.onChange],
    ['new_tickets_only', sla.newTicketsOnly],
    ['calendar', sla.calendar],
    ['kind', sla.kind],
    ['default', sla.standard],
    ...Object.entries(sla.clocks),
  ],
  paper: (t) => [
    ['organisation', t.mailDesign.branding.name],
    ['lines', t.mailDesign.letterhead.lines],
  ],
  templates: (t) => [['fields', t.recurring.fieldValues]],
};

/** Returns what a file's form calls its keys. */
export const keyLabelsOf = (t: Catalogue, path: string): ReadonlyMap<string, string> =>
  new Map(lookUp(labelsByFolder, path.split('/')[0] ?? '')?.(t));

/** Replaces the quoted keys in a validation problem of a file with their labels in the file's form. */
export function withKeyLabels(t: Catalogue, path: string, problem: string): string {
  const labels = keyLabelsOf(t, path);
  return problem.replaceAll(/(?<=[“„])\w+(?=[”“])/g, (key) => labels.get(key) ?? key);
}
