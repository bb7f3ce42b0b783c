// Token management and the audit log.

import {html, nothing} from './lib/lit-html.js';
import {callApi, path} from './api.js';
import {confirm} from './dialog.js';
import {whenLoaded, when} from './parts.js';
import {isDue, redraw} from './store.js';
import {known, t} from './messages.js';

const LINES = 200;
const ROLES = ['viewer', 'operator', 'admin'];
const REFRESH_MS = 5_000;

const view = {tokens: null, audit: null};

/** Renders the page. */
export function accessPage() {
  if (isDue(view, REFRESH_MS)) refresh();
  return html`<h1 class="unseen">${t('page.access')}</h1>
    <section><div class="bar"><h2>${t('tokens')}</h2><button type="button" class="end" @click=${create}>${t('token.new')}</button></div>
      ${whenLoaded(view.tokens, tokens => html`<div class="wide"><table><thead><tr><th scope="col">${t('name')}</th><th scope="col">${t('role')}</th><th></th></tr></thead><tbody>${tokens.map(token => html`
        <tr><th scope="row">${token.name}</th><td>${known('role.', token.role.toLowerCase())}</td><td class="n"><button type="button" class="quiet" @click=${() => remove(token)}>${t('token.remove')}<span class="unseen"> ${token.name}</span></button></td></tr>`)}</tbody></table></div>`)}</section>
    <section><div class="bar"><h2>${t('audit')}</h2><button type="button" class="end" @click=${refresh}>${t('again')}</button></div>
      ${whenLoaded(view.audit, lines => html`<div class="wide"><table><thead><tr>${['time', 'who', 'role', 'from', 'audit.what', 'audit.outcome'].map(key => html`<th scope="col">${t(key)}</th>`)}</tr></thead>
        <tbody>${lines.map(line => html`<tr><td class="n">${when(line.atMs, true)}</td><th scope="row">${line.who || '–'}</th><td>${known('role.', (line.role ?? '').toLowerCase())}</td><td>${line.from}</td><td><code>${line.what}</code></td><td>${line.outcome}</td></tr>`)}</tbody></table></div>`)}</section>`;
}

async function refresh() {
  const refused = failure => failure;
  const [tokens, audit] = await Promise.all([callApi('GET', '/tokens').catch(refused), callApi('GET', '/audit?lines=' + LINES).catch(refused)]);
  Object.assign(view, {tokens, audit});
  redraw();
}

function create() {
  confirm({
    title: t('token.new'),
    consequences: [],
    verb: t('token.create'),
    fields: () => html`<label class="field">${t('token.name')}<input name="name" required maxlength="60" data-first></label>
      <fieldset class="roles"><legend>${t('role')}</legend>${ROLES.map(role => html`<label><input type="radio" name="role" value=${role} ?checked=${role === 'viewer'}>
        <span><strong>${t('role.' + role)}</strong> ${t(`role.${role}.what`)}</span></label>`)}</fieldset>`,
    run: values => callApi('POST', '/tokens', {name: values.get('name').trim(), role: values.get('role')}),
    after: outcome => (outcome?.token ? html`<p>${t('token.once')}</p><p><code class="secret">${outcome.token}</code></p>` : nothing),
    then: refresh,
  });
}

function remove(token) {
  confirm({
    title: t('token.remove.ask', token.name),
    consequences: [t('token.remove.what')],
    verb: t('token.remove'),
    danger: true,
    run: () => callApi('DELETE', path('tokens', token.name)),
    then: refresh,
  });
}
