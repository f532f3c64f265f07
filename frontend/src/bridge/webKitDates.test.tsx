import { fireEvent, render, screen } from '@testing-library/react';
import { beforeAll, expect, it, vi } from 'vitest';
import { textsIn } from '@/lib/i18n';
import { acceptDateDigits, openCalendarsOnRequest } from './webKitDates';

const errors: string[] = [];

beforeAll(() => {
  acceptDateDigits((text) => {
    const message = text(textsIn('en'));
    errors.push(message);
    return { message, dismiss: () => void errors.pop() };
  });
});

it('reports a time typed without a colon, and ignores a surplus digit', () => {
  const values: string[] = [];
  render(<input type="time" aria-label="Start" onChange={(event) => values.push(event.target.value)} />);
  const leftToBrowser = ['1', '4', '3', '0', '5', 'Tab'].filter((key) =>
    fireEvent.keyDown(screen.getByLabelText('Start'), { key }),
  );
  expect(leftToBrowser).toEqual(['1', '4', 'Tab']);
  expect(values).toEqual(['14:03', '14:30']);
});

it('opens the calendar from its icon, and closes it for a day but not for another month', () => {
  openCalendarsOnRequest();
  const onBlur = vi.fn<() => void>();
  render(<input type="date" aria-label="Day" defaultValue="2027-01-02" onBlur={onBlur} />);
  const input = screen.getByLabelText('Day');
  vi.spyOn(input, 'getBoundingClientRect').mockReturnValue(new DOMRect(0, 0, 120, 30));
  const close = vi.spyOn(input, 'blur');
  input.focus();
  expect(fireEvent.click(input, { clientX: 20 })).toBe(false);
  expect(fireEvent.click(input, { clientX: 110 })).toBe(true);
  fireEvent.change(input, { target: { value: '2027-02-02' } });
  expect(close).not.toHaveBeenCalled();
  fireEvent.change(input, { target: { value: '2027-02-10' } });
  expect(close).toHaveBeenCalledOnce();
  expect(onBlur).not.toHaveBeenCalled();
});

it.each([
  ['date', '02302027', '02292028', '2028-02-29'],
  ['date', '02292027', '01022027', '2027-01-02'],
  ['time', '1475', '1445', '14:45'],
  ['datetime-local', '010220272460', '010220272359', '2027-01-02T23:59'],
])('rejects the %s %s, and then accepts %s', (type, impossible, possible, value) => {
  render(<input type={type} aria-label="Start" defaultValue={value} />);
  const input = screen.getByLabelText('Start');
  for (const key of impossible) fireEvent.keyDown(input, { key });
  expect(input).toHaveValue('');
  expect(input).toBeInvalid();
  expect(errors).toEqual(['This date or time does not exist. Enter it again.']);
  for (const key of possible) fireEvent.keyDown(input, { key });
  expect(input).toHaveValue(value);
  expect(input).toBeValid();
  expect(errors).toEqual([]);
  fireEvent.mouseDown(input);
});

it.each([
  ['023027', 1],
  ['0229203', 0],
])('empties the unfinished date %s and shows %i errors', (typed, count) => {
  render(<input type="date" aria-label="Day" defaultValue="2027-01-02" />);
  const input = screen.getByLabelText('Day');
  for (const key of [...typed.split(''), 'Tab']) fireEvent.keyDown(input, { key });
  expect(input).toHaveValue('');
  expect(errors.splice(0)).toHaveLength(count);
});
