// Formats numbers, times and durations in the user's language and time zone.

import {language, t} from './messages.js';

const SECOND = 1_000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

/** Formats a number compactly: 12, 1,204, 12.3k, 4.1M. */
export function count(value) {
  const size = Math.abs(value);
  if (size < 10_000) return number(value, size < 10 && value % 1 !== 0 ? 1 : 0);
  if (size < 1e6) return number(value / 1e3, size < 1e5 ? 1 : 0) + 'k';
  if (size < 1e9) return number(value / 1e6, 1) + 'M';
  return number(value / 1e9, 1) + 'G';
}

/** Formats a byte count in binary units. */
export function bytes(value) {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
  let unit = 0;
  let size = value;
  while (size >= 1000 && unit < units.length - 1) {
    size /= 1024;
    unit += 1;
  }
  return number(size, unit > 0 && size < 10 ? 1 : 0) + '\u00a0' + units[unit];
}

const formats = new Map(); // cached, since creating a format costs more than a hundred uses

/** Formats a number with at most the given decimals. */
export function number(value, decimals = 0) {
  const key = language + decimals;
  let format = formats.get(key);
  if (!format) {
    format = new Intl.NumberFormat(language, {maximumFractionDigits: decimals});
    formats.set(key, format);
  }
  return format.format(value);
}

/** Formats a duration in at most two units, with fractions of a second below ten seconds. */
export function duration(ms) {
  const join = (large, one, small, other) =>
    number(large) + '\u00a0' + one + (small > 0 ? ' ' + number(small) + '\u00a0' + other : '');
  if (ms < 10) return number(ms, 1) + '\u00a0ms';
  if (ms < SECOND) return number(ms) + '\u00a0ms';
  if (ms < 10 * SECOND) return number(ms / SECOND, 2) + '\u00a0s';
  if (ms < MINUTE) return number(ms / SECOND) + '\u00a0s';
  if (ms < HOUR) return join(Math.floor(ms / MINUTE), 'min', Math.floor((ms % MINUTE) / SECOND), 's');
  if (ms < DAY) return join(Math.floor(ms / HOUR), 'h', Math.floor((ms % HOUR) / MINUTE), 'min');
  return join(Math.floor(ms / DAY), t('unit.day'), Math.floor((ms % DAY) / HOUR), 'h');
}

/** Formats an availability as a percentage with up to five decimals. */
export function share(value) {
  if (value >= 1) return '100\u00a0%';
  const percent = Math.floor(value * 1e7) / 1e5; // never rounded up to 100
  return percent.toLocaleString(language, {minimumFractionDigits: 2, maximumFractionDigits: 5}) + '\u00a0%';
}

/** Formats a time, with its date unless that is today. */
export function formatTime(ms, exact = false) {
  const date = new Date(ms);
  const time = date.toLocaleTimeString(language, {hour: '2-digit', minute: '2-digit', second: exact ? '2-digit' : undefined, hourCycle: 'h23'});
  if (date.toDateString() === new Date().toDateString()) return time;
  const year = date.getFullYear() === new Date().getFullYear() ? undefined : 'numeric';
  return date.toLocaleDateString(language, {day: 'numeric', month: 'short', year}) + ', ' + time;
}

/** Formats a list of names: a, b and c. */
export function listed(names) {
  return new Intl.ListFormat(language).format(names);
}

/** Formats a time for the datetime attribute. */
export function iso(ms) {
  return new Date(ms).toISOString();
}
