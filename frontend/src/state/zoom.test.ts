import { afterEach, expect, it } from 'vitest';
import { restoreZoom, scaledMedia, zoomBy, nextZoom, zoomShortcuts } from './zoom';

afterEach(() => {
  zoomBy('reset');
  Reflect.deleteProperty(window, 'runtime');
  Reflect.deleteProperty(window, 'go');
});

it('follows the zoom levels of browsers and stops at the last', () => {
  expect(nextZoom(100, 'in')).toBe(110);
  expect(nextZoom(100, 'out')).toBe(90);
  expect(nextZoom(300, 'in')).toBe(300);
  expect(nextZoom(50, 'out')).toBe(50);
  expect(nextZoom(175, 'reset')).toBe(100);
});

it('has a narrow layout where a browser would have one', () => {
  expect(scaledMedia('(width >= 1240px)', 150)).toBe('(width >= 1860px)');
  expect(scaledMedia('(min-width: 48em) and (max-width: 100px)', 50)).toBe('(min-width: 24em) and (max-width: 50px)');
  expect(scaledMedia('print', 150)).toBe('print');
});

it('leaves zooming to a browser, and offers the same keys and a saved level in the native window', () => {
  const labels = { in: 'Zoom in', out: 'Zoom out', reset: 'Reset zoom' };
  expect(zoomShortcuts(labels)).toEqual([]);
  Object.assign(window, { runtime: {}, go: { desktop: { Window: {} } } });
  const larger = zoomShortcuts(labels).filter(({ label }) => label === 'Zoom in');
  expect(larger.map(({ keys }) => keys)).toEqual(['mod+=', 'mod++']);
  larger[0]?.run();
  expect(document.documentElement.style.zoom).toBe('1.1');
  document.documentElement.style.zoom = '';
  restoreZoom();
  expect(document.documentElement.style.zoom).toBe('1.1');
});
