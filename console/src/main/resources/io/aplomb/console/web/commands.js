// The commands of a platform. A machine runs them as the command line would, and the dialog shows their output.

import {html, nothing} from './lib/lit-html.js';
import {callApi, path} from './api.js';
import {confirm} from './dialog.js';
import {may, state} from './store.js';
import {t} from './messages.js';

const POLL_MS = 500;
const MAX_FAILED_POLLS = 20; // outlasts the move of an address

/** Returns the buttons for a machine. */
export function machineCommands({name, node, machine}) {
  if (!machine?.reachable) return [];
  const {nodes, service} = state.snapshot.cluster;
  if (service.maintainedMachine === name || node.state === 'STANDBY') return [button('machine.end', name, ['machines', name, 'end-maintenance'])];
  const possible = node.state === 'ONLINE' && nodes.length > 1 && service.maintainedMachine === '';
  return possible ? [button('machine.begin', name, ['machines', name, 'begin-maintenance'])] : [];
}

/** Renders the buttons for an application. */
export function applicationCommands({name, maintenance}) {
  return html`${button('restart', name, ['applications', name, 'restart'])}
    ${maintenance ? button('page.end', name, ['applications', name, 'end-maintenance']) : button('page.begin', name, ['applications', name, 'begin-maintenance'], {danger: true})}`;
}

/** Renders the button that returns an application to a release. */
export function rollbackCommand(name, release) {
  return button('rollback', name, ['applications', name, 'rollback'], {body: {release}, quiet: true});
}

/** Renders the button for a backup job. */
export function backupCommand(name) {
  return button('backup', name, ['backups', name, 'run'], {quiet: true});
}

function button(key, name, segments, {body, danger, quiet} = {}) {
  const ask = () => confirm({
    title: t(`command.${key}.ask`, name, body?.release),
    consequences: [t(`command.${key}.what`, name)],
    verb: t('command.' + key),
    danger,
    run: (_, report) => run(path(...segments), body, report),
  });
  return may('operator') ? html`<button type="button" class=${quiet ? 'quiet' : ''} @click=${ask}>${t('command.' + key)}${
    quiet ? html`<span class="unseen"> ${body?.release ?? name}</span>` : nothing}</button>` : nothing;
}

async function run(url, body, report) {
  let progress = await callApi('POST', url, body);
  for (let failures = 0; progress.running;) {
    report(progress.lines);
    await new Promise(resume => setTimeout(resume, POLL_MS));
    try {
      progress = await callApi('GET', path('commands', progress.machine, progress.id));
      failures = 0;
    } catch (failure) {
      failures += 1;
      if (failure.status === 404 || failures === MAX_FAILED_POLLS) return {done: null, text: failure.message, lines: progress.lines};
    }
  }
  return progress;
}
