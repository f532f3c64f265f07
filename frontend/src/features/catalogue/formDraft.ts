import type { RequestForm } from '@/bridge/api.gen';
import type { Values } from '@/bridge/types';
import { withAttachedPictures } from '@/lib/pictures';
import { hasKeys } from '@/lib/hasKeys';
import { rawText } from '@/state/mutations';
import type { TicketDraft } from '@/state/ticketDrafts';
import { restrictionField } from '@/records/restriction/restriction';

export interface FormDraft {
  id: string;
  answers: Record<string, string>;
  caller: { id: string; title: string } | null;
  /** the id of the team to which the user restricts the request */
  restrictedTo?: string;
  /** the values of the required custom fields, and the titles of the records that they refer to */
  values?: Values;
  names?: Record<string, string>;
}

/** Reports whether a stored value has the shape of an unsubmitted request form: its id, answers and requester. */
export function isFormDraft(value: unknown): value is FormDraft {
  return hasKeys(value, 'id', 'answers', 'caller');
}

/** Returns a form's draft with the id, requester, restriction and title of the New request draft that it continues. */
export function withTicketDraft(own: FormDraft, { id, values, names }: TicketDraft, form: RequestForm): FormDraft {
  const caller = rawText(values['caller']);
  return {
    id,
    answers:
      form.titleQuestion === undefined
        ? own.answers
        : { ...own.answers, [form.titleQuestion]: rawText(values['title']) },
    caller: caller === '' ? null : { id: caller, title: names['caller'] ?? '' },
    restrictedTo: rawText(values[restrictionField]),
  };
}

/** The reverse of `withTicketDraft`: returns the New request draft with what was changed in the form. */
export function withFormDraft(
  ticket: TicketDraft,
  { answers, caller, restrictedTo = '' }: FormDraft,
  form: RequestForm,
): TicketDraft {
  const title: Values = form.titleQuestion === undefined ? {} : { title: answers[form.titleQuestion] ?? '' };
  const requester: Values = caller === null ? { caller: null } : { caller: caller.id, caller_name: null };
  return {
    ...ticket,
    values: { ...ticket.values, ...title, ...requester, [restrictionField]: restrictedTo },
    names: { ...ticket.names, caller: caller?.title ?? '' },
  };
}

/** The values of a New request draft that a form sends in another way than as fields. */
const sentSeparately = ['description', 'service', 'caller', restrictionField];

/** Returns what a form sends of a New request draft besides its answers: the description, and the other fields that were filled in. */
export function carriedInput({ id, values }: TicketDraft, form: RequestForm): { details: string; fields: Values } {
  const title = form.titleQuestion === undefined ? rawText(values['title']).trim() : '';
  const filled = Object.entries<Values[string]>({ ...values, title }).filter(
    ([name, value]) => !sentSeparately.includes(name) && value !== null && value !== '',
  );
  return { details: withAttachedPictures(rawText(values['description']), id), fields: Object.fromEntries(filled) };
}
