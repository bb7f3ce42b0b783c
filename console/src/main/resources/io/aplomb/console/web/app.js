// The application shell: login, navigation and connection status.

import {html, nothing, render} from './lib/lit-html.js';
import {callApi} from './api.js';
import {drawDialog} from './dialog.js';
import {listen, stop} from './live.js';
import {mark, whenLoaded, when} from './parts.js';
import {platformPage} from './platform.js';
import {change, setRenderer, may, redraw, state} from './store.js';
import {language, preferredLanguage, problemText, setLanguage, t} from './messages.js';

// All pages except the first are loaded on demand.
const PAGES = {
  platform: {role: 'viewer', load: async () => platformPage},
  applications: {role: 'viewer', load: async () => (await import('./applications.js')).applicationsPage},
  history: {role: 'viewer', load: async () => (await import('./history.js')).historyPage},
  statistics: {role: 'viewer', load: async () => (await import('./statistics.js')).statisticsPage},
  cache: {role: 'viewer', load: async () => (await import('./cache.js')).cachePage},
  incidents: {role: 'viewer', load: async () => (await import('./incidents.js')).incidentsPage},
  availability: {role: 'viewer', load: async () => (await import('./availability.js')).availabilityPage},
  configuration: {role: 'viewer', load: async () => (await import('./configuration.js')).configurationPage},
  findings: {role: 'viewer', load: async () => (await import('./findings.js')).findingsPage},
  logs: {role: 'operator', load: async () => (await import('./logs.js')).logsPage},
  access: {role: 'admin', load: async () => (await import('./access.js')).accessPage},
};
const THEMES = ['auto', 'light', 'dark'];
const THEME_STORAGE_KEY = 'aplomb-theme';

const loaded = {platform: platformPage};
let theme = localStorage.getItem(THEME_STORAGE_KEY) ?? 'auto';
let loginError = null;
let announced = '';
let hadSession = false;

function draw() {
  // Pages, dialogs and drafts keep what a user has seen, and only a reload removes all of it.
  if (hadSession && state.session === null) {
    setRenderer(() => {});
    document.body.replaceChildren();
    location.reload();
    return;
  }
  hadSession = Boolean(state.session);
  render(state.session === null ? login() : frame(), document.getElementById('app'));
  // A timing mark for the browser's developer tools and for tests/bench/console/run.
  if (state.snapshot !== null && performance.getEntriesByName('picture').length === 0) performance.mark('picture');
  drawDialog();
  announceStatusChange();
}

function frame() {
  const page = loaded[state.page];
  return html`<a class="skip" href="#main" @click=${toMain}>${t('skip')}</a>
    <header class="top"><a class="brand" href="#/platform"><img src="icon.svg" alt="" width="20" height="20"><span>${state.snapshot?.name ?? 'Aplomb'}</span></a>
      <nav aria-label=${t('pages')}>${Object.entries(PAGES).filter(([, {role}]) => may(role)).map(([name]) => html`
        <a href="#/${name}" aria-current=${state.page === name ? 'page' : nothing}>${t('page.' + name)}</a>`)}</nav>
      ${connectionStatus()}${tools()}</header>
    ${state.link === 'lost' ? html`<div class="notice down lost" role="alert">${mark('down')}<p><strong>${t('lost')}</strong> ${t('lost.since')} ${when(state.lostSinceMs, true)}. ${t('lost.again')} ${otherConsoles()}</p></div>` : nothing}
    <main id="main" tabindex="-1" class="${state.page} ${state.link === 'lost' ? 'stale' : ''}">${state.snapshot === null || !page ? whenLoaded(null) : page()}</main>`;
}

/** Names the machines whose consoles can replace this one. */
function otherConsoles() {
  const {self, machines = []} = state.snapshot ?? {};
  const others = machines.filter(machine => machine.reachable && machine.name !== self).map(machine => machine.name);
  return others.length === 0 ? nothing : html`${t('lost.others', self, others.join(', '))} <code>aplomb console --on ${others[0]}</code>`;
}

function connectionStatus() {
  const live = state.link === 'live';
  return html`<span class="connection ${state.link}" title=${t('heard.' + state.link)}>${mark(live ? 'up' : state.link === 'lost' ? 'down' : 'unknown')}<span>${t('link.' + state.link)}</span></span>`;
}

