import { dayFromDigits, timeFromDigits } from '@/lib/dateDigits';
import type { Message } from '@/lib/i18n';
import './webKitDates.css';

type ShowError = (text: Message) => { message: string; dismiss: () => void };

/** The width of the calendar icon that webKitDates.css draws, with its margins. */
const iconWidth = 26;
/** After a pause of this many milliseconds, a digit starts a new entry. */
const typingPause = 2000;

const hasCalendar = (target: unknown): target is HTMLInputElement =>
  target instanceof HTMLInputElement && ['date', 'datetime-local'].includes(target.type);

/** The calendar closes when its input loses the focus. Editors that save or close on blur must not notice that. */
function closeCalendar(input: HTMLInputElement): void {
  const hide = (event: Event) => {
    event.stopPropagation();
  };
  window.addEventListener('focusout', hide, true);
  input.blur();
  input.focus();
  window.removeEventListener('focusout', hide, true);
}

/**
 * Opens the calendar of a date input only from its icon or with Space, and closes it when a day is chosen. WebKitGTK opens it on any
 * click and leaves it open, and it takes all keys while it is open.
 */
export function openCalendarsOnRequest(): void {
  document.documentElement.dataset['calendarIcons'] = '';
  let spacePressed = false;
  let shownMonth: string | undefined;
  const onUserInput = (event: Event) => {
    spacePressed = event instanceof KeyboardEvent && event.key === ' ';
    shownMonth = undefined;
  };
  const onClick = (event: MouseEvent) => {
    const { target, clientX, clientY } = event;
    if (!hasCalendar(target)) return;
    const { right, top } = target.getBoundingClientRect();
    if (spacePressed || (clientX >= right - iconWidth && clientY >= top))
      shownMonth = (target.value || new Date().toLocaleDateString('sv')).slice(0, 7); // Swedish dates are ISO 8601.
    else event.preventDefault();
  };
  const onChange = ({ target }: Event) => {
    if (shownMonth === undefined || !hasCalendar(target)) return;
    // Paging to another month also changes the value, and must leave the calendar open.
    if (target.value.startsWith(shownMonth)) closeCalendar(target);
    shownMonth = target.value.slice(0, 7);
  };
  window.addEventListener('keydown', onUserInput, true);
  window.addEventListener('mousedown', onUserInput, true);
  window.addEventListener('click', onClick, true);
  window.addEventListener('change', onChange);
}

function valueFromDigits({ type, value }: HTMLInputElement, typed: string): string | null {
  if (type === 'time') return timeFromDigits(typed);
  if (type === 'date') return dayFromDigits(typed);
  const day = dayFromDigits(typed.slice(0, 8));
  if (typed.length >= 12 && timeFromDigits(typed.slice(8)) === null) return null;
  return day && `${day}T${timeFromDigits(typed.slice(8)) ?? value.split('T')[1] ?? '00:00'}`;
}

/** Reports whether the digits are all that a date, a time or both need. */
function isComplete({ type }: HTMLInputElement, typed: string): boolean {
  const lengths = { time: [4], date: [8] }[type] ?? [8, 12];
  return /^\d+$/.test(typed) && lengths.includes(typed.length);
}

/** Reports whether further digits can make a date, such as a leap day. If any can, then twos or fours can. */
const canBecomeDay = (typed: string) => ['2', '4'].some((digit) => dayFromDigits(typed.padEnd(8, digit)) !== null);

function setValue(input: HTMLInputElement, value: string): void {
  // React reports no change for a value that is assigned through the element's own setter.
  Reflect.set(HTMLInputElement.prototype, 'value', value, input);
  for (const type of ['input', 'change']) input.dispatchEvent(new Event(type, { bubbles: true }));
}

/** Empties an input and says why. It is invalid until it is edited or has been left, so that neither Enter nor blur saves it as empty. */
function rejectEntry(input: HTMLInputElement, showError: ShowError): void {
  setValue(input, '');
  const { message, dismiss } = showError((t) => t.common.impossibleDate);
  input.setCustomValidity(message);
  const release = () => {
    if (input.validationMessage === message) input.setCustomValidity('');
  };
  const onInput = () => {
    release();
    dismiss();
  };
  input.addEventListener('input', onInput, { once: true });
  input.addEventListener('blur', () => setTimeout(release), { once: true });
}

/**
 * Lets dates and times be typed without separators. WebKitGTK puts every digit into the focused part, and a script cannot focus the
 * next one, so the whole value is set once there are more digits than one part holds.
 */
export function acceptDateDigits(showError: ShowError): void {
  let typed = '';
  let typedAt = 0;
  let valueSet = false;
  const reset = () => {
    typed = '';
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const { target, key, timeStamp } = event;
    if (!(target instanceof HTMLInputElement) || target.readOnly || key === 'Shift') return;
    if (target.type !== 'time' && !hasCalendar(target)) return;
    if (timeStamp - typedAt > typingPause) reset();
    typedAt = timeStamp;
    typed = /^[\dap]$/i.test(key) && !event.ctrlKey && !event.altKey ? typed + key.toLowerCase() : '';
    const value = valueFromDigits(target, typed);
    // More digits than a year has, but no date yet.
    const isUnfinished = value === null && hasCalendar(target) && /^\d{5,7}$/.test(typed);
    const isImpossible = isUnfinished ? !canBecomeDay(typed) : value === null && isComplete(target, typed);
    // A surplus digit must not overwrite the first part, which still has the focus.
    valueSet = value !== null || isImpossible || isUnfinished || (valueSet && typed.length > 1);
    if (valueSet) event.preventDefault();
    if (isImpossible) rejectEntry(target, showError);
    else if (value !== null || isUnfinished) setValue(target, value ?? '');
    // The correction may follow at once.
    if (isImpossible && isComplete(target, typed)) reset();
  };
  window.addEventListener('keydown', onKeyDown, true);
  window.addEventListener('mousedown', reset, true);
}
