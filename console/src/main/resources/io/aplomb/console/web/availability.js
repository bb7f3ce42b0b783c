// The measured availability of each service and layer, with its class and remaining downtime budget.

import {html, nothing, svg} from './lib/lit-html.js';
import {callApi} from './api.js';
import {duration, formatTime, share} from './format.js';
import {choice, mark, whenLoaded, when} from './parts.js';
import {opener} from './sheets.js';
import {isDue, redraw, state} from './store.js';
import {survey} from './survey.js';
import {known, t} from './messages.js';

const SPANS = ['24h', '7d', '30d', '365d'];
const REFRESH_MS = 60_000;
const view = {since: '30d', response: null};

/** Renders the page. */
export function availabilityPage() {
  if (isDue(view, REFRESH_MS)) refresh(view.since);
  return html`<div class="bar"><h1>${t('page.availability')}</h1>
    ${choice('since', t('span'), SPANS.map(span => [span, t('span.' + span)]), view.since, refresh)}</div>
    ${whenLoaded(view.response, response => html`
      ${response.services.length === 0 ? html`<p>${t('availability.none')}</p>` : html`
      <section><h2>${t('availability.services')}</h2>${table(response, response.services)}</section>
      <section><h2>${t('availability.layers')}</h2>${table(response, response.layers)}</section>`}
      ${classes(response)}`)}`;
}

async function refresh(since) {
  view.since = since;
  redraw();
  view.response = await callApi('GET', '/availability?since=' + since).catch(failure => failure);
  redraw();
}

function table(response, rows) {
  const monitors = survey(state.snapshot).monitors.map(one => one.key);
  const strips = rows.some(row => row.periods?.length > 0);
  const heads = ['availability', 'class', 'downMs', 'outages', 'mtbf', 'mttr', 'budget'];
  return html`<div class="wide"><table class="availabilities"><thead><tr><th scope="col">${t('availability.name')}</th>
    ${strips ? html`<th scope="col" class="strip"><span class="ends"><span>${when(response.fromMs)}</span><span>${t('now')}</span></span></th>` : nothing}
    ${heads.map(key => html`<th scope="col" class=${key === 'class' ? '' : 'n'}>${key === 'mtbf' || key === 'mttr' ? html`<abbr title=${t(`availability.${key}.what`)}>${t('availability.' + key)}</abbr>` : t('availability.' + key)}</th>`)}</tr></thead>
    <tbody>${rows.map(row => {
      const key = row.group ? `${row.group}/${row.name}` : row.name;
      return html`<tr><th scope="row">${monitors.includes(key) ? opener(['monitor', key], key) : row.group ? key : known('layer.', row.name)}
        ${row.group && row.layer ? html`<span class="faint">${known('layer.', row.layer)}</span>` : nothing}</th>
        ${strips ? html`<td class="strip">${strip(response, row.periods ?? [])}</td>` : nothing}
        <td class="n"><strong>${row.availability === undefined || row.availability === null ? '–' : share(row.availability)}</strong></td>
        <td class="together">${classOf(row.class)}</td>
        <td class="n">${row.downMs > 0 ? duration(row.downMs) : '0'}</td><td class="n">${row.outages}</td>
        <td class="n">${row.mtbfMs > 0 ? duration(row.mtbfMs) : '–'}</td><td class="n">${row.mttrMs > 0 ? duration(row.mttrMs) : '–'}</td>
        <td class="n">${budget(row)}</td></tr>`;
    })}</tbody></table></div>`;
}

/** Formats one of the seven availability classes; a dash means below the first. */
function classOf(number) {
  return number > 0 ? `${number} · ${t('class.' + number)}` : '–';
}

function budget(row) {
  if (!row.target) return '–';
  const left = row.budgetLeftMs;
  return html`${left < 0 ? html`<span class="tag down">${mark('down')}${t('budget.over', duration(-left))}</span>` : duration(left)} <span class="faint">${t('budget.of', share(row.target))}</span>`;
}

/** Renders the history strip: outages are tall and unmonitored periods hollow. A hidden list serves screen readers. */
function strip(response, periods) {
  const totalMs = response.toMs - response.fromMs;
  const down = periods.filter(period => period.state === 'down');
  return html`<svg viewBox="0 0 200 18" preserveAspectRatio="none" aria-hidden="true">${periods.map(period => {
    const x = (200 * (period.fromMs - response.fromMs)) / totalMs;
    const width = (200 * (period.toMs - period.fromMs)) / totalMs;
    return period.state === 'down' ? svg`<rect class="down" x=${x} width=${Math.max(width, 1)} height="18"/>`
      : svg`<rect class=${period.state} x=${x} width=${width} y="7" height="4"/>`;
  })}</svg><ul class="unseen">${down.map(period => html`<li>${t('availability.outage', formatTime(period.fromMs), formatTime(period.toMs))}</li>`)}</ul>`;
}

function classes(response) {
  const reached = new Set(response.services.map(service => service.class));
  return html`<section><h2>${t('classes')}</h2><p class="faint">${t('classes.what')}</p><div class="wide"><table class="classes"><thead><tr><th scope="col">${t('availability.class')}</th>
    <th scope="col" class="n">${t('availability.availability')}</th><th scope="col" class="n">${t('classes.year')}</th><th scope="col" class="n">${t('classes.month')}</th><th scope="col">${t('classes.here')}</th></tr></thead>
    <tbody>${response.classes.map(one => html`<tr class=${reached.has(one.number) ? 'reached' : ''}><th scope="row" class="together">${classOf(one.number)}</th><td class="n">${share(one.availability)}</td>
      <td class="n">${duration(one.downtimePerYearMs)}</td><td class="n">${duration(one.downtimePerMonthMs)}</td>
      <td>${response.services.filter(service => service.class === one.number).map(service => (service.group ? `${service.group}/${service.name}` : service.name)).join(', ')}</td></tr>`)}</tbody></table></div></section>`;
}
