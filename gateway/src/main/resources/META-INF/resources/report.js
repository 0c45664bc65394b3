/** Renders the pre-flight report, progress and result of an operation, and the audit log. */

import {element} from './dom.js';
import {day, size} from './units.js';

const RESULTS = {
  PENDING: 'In progress…', SUCCEEDED: 'Succeeded', UNCHANGED: 'Nothing to do', REFUSED: 'Refused; nothing was changed', FAILED: 'Failed',
  CANCELED: 'Canceled', UNKNOWN: 'The result is unknown',
};

const RESTART_STEPS = {WAITS: 'waiting', RESTARTING: 'restarting', BACK: 'restarted'};

/**
 * @param {!Operation} dryRun a dry run that has ended
 * @return {!Array<?Element>}
 */
export function preflight(dryRun) {
  const passed = dryRun.result === 'SUCCEEDED';
  const listed = Boolean(dryRun.details.switchover?.report || dryRun.details.failover?.report);
  const verdict = passed ? 'No check prevents this operation.' : dryRun.result === 'REFUSED' ? 'The operation would be refused.' : 'The checks did not run.';
  return [element('p.result.' + dryRun.result.toLowerCase(), verdict, dryRun.detail && !listed ? ' ' + dryRun.detail : null), ...plan(dryRun)];
}

/**
 * @param {!Operation} operation
 * @return {!Array<?Element>}
 */
export function outcome(operation) {
  const {progress, details} = operation;
  const epoch = (details?.switchover || details?.failover)?.epoch;
  const current = (part) => part !== undefined && part.epoch === epoch;
  return [
    element('p.result.' + operation.result.toLowerCase(), RESULTS[operation.result], operation.detail ? ': ' + operation.detail : null),
    progress && !progress.serviceRunning ? element('p.error', 'The service that executes this operation is not running.') : null,
    progress && current(progress.recovery) ? element('p', 'Completed steps: ' + progress.recovery.steps.map((step) => step.name).join(', ')) : null,
    progress && current(progress.refusal) ? element('p', 'Waiting: ' + progress.refusal.reason) : null,
    ...(details ? plan(operation) : []),
  ];
}

/**
 * @param {!Operation} operation
 * @return {!Array<?Element>}
 */
function plan(operation) {
  const {switchover, failover, restart} = operation.details;
  if (restart) {
    return restart.stops.length > 0 ? [table(['Node', 'State', 'Method', 'Pending settings'], restart.stops.map((stop) => [stop.node, RESTART_STEPS[stop.step],
      stop.moves ? 'after a switchover' : stop.inPlace ? 'in place, which disconnects its clients' : 'as a standby', stop.pending.join(', ') || 'none']))]
      : [operation.dryRun && operation.result === 'SUCCEEDED' ? element('p', 'No setting is pending a restart.') : null];
  }
  const report = (switchover || failover)?.report;
  if (!report) {
    return [];
  }
  return [
    element('h3', report.from + ' → ' + (report.to || 'no candidate')),
    failover ? element('p.loss', dataLoss(report)) : null,
    element('ul.checks', report.checks.map((check) => element('li.' + (check.passed ? 'passed' : 'failed'),
      element('span', check.passed ? 'ok' : 'failed'), element('b', check.name), element('span', check.detail)))),
    report.nodes ? table(['Node', 'Role', 'Last seen', 'End of WAL'], report.nodes.map((line) => [line.node, line.role, line.seen, line.end || 'unknown'])) : null,
  ];
}

/**
 * @param {!Preflight} report
 * @return {string}
 */
function dataLoss(report) {
  if (report.mostBytes === 0) {
    return 'Possible data loss: no acknowledged commits.';
  }
  const bytes = (count) => count === undefined ? 'unknown' : size(count);
  return 'Possible data loss: WAL seen only on other nodes: ' + bytes(report.seenBytes) + '; maximum: ' + bytes(report.mostBytes) + '.';
}

/**
 * @param {!Array<!Operation>} entries oldest first
 * @return {!Element}
 */
export function auditLog(entries) {
  return entries.length === 0 ? element('p.empty', 'No operation has been recorded.') : table(['Time', 'Operation', 'Author', 'Result', 'Reason', 'Details'],
    [...entries].reverse().map((entry) => [day(entry.time), entry.type, entry.author + ' (' + entry.authentication + ')', entry.result.toLowerCase(),
      entry.reason || '', [entry.summary, entry.detail].filter(Boolean).join('; ')]));
}

/**
 * @param {!Array<string>} headings
 * @param {!Array<!Array<string>>} rows
 * @return {!Element}
 */
function table(headings, rows) {
  return element('div.table', element('table', element('thead', element('tr', headings.map((text) => element('th', text)))),
    element('tbody', rows.map((cells) => element('tr', cells.map((text) => element('td', text)))))));
}
