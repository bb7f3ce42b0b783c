// The history of a platform: plots of its load and its requests, with the events on each.

import {html, nothing} from './lib/lit-html.js';
import {callApi} from './api.js';
import {bytes, count, duration, formatTime} from './format.js';
import {choice, when, whenLoaded} from './parts.js';
import {plot} from './plot.js';
import {isDue, redraw, state} from './store.js';
import {t} from './messages.js';

const SPANS = ['1h', '24h', '7d', '30d'];
const REFRESH_MS = 60_000; // the history has a point for each minute
const FORMATS = {
  PERCENT: value => count(value) + '\u00a0%',
  BYTES: bytes,
  BYTES_PER_SECOND: value => bytes(value) + '/s',
  PER_SECOND: value => count(value) + '/s',
  MILLISECONDS: duration,
  NUMBER: count,
};

// A selection is {fromMs, toMs}, and takes the place of the span.
const view = {span: '24h', selection: null, response: null, request: 0};

/** Renders the page. */
export function historyPage() {
  if (isDue(view, REFRESH_MS)) refresh();
  return html`<div class="bar"><h1>${t('page.history')}</h1>
      ${choice('since', t('span'), SPANS.map(span => [span, t('span.' + span)]), view.selection ? '' : view.span, span => show({span, selection: null}))}</div>
    ${whenLoaded(view.response, report)}`;
}

const hour = {report: null};

/** Renders the applications' requests of the last hour, or returns null if the cluster stores none. */
export function storedHour() {
  if (isDue(hour, REFRESH_MS)) loadHour().catch(() => null); // the history page reports any error
  const sections = hour.report?.sections.filter(section => section.traffic) ?? [];
  return sections.length === 0 ? null : sections.map(section => html`<section class="plots"><h2>${t('plots.hour.of', section.name)}</h2>
    <div class="four">${section.plots.filter(([{metric}]) => /^(REQUESTS|ERRORS|DURATION)/.test(metric)).map(lines => figureOf(lines, hour.report.atMs, {}))}</div></section>`);
}

async function loadHour() {
  if ((await callApi('GET', '/applications')).applications.length === 0) return;
  hour.report = prepare(await callApi('GET', '/history?since=1h'));
  redraw();
}

function show(period) {
  Object.assign(view, period);
  refresh();
}

async function refresh() {
  const request = ++view.request;
  const age = ms => Math.max(1, Math.round((state.snapshot.atMs - ms) / 1000)) + 's';
  const query = view.selection ? `since=${age(view.selection.fromMs)}&until=${age(view.selection.toMs)}` : 'since=' + view.span;
  const response = await callApi('GET', '/history?' + query).then(prepare, failure => failure);
  if (request === view.request) view.response = response;
  redraw();
}

/** Groups the series into sections, and those into plots with a line for each machine or percentile. */
function prepare({steps, series, traffic, marks}) {
  const isOfMachines = ({part}) => part.kind === 'MACHINE' || part.kind === 'DISK';
  const figure = one => (one.metric.startsWith('DURATION') ? 'DURATION' : one.metric) + (one.part.kind === 'DISK' ? one.part.name : '');
  const sections = [...Map.groupBy(series, one => (isOfMachines(one) ? '' : one.part.name))].map(([name, own]) => ({
    name,
    traffic: traffic.find(one => one.application === name),
    plots: [...Map.groupBy(own, figure).values()].filter(lines => lines.some(line => line.values.some(value => value > 0))),
  }));
  return {steps, sections, marks, atMs: Array.from({length: steps.points}, (_, point) => steps.fromMs + point * steps.stepMs)};
}

function report({steps, sections, marks, atMs}) {
  if (sections.length === 0) return html`<p class="faint">${t('history.none')}</p>`;
  const options = {marksMs: marks.map(mark => mark.timeMs), select: (fromMs, toMs) => show({selection: {fromMs, toMs: toMs + steps.stepMs}})};
  return html`<p class="faint">${t('history.period', formatTime(steps.fromMs), duration(steps.stepMs))}</p>
    ${sections.map(section => html`<section class="plots"><h2>${section.name || t('history.machines')}</h2>
      <div class="four">${section.plots.map(lines => figureOf(lines, atMs, options))}</div>
      ${section.traffic ? pages(section.traffic) : nothing}</section>`)}
    ${marks.length === 0 ? nothing : html`<section><h2>${t('history.events')}</h2><ul class="marks">${marks.toReversed().map(mark => html`
      <li>${when(mark.timeMs)} <span>${t('history.mark.' + mark.kind, mark.subject, mark.text)}</span></li>`)}</ul></section>`}`;
}

function figureOf(lines, atMs, options) {
  const [{metric, part, unit}] = lines;
  const isDuration = metric.startsWith('DURATION');
  const named = lines.map(line => ({name: isDuration ? line.metric.slice(-3).toLowerCase() : line.machine || part.name, values: line.values}));
  return plot(t('history.metric.' + (isDuration ? 'DURATION' : metric), part.name), atMs, named, FORMATS[unit], options);
}

function pages({count: requests, errors, slowest, failing}) {
  const rows = new Map([...slowest, ...failing].map(page => [page.name, page]));
  return html`<p>${t('history.traffic', count(requests), count(errors))}</p>
    <div class="wide" tabindex="0" role="region" aria-label=${t('history.page')}><table><thead><tr><th scope="col">${t('history.page')}</th>
      ${['requests', 'errors', 'mean', 'longest'].map(key => html`<th scope="col" class="n">${t('history.' + key)}</th>`)}</tr></thead>
    <tbody>${[...rows.values()].map(page => html`<tr><th scope="row">${page.name}</th><td class="n">${count(page.count)}</td><td class="n">${count(page.errors)}</td>
      <td class="n">${duration(page.totalMs / page.count)}</td><td class="n">${duration(page.longestMs)}</td></tr>`)}</tbody></table></div>`;
}
