import { expect, it } from 'vitest';
import { languages, textsIn } from '@/lib/i18n';
import {
  parseHours,
  parseEscalationSteps,
  formatEscalationSteps,
  parseTarget,
  formatTarget,
  withValue,
} from './formValue';

it.each([
  ['08:00-18:00', ['08:00-18:00']],
  ['8-12, 13:00 – 17:30', ['08:00-12:00', '13:00-17:30']],
  ['22:00-06:00', ['22:00-06:00']],
  ['0-24', ['00:00-24:00']],
  ['', []],
  ['25:00-26:00', null],
  ['morning', null],
  ['08:00', null],
])('parses the hours %j', (text, hours) => {
  expect(parseHours(text)).toEqual(hours);
});

it('omits empty values and keeps the key order', () => {
  const day = { date: '2026-12-24', windows: ['08:00-12:00'], name: 'Christmas Eve' };
  expect(Object.keys(withValue(day, 'windows', ['09:00-12:00']))).toEqual(['date', 'windows', 'name']);
  expect(withValue(day, 'windows', [])).toEqual({ date: '2026-12-24', name: 'Christmas Eve' });
});

it.each([
  ['4h', '4 hours', '4 Stunden'],
  ['1 Stunde', '1 hour', '1 Stunde'],
  ['90 min.', '90 minutes', '90 Minuten'],
  ['1 working day, end of day', '1 working day, end of day', '1 Arbeitstag, Tagesende'],
  ['3 business days', '3 working days', '3 Arbeitstage'],
  ['1440 min', '1440 minutes', '1440 Minuten'],
  ['2 Arbeitstage', '2 working days', '2 Arbeitstage'],
])('parses the target %j', (typed, written, german) => {
  expect(parseTarget(typed)).toBe(written);
  expect(formatTarget(textsIn('de'), written)).toBe(german);
  for (const { tag } of languages) expect(parseTarget(formatTarget(textsIn(tag), written))).toBe(written);
  expect(parseTarget(german)).toBe(written);
});

it('rejects ambiguous or invalid targets', () => {
  expect(['4', '2 days', '2 Tage', '0 hours', '4 hours, end of day', 'soon'].map(parseTarget)).toEqual(
    Array<null>(6).fill(null),
  );
});

it.each([
  ['75%, 30 Minuten vorher', ['75%', '30 minutes before'], '75%, 30 Minuten vorher'],
  ['2h after; 100 %', ['2 hours after', '100%'], '2 Stunden nachher, 100%'],
  ['', [], ''],
  ['2 working days before', null, ''],
  ['30 minutes', null, ''],
  ['0%', null, ''],
])('parses the escalation steps %j', (typed, written, german) => {
  expect(parseEscalationSteps(typed)).toEqual(written);
  expect(formatEscalationSteps(textsIn('de'), written ?? [])).toBe(german);
});

it('converts decimal hours to minutes, and refuses other fractions', () => {
  expect(['1,5 Std.', '0.25 hours', '2.0h'].map(parseTarget)).toEqual(['90 minutes', '15 minutes', '2 hours']);
  expect(['1.5 business days', '0.5 min'].map(parseTarget)).toEqual([null, null]);
});
