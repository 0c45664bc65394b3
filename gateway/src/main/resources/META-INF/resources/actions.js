/** Defines the operations that the console offers, and renders their buttons. */

import {element, having} from './dom.js';
import {hasRole} from './login.js';

/**
 * The operations by name. An operation with `accept` has a dry run, and that function returns the fields with which the real request
 * refers to what the dry run has shown.
 * @const {!Object<string, !Action>}
 */
export const ACTIONS = {
  switchover: {
    label: 'Switch over', path: 'switchovers', role: 'operator',
    text: 'Moves the primary role to another node. Clients of the pools wait briefly.',
    offered: (status) => !pending(status.switchover),
    fields: (status) => [nodes('to', 'New primary', 'the best standby', standbys(status))],
    accept: (dryRun, options, status) => ({to: dryRun.details.switchover.report.to, epoch: status.topology?.epoch}),
  },
  cancelSwitchover: {
    label: 'Cancel switchover', path: 'cancellations', role: 'operator',
    text: 'Cancels the requested switchover, unless it has started.',
    offered: (status) => pending(status.switchover),
    fixed: (status) => ({operation: 'switchover'}),
  },
  restart: {
    label: 'Restart', path: 'restarts', role: 'operator',
    text: 'Restarts the nodes one at a time.',
    offered: (status) => !pending(status.restart),
    fields: (status) => [nodes('node', 'Nodes', 'all with settings that are pending a restart', status.nodes)],
    accept: (dryRun, options, status) => ({...options, epoch: status.topology?.epoch}),
  },
  cancelRestart: {
    label: 'Cancel restart', path: 'cancellations', role: 'operator',
    text: 'The current node finishes its restart, and no other node is restarted.',
    offered: (status) => pending(status.restart),
    fixed: (status) => ({operation: 'restart'}),
  },
  hold: {
    label: 'Hold', path: 'holds', role: 'operator',
    text: 'Prevents failovers and switchovers. If the primary fails during the hold, it is not replaced.',
    offered: (status) => status.hold?.kind !== 'OPERATOR',
    fields: (status) => [choice('duration', 'Duration', [['30m', '30 minutes'], ['2h', '2 hours'], ['8h', '8 hours'], ['', 'until released']])],
  },
  release: {
    label: 'Release', path: 'releases', role: 'operator',
    text: 'Ends the hold, so that failovers and switchovers can start again.',
    offered: (status) => Boolean(status.hold),
    fixed: (status) => ({ack: status.hold?.kind !== 'OPERATOR'}),
  },
  backup: {
    label: 'Back up', path: 'backups', role: 'operator',
    text: 'Takes a backup now, regardless of the schedule.',
    offered: (status) => true,
    fields: (status) => [checkbox('incremental', 'Copy only the changes since the previous backup (pgBackRest)')],
  },
  drill: {
    label: 'Run restore drill', path: 'drills', role: 'operator',
    text: 'Restores the latest backup to a temporary copy, verifies the copy, and deletes it.',
    offered: (status) => true,
  },
  failover: {
    label: 'Force failover', path: 'failovers', role: 'admin', dangerous: true,
    text: 'Promotes a standby when the automatic failover is refused. Acknowledged commits can be lost.',
    // A dry run would replace the request of a forced failover that is running.
    offered: (status) => !pending(status.failover),
    fields: (status) => [nodes('to', 'New primary', 'the best standby', standbys(status)),
      checkbox('fenced', 'The old primary is powered off, or isolated from clients and standbys')],
    accept: (dryRun, options, status) => ({accept: dryRun.id}),
  },
};

/**
 * Renders a cluster's buttons. The page's click handler reads their data attributes.
 * @param {!Status} status
 * @return {!Element}
 */
export function buttons(status) {
  const button = (name, label) => having(element('button', label), {'data-key': name, 'data-action': name, 'data-cluster': status.cluster});
  const offered = Object.keys(ACTIONS).filter((name) => ACTIONS[name].offered(status)).map((name) => {
    const action = ACTIONS[name];
    const made = button(name, action.label + '…');
    made.classList.toggle('danger', Boolean(action.dangerous));
    return hasRole(status.cluster, action.role) ? made : having(made, {disabled: '', title: 'Needs the role ' + action.role});
  });
  return element('div.actions', offered, button('audit', 'Audit log'),
    hasRole(status.cluster, 'operator') ? null : element('small', 'Operations need the role operator.'));
}

/**
 * @param {!Order|undefined} request
 * @return {boolean}
 */
function pending(request) {
  return request !== undefined && !request.dryRun;
}

/**
 * @param {!Status} status
 * @return {!Array<!NodeLine>}
 */
function standbys(status) {
  return status.nodes.filter((node) => node.role === 'standby');
}

/**
 * @param {string} name
 * @param {string} label
 * @param {string} fallback the description of the default
 * @param {!Array<!NodeLine>} candidates
 * @return {!Element}
 */
function nodes(name, label, fallback, candidates) {
  return choice(name, label, [['', fallback], ...candidates.map((node) => [node.node, node.node])]);
}

/**
 * @param {string} name
 * @param {string} label
 * @param {!Array<!Array<string>>} options pairs of a value and its text
 * @return {!Element}
 */
function choice(name, label, options) {
  return element('label', label, having(element('select', options.map(([value, text]) => having(element('option', text), {value}))), {name}));
}

/**
 * @param {string} name
 * @param {string} label
 * @return {!Element}
 */
function checkbox(name, label) {
  return element('label.check', having(element('input'), {type: 'checkbox', name}), label);
}
