// Client for the console's API.

import {change} from './store.js';
import {t} from './messages.js';

/** A failed API call, with a message and advice for the user. */
export class ApiError extends Error {
  constructor(status, text, advice) {
    super(text);
    this.status = status;
    this.advice = advice ?? '';
  }
}

const TIMEOUT_MS = 60_000; // an action may wait for a cluster to settle
const KEY_FIELD = 'Aplomb-Session-Key';

/** Returns the half of the session's secret that, unlike the cookie, no other port of this host receives. */
export function sessionKey() {
  return localStorage.getItem(KEY_FIELD) ?? '';
}

/**
 * Calls the API and returns the JSON response. A "not done" outcome is returned, not thrown.
 */
export async function callApi(method, path, body, lastAttempt = method !== 'GET') {
  let response;
  try {
    response = await fetch('api/v1' + path, {
      method,
      headers: {[KEY_FIELD]: sessionKey(), ...(body === undefined ? {} : {'Content-Type': 'application/json'})},
      body: body === undefined ? undefined : JSON.stringify(body),
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
  } catch {
    if (!lastAttempt) return callApi(method, path, body, true); // browsers abort requests when the network changes, so retry once
    throw new ApiError(0, t('error.unreachable'), t('error.unreachable.advice'));
  }
  if (response.headers.has(KEY_FIELD)) localStorage.setItem(KEY_FIELD, response.headers.get(KEY_FIELD));
  const text = await response.text();
  let json = null;
  try {
    json = text === '' ? null : JSON.parse(text);
  } catch {
    throw new ApiError(response.status, t('error.answer', response.status), '');
  }
  if (response.ok || typeof json?.done === 'boolean') return json;
  if (response.status === 401 && path !== '/session') change({session: null});
  throw new ApiError(response.status, json?.error ?? t('error.answer', response.status), json?.advice);
}

/** Builds a path from segments, percent-encoding each. */
export function path(...segments) {
  return '/' + segments.map(encodeURIComponent).join('/');
}
