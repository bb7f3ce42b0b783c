// Live platform updates through server-sent events, with automatic reconnection.

import {callApi, sessionKey} from './api.js';
import {patched} from './patch.js';
import {change, state} from './store.js';

const SILENCE_MS = 15_000; // updates arrive every second; poll after this long without one
const RETRY_MS = [500, 1_000, 2_000, 5_000]; // the last delay repeats indefinitely
const SAME_INCIDENT_MS = 1_000; // its beginning shifts as the clocks of the machines are aligned

let source = null;
let attempts = 0;
let timer = 0;

/** Opens the event stream and keeps reconnecting until stop is called. */
export function listen() {
  stop();
  source = new EventSource('api/v1/events?key=' + sessionKey());
  source.addEventListener('platform', event => onSnapshot(JSON.parse(event.data)));
  source.addEventListener('patch', event => {
    try {
      onSnapshot(patched(state.snapshot, JSON.parse(event.data)));
    } catch {
      reconnect(); // a new connection starts with a full snapshot
    }
  });
  source.addEventListener('incident', event => {
    const incident = JSON.parse(event.data);
    const others = (state.incidents ?? []).filter(other => Math.abs(Date.parse(other.begin) - Date.parse(incident.begin)) > SAME_INCIDENT_MS);
    if (state.incidents) change({incidents: [incident, ...others].sort((a, b) => Date.parse(b.begin) - Date.parse(a.begin))});
  });
  source.onerror = reconnect;
  resetSilenceTimer();
}

/** Closes the event stream. */
export function stop() {
  source?.close();
  source = null;
  clearTimeout(timer);
}

function onSnapshot(snapshot) {
  attempts = 0;
  change({snapshot, link: 'live'});
  resetSilenceTimer();
}

function resetSilenceTimer() {
  clearTimeout(timer);
  timer = setTimeout(async () => {
    try {
      onSnapshot(await callApi('GET', '/platform'));
    } catch {
      reconnect();
    }
  }, SILENCE_MS);
}

async function reconnect() {
  stop();
  if (state.link !== 'lost') change({link: 'lost', lostSinceMs: Date.now()});
  const waitMs = RETRY_MS[Math.min(attempts, RETRY_MS.length - 1)];
  attempts += 1;
  timer = setTimeout(async () => {
    try {
      await callApi('GET', '/session');
      listen();
    } catch (failure) {
      if (failure.status === 401) change({session: null});
      else reconnect();
    }
  }, waitMs);
}