function tools() {
  const other = language === 'en' ? 'fr' : 'en';
  return html`<div class="tools">
    <button type="button" class="quiet" lang=${other} @click=${() => setLanguage(other, true).then(redraw)}>${other === 'fr' ? 'Français' : 'English'}</button>
    <button type="button" class="quiet" @click=${nextTheme}>${t('theme.' + theme)}</button>
    <span class="who" title=${t('role.' + state.session.role.toLowerCase())}>${state.session.name}</span>
    <button type="button" class="quiet" @click=${logOut}>${t('log.out')}</button></div>`;
}

function login() {
  return html`<main id="main" class="login"><form @submit=${logIn}><h1><img src="icon.svg" alt="" width="32" height="32">Aplomb</h1>
    <input name="username" autocomplete="username" value="aplomb" hidden>
    <label class="field">${t('token')}<input name="token" type="password" autocomplete="current-password" required autofocus></label>
    ${loginError ? html`<p role="alert" class="trouble">${mark('down')}${loginError.message} ${loginError.advice}</p>` : nothing}
    <button class="primary">${t('log.in')}</button><p class="faint">${t('token.where')}</p></form></main>`;
}

async function logIn(event) {
  event.preventDefault();
  try {
    await callApi('POST', '/session', {token: new FormData(event.target).get('token').trim()});
    loginError = null;
    await startSession();
  } catch (failure) {
    loginError = failure;
    redraw();
  }
}

async function logOut() {
  stop();
  await callApi('DELETE', '/session').catch(() => null); // a console that has stopped has no sessions left
  change({session: null, snapshot: null, incidents: null});
}

function nextTheme() {
  theme = THEMES[(THEMES.indexOf(theme) + 1) % THEMES.length];
  localStorage.setItem(THEME_STORAGE_KEY, theme);
  applyTheme();
  redraw();
}

function applyTheme() {
  document.documentElement.dataset.theme = theme;
  dispatchEvent(new Event('themechange'));
}

function toMain(event) {
  event.preventDefault();
  document.getElementById('main').focus();
}

/** Announces changes of the overall status to screen readers, but not changes of individual metrics. */
function announceStatusChange() {
  if (state.session === null || state.snapshot === null) return;
  const worst = state.snapshot.verdict.problems.find(one => one.impact !== 'notice');
  const text = worst ? problemText(worst) : t('headline.well');
  if (text === announced) return;
  if (announced !== '') document.getElementById('announcement').textContent = text;
  announced = text;
  document.title = (worst ? '✕ ' : '') + (state.snapshot.name || 'Aplomb') + ' · Aplomb';
}

async function navigate() {
  const [name, ...rest] = location.hash.replace(/^#\//, '').split('/').map(decodeURIComponent);
  const page = PAGES[name] ? name : 'platform';
  const moved = page !== state.page;
  change({page, rest});
  if (!loaded[page]) {
    try {
      loaded[page] = await PAGES[page].load();
    } catch {
      // Browsers never retry a failed module import, so reload, unless the console is unreachable.
      if (state.link === 'live') location.reload();
      return;
    }
  }
  redraw();
  requestAnimationFrame(() => document.querySelector('nav [aria-current]')?.scrollIntoView({block: 'nearest', inline: 'center'}));
  if (moved) {
    scrollTo(0, 0);
    document.getElementById('main')?.focus({preventScroll: true});
  }
}

/** Logs in with the one-time link that the console prints at startup, and removes its code from the browser's history. */
async function logInFromLink() {
  const [, code] = location.hash.match(/^#log-in=(.+)$/) ?? [];
  if (!code) return;
  history.replaceState(null, '', '#/platform');
  stop();
  await callApi('POST', '/session', {token: code}).catch(failure => {
    loginError = failure.status === 401 ? {get message() { return t('log.in.link.old'); }} : failure;
  });
  await startSession();
}

/** Fetches the session, and starts live updates if the user is logged in. */
async function startSession() {
  const session = await callApi('GET', '/session').catch(failure => {
    if (failure.status !== 401) loginError = failure;
    return null;
  });
  change({session: session?.role ? session : null});
  if (state.session === null) return;
  listen();
  callApi('GET', '/timeline?since=24h').then(incidents => change({incidents}), () => null); // the incidents page reports any error
}

applyTheme();
addEventListener('hashchange', () => logInFromLink().then(navigate));
await Promise.all([setLanguage(preferredLanguage()), location.hash.startsWith('#log-in=') ? logInFromLink() : startSession(), navigate()]);
document.getElementById('app').replaceChildren(); // remove the placeholder from index.html
setRenderer(draw);
redraw();
