/** Renders the section of the page for one cluster. */

import {buttons} from './actions.js';
import {element, having} from './dom.js';
import {map} from './map.js';
import {ago, clock, day} from './units.js';

/** A symbol for each status, so that color is not the only indicator. */
const SIGNS = {GOOD: '●', WARNING: '▲', BUSY: '◆', TROUBLE: '■'};

/**
 * @param {string} tone
 * @return {string}
 */
export function sign(tone) {
  return SIGNS[tone] || '?';
}

/**
 * @param {!Card} card
 * @return {!Element}
 */
export function cluster(card) {
  const status = card.status;
  const tone = card.headline.tone;
  const mark = having(element('span.sign', sign(tone)), {'aria-hidden': 'true'});
  return element(
    'section.cluster.' + tone.toLowerCase(),
    element('h2', mark, ' ', status.cluster),
    having(element('p.headline', card.headline.text), {'aria-live': 'polite'}),
    card.outlook.length === 0 ? null : element('p.outlook', card.outlook.join(' ')),
    alerts(status),
    remarks(status),
    recovery(card.recovery, status.at),
    map(status, card.lag),
    otherSite(status),
    facts(status),
    buttons(status),
  );
}

/**
 * @param {!Status} status
 * @return {?Element}
 */
function alerts(status) {
  if (status.alerts.length === 0) {
    return null;
  }
  return element('ul.alerts', status.alerts.map((alert) => element(
    'li.' + alert.severity,
    element('b', alert.severity), ' ', element('code', alert.alert), ' ', alert.text,
    element('small', ' since ' + day(alert.since) + ' (' + ago(alert.since, status.at) + '); ',
      having(element('a', 'runbook'), {href: 'docs/' + alert.runbook})),
  )));
}

/**
 * Lists holds, pending requests and other notes about the cluster.
 * @param {!Status} status
 * @return {?Element}
 */
function remarks(status) {
  const lines = [];
  const {hold, switchover, failover, restart, majorUpgrade, refusal} = status;
  if (hold) {
    lines.push('Automatic failovers were put on hold by ' + hold.author + (hold.until ? ' until ' + day(hold.until) : ' until released')
      + ': ' + hold.reason + (hold.kind === 'AFTER_FAILOVER' ? '' : '; release the hold to end it'));
  }
  if (switchover) {
    lines.push('Switchover' + (switchover.to ? ' to ' + switchover.to : '') + ' requested by ' + switchover.author
      + (switchover.notBefore ? ', scheduled for ' + day(switchover.notBefore) : ''));
  }
  if (failover) {
    lines.push('Failover' + (failover.to ? ' to ' + failover.to : '') + ' forced by ' + failover.author);
  }
  if (restart) {
    lines.push('Rolling restart requested by ' + restart.author);
  }
  if (majorUpgrade) {
    lines.push('Major upgrade: ' + majorUpgrade.text);
  }
  if (refusal) {
    Object.keys(refusal.nodes).sort().forEach((node) => lines.push(node + ': ' + refusal.nodes[node]));
  }
  status.vantages.filter((seen) => seen.alive.length === 0)
    .forEach((seen) => lines.push('No health-monitor is running at vantage ' + seen.vantage));
  Object.keys(status.toReclone).sort()
    .forEach((node) => lines.push(node + ' diverged from the primary\'s timeline in epoch ' + status.toReclone[node] + ' and must be re-cloned'));
  lines.push(...status.notes);
  return lines.length === 0 ? null : element('ul.remarks', lines.map((line) => element('li', line)));
}

/**
 * Lists the other site's nodes, which this site's health-monitors do not probe.
 * @param {!Status} status
 * @return {?Element}
 */
function otherSite(status) {
  const site = status.site;
  if (!site) {
    return null;
  }
  return element('ul.remarks', site.nodes.filter((node) => node.site === site.other).map((node) => element(
    'li', element('b', node.node), ' at site ' + node.site + ': ' + node.state
      + (node.completeUntil ? ', data complete up to ' + clock(node.completeUntil) : '') + '; as of ' + clock(site.at),
  )));
}

/**
 * Renders the steps of the failover or switchover in progress, or the latest one as a collapsed section.
 * @param {?Recovery|undefined} moved
 * @param {string} now
 * @return {?Element}
 */
function recovery(moved, now) {
  if (!moved) {
    return null;
  }
  const way = moved.from + ' → ' + (moved.to || '?');
  const took = moved.steps.reduce((sum, step) => sum + step.tookMillis, 0);
  const steps = element('ol.steps', moved.steps.map((step) => element(
    'li', element('b', step.name), ' ', element('span.took', step.tookMillis.toFixed(0) + ' ms'),
    step.detail ? element('small', ' ' + step.detail) : null,
  )));
  const kind = moved.kind.toLowerCase();
  if (!moved.over) {
    steps.append(element('li.now', element('b', moved.phase.toLowerCase()), ' …'));
    return element('div.recovery.running',
      element('h3', 'Running ' + kind + ' to epoch ' + moved.epoch + ': ' + way), element('p', moved.reason), steps);
  }
  return element('details.recovery',
    element('summary', 'Last ' + kind + ', epoch ' + moved.epoch + ': ' + way + ', ' + moved.phase.toLowerCase() + ' in '
      + took.toFixed(0) + ' ms, ' + ago(moved.began, now) + ' ago'),
    element('p', day(moved.began) + ': ' + moved.reason), steps);
}

/**
 * @param {!Status} status
 * @return {?Element}
 */
function facts(status) {
  const topology = status.topology;
  if (!topology) {
    return null;
  }
  return element('p.facts', 'Epoch ' + topology.epoch + ' since ' + day(topology.since) + ' (' + ago(topology.since, status.at) + '): '
    + topology.why + '. Active failover-coordinator: ' + (status.decider ? status.decider.id : 'none') + '; as of ' + clock(status.at) + '.');
}
