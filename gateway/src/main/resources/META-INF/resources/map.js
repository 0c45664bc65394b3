/** Draws a cluster's topology: the pools' targets, the replication tree, and each standby's lag. */

import {drawing, element, having} from './dom.js';
import {size} from './units.js';

/** The node states that need no attention. */
const AS_IT_SHOULD_BE = ['writable', 'streaming'];

/** The minimum range of the lag graph's vertical axis. A greater lag extends the range. */
const LEAST_SECONDS = 10;

const MINUTES = 60;
const HEIGHT = 20;

/**
 * @param {!Status} status
 * @param {!Object<string, !Array<?number>>} lag
 * @return {!Element}
 */
export function map(status, lag) {
  const shown = new Set();
  /**
   * @param {!NodeLine} node
   * @return {!Element}
   */
  const branch = (node) => {
    shown.add(node.node);
    const fed = status.nodes.filter((other) => other.upstream === node.node && !shown.has(other.node));
    return element('li', box(node, status, lag[node.node] || []),
      fed.length === 0 ? null : element('ul', fed.map(branch)));
  };
  const first = status.nodes.filter((node) => node.role.startsWith('primary')).map(branch);
  const apart = status.nodes.filter((node) => !shown.has(node.node) && node.upstream === undefined).map(branch);
  status.nodes.filter((node) => !shown.has(node.node)).forEach((node) => apart.push(branch(node)));
  const lost = status.pools.filter((pool) => status.nodes.every((node) => node.address !== pool.target)).map(clients);
  return element('div.map', lost, element('ul', first), apart.length === 0 ? null : element('ul.apart', apart));
}

/**
 * @param {!NodeLine} node
 * @param {!Status} status
 * @param {!Array<?number>} minutes
 * @return {!Element}
 */
function box(node, status, minutes) {
  const odd = AS_IT_SHOULD_BE.includes(node.state) ? '' : '.odd';
  const led = status.pools.filter((pool) => pool.target === node.address).map(clients);
  return element('div.node' + odd, led,
    element('b', node.node), ' ', element('span.role', node.role), ' ', element('span.state', node.state), ' ',
    node.lagBytes === undefined ? null : element('span.lag', lag(node)), curve(minutes),
    element('small', ' ' + node.address + (node.region === '-' ? '' : ', ' + node.region)));
}

/**
 * @param {!PoolLine} pool
 * @return {!Element}
 */
function clients(pool) {
  return element('div.pool' + (pool.state === 'serving' ? '' : '.odd'),
    'Clients via pool ', element('b', pool.pool), ' (' + pool.type + '): ' + pool.state);
}

/**
 * @param {!NodeLine} node
 * @return {string}
 */
function lag(node) {
  const behind = node.lagBytes || 0;
  const seconds = node.lagSeconds === undefined || behind === 0 ? '' : ', ' + Math.max(0, node.lagSeconds).toFixed(1) + ' s';
  return behind === 0 ? 'caught up' : size(behind) + seconds + ' behind';
}

/**
 * Draws a graph of a node's replication lag in seconds over the last hour.
 * @param {!Array<?number>} minutes
 * @return {?Element}
 */
function curve(minutes) {
  const known = minutes.filter((seconds) => seconds !== null);
  if (known.length < 2) {
    return null;
  }
  const most = Math.max(...known);
  const top = Math.max(most, LEAST_SECONDS);
  const from = MINUTES - minutes.length;
  const path = minutes.map((seconds, i) => seconds === null ? ''
    : (i === 0 || minutes[i - 1] === null ? 'M' : 'L') + (from + i) + ' ' + (HEIGHT - 1 - seconds / top * (HEIGHT - 2)).toFixed(1));
  const told = 'up to ' + most.toFixed(1) + ' s behind in the last ' + minutes.length + ' min';
  const line = having(drawing('path'), {d: path.join('')});
  return having(drawing('svg', line),
    {'viewBox': '0 0 ' + MINUTES + ' ' + HEIGHT, 'role': 'img', 'aria-label': told, 'class': 'curve'});
}
