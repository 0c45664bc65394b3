/** Subscribes to the gateway's updates and renders the page. */

import {cluster, sign} from './cluster.js';
import {prepare, resume, showAuditLog} from './dialog.js';
import {become, element, having} from './dom.js';
import {refreshLogin, seesAll} from './login.js';
import {ago, clock, day} from './units.js';

/** The time without an update after which the connection counts as lost. The gateway sends one every two seconds. */
const SILENT_MILLIS = 5000;

const page = /** @type {!Element} */ (document.getElementById('page'));
const connection = /** @type {!Element} */ (document.getElementById('connection'));

/** @type {?EventSource} */
let source = null;
/** @type {?Page} */
let shown = null;
let heardAt = Date.now();

/** Opens the update stream, or closes it while the page is hidden, because browsers allow few connections per host. */
function follow() {
  if (source !== null) {
    source.close();
    source = null;
  }
  if (document.hidden) {
    return;
  }
  heardAt = Date.now();
  source = new EventSource('api/v1/watch');
  source.addEventListener('open', refreshLogin);
  source.addEventListener('error', refreshLogin);
  source.onmessage = (message) => {
    heardAt = Date.now();
    shown = /** @type {!Page} */ (JSON.parse(message.data));
    show(shown);
    tellConnection();
  };
}

/** @param {!Page} now */
function show(now) {
  const fresh = element('main', outages(now),
    now.clusters.length === 0 && now.etcd
      ? element('p.empty', seesAll() ? 'No cluster is declared yet. To add one, run: pgbaton apply -f cluster.yaml'
        : 'Your login has no role for any cluster.') : null,
    now.clusters.map(cluster), receivers(now), events(now));
  fresh.id = 'page';
  become(page, fresh);
  const worst = now.clusters.length === 0 ? '' : sign(now.clusters[0].headline.tone) + ' ';
  document.title = worst + 'pgbaton';
}

/**
 * @param {!Page} now
 * @return {!Array<!Element>}
 */
function outages(now) {
  const lines = [];
  if (!now.etcd) {
    lines.push('This gateway cannot reach etcd, so it shows only what the health-monitors observe.'
      + ' Start the etcd members, or correct pgbaton.etcd.endpoints.');
  }
  if (!now.kafka) {
    lines.push('Kafka is unreachable: the events below are out of date, but everything else is current.'
      + ' Start Kafka, or correct kafka.bootstrap.servers.');
  }
  return lines.map((line) => element('p.outage', line));
}

/**
 * @param {!Page} now
 * @return {?Element}
 */
function receivers(now) {
  if (now.receivers.length === 0) {
    return null;
  }
  return element('section.receivers', element('h2', 'Alert receivers'), element('ul', now.receivers.map((told) => element(
    'li' + (told.trouble ? '.odd' : ''), element('b', told.name), ' (' + told.format + ') ',
    told.trouble ? 'has been failing since ' + day(told.since || now.at) + ': ' + told.trouble
      : told.since ? 'accepted the last message' : 'has not been sent any alerts yet',
  ))));
}

/**
 * @param {!Page} now
 * @return {!Element}
 */
function events(now) {
  return element('section.events', element('h2', 'Recent events'),
    now.events.length === 0 ? element('p.empty', 'No events.') : element('ol', now.events.map((event) => having(element('li',
      element('details',
        element('summary', element('time', day(event.time)), ' ',
          now.clusters.length > 1 ? element('b', event.cluster + ' ') : null, event.text),
        element('p', element('code', event.type), ' ', event.detail)),
    ), {'data-key': event.id}))));
}

function tellConnection() {
  const silent = Date.now() - heardAt > SILENT_MILLIS;
  document.body.classList.toggle('silent', silent);
  if (!silent) {
    connection.textContent = shown === null ? 'connecting…' : 'live from ' + shown.gateway + ', ' + clock(shown.at);
  } else {
    const old = shown === null ? 'no data has been received yet'
      : 'the data shown is ' + ago(shown.at, new Date().toISOString()) + ' old';
    connection.textContent = 'the gateway is unreachable: ' + old;
  }
}

page.addEventListener('click', (event) => {
  const button = /** @type {!Element} */ (event.target);
  const action = button.getAttribute('data-action');
  const card = shown?.clusters.find((one) => one.status.cluster === button.getAttribute('data-cluster'));
  if (card && action === 'audit') {
    showAuditLog(card.status.cluster);
  } else if (card) {
    prepare(action, card);
  }
});
document.addEventListener('visibilitychange', follow);
setInterval(() => {
  tellConnection();
  if (source !== null && source.readyState === EventSource.CLOSED) {
    const since = heardAt;
    follow();
    heardAt = since;
  }
}, 1000);
refreshLogin().then(follow);
resume();
