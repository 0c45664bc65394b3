/**
 * @fileoverview The types of the data that the gateway sends, for type-checking the page's JavaScript. They mirror the records
 *     io.pgbaton.gateway.page.Page and io.pgbaton.operations.status.ClusterStatus.
 * @externs
 */

/** @typedef {{text: string, tone: string}} */
var Headline;

/**
 * @typedef {{name: string, tookMillis: number, detail: (string|undefined)}}
 */
var Step;

/**
 * @typedef {{epoch: number, kind: string, from: string, to: (string|undefined), phase: string, over: boolean, reason: string,
 *     began: string, steps: !Array<!Step>}}
 */
var Recovery;

/**
 * @typedef {{node: string, address: string, role: string, region: string, state: string, lagBytes: (number|undefined),
 *     lagSeconds: (number|undefined), upstream: (string|undefined)}}
 */
var NodeLine;

/** @typedef {{pool: string, type: string, target: (string|undefined), state: string}} */
var PoolLine;

/** @typedef {{vantage: string, alive: !Array<string>}} */
var VantageLine;

/** @typedef {{alert: string, severity: string, text: string, runbook: string, since: string}} */
var Alert;

/** @typedef {{epoch: number, since: string, why: string}} */
var Topology;

/** @typedef {{kind: string, author: string, reason: string, until: (string|undefined)}} */
var Hold;

/** @typedef {{author: string, dryRun: boolean, to: (string|undefined), notBefore: (string|undefined)}} */
var Order;

/** @typedef {{text: string}} */
var Upgrade;

/** @typedef {{at: string, other: string, nodes: !Array<{node: string, site: string, state: string, completeUntil: (string|undefined)}>}} */
var Site;

/** @typedef {{nodes: !Object<string, string>}} */
var Refusal;

/**
 * @typedef {{cluster: string, at: string, decider: ({id: string}|undefined), topology: (!Topology|undefined),
 *     hold: (!Hold|undefined), refusal: (!Refusal|undefined), switchover: (!Order|undefined), failover: (!Order|undefined),
 *     restart: (!Order|undefined), majorUpgrade: (!Upgrade|undefined), site: (!Site|undefined), toReclone: !Object<string, number>,
 *     nodes: !Array<!NodeLine>, pools: !Array<!PoolLine>,
 *     vantages: !Array<!VantageLine>, alerts: !Array<!Alert>, notes: !Array<string>}}
 */
var Status;

/** @typedef {{headline: !Headline, outlook: !Array<string>, lag: !Object<string, !Array<?number>>, status: !Status,
 *     recovery: (!Recovery|undefined)}} */
var Card;

/** @typedef {{name: string, format: string, since: (string|undefined), trouble: (string|undefined)}} */
var Receiver;

/** @typedef {{id: string, time: string, cluster: string, type: string, text: string, detail: string}} */
var EventLine;

/**
 * @typedef {{at: string, gateway: string, etcd: boolean, kafka: boolean, clusters: !Array<!Card>, receivers: !Array<!Receiver>,
 *     events: !Array<!EventLine>}}
 */
var Page;

/** @typedef {{name: string, authentication: string, roles: !Object<string, string>}} */
var Login;

/**
 * @typedef {{from: string, to: (string|undefined), checks: !Array<{name: string, passed: boolean, detail: string}>,
 *     nodes: (!Array<{node: string, role: string, seen: string, end: (string|undefined)}>|undefined),
 *     seenBytes: (number|undefined), mostBytes: (number|undefined)}}
 */
var Preflight;

/** @typedef {{epoch: (number|undefined), report: !Preflight}} */
var Promotion;

/** @typedef {{stops: !Array<{node: string, step: string, moves: boolean, inPlace: boolean, pending: !Array<string>}>}} */
var RollingRestart;

/**
 * @typedef {{id: string, time: string, type: string, dryRun: boolean, author: string, authentication: string, reason: (string|undefined),
 *     summary: string, result: string, detail: (string|undefined),
 *     details: {switchover: (!Promotion|undefined), failover: (!Promotion|undefined), restart: (!RollingRestart|undefined)},
 *     progress: ({serviceRunning: boolean, recovery: {epoch: number, steps: !Array<!Step>}, refusal: {epoch: number, reason: string}}|undefined)}}
 */
var Operation;

/**
 * @typedef {{label: string, path: string, role: string, text: string, dangerous: (boolean|undefined), offered: function(!Status): boolean,
 *     fields: (function(!Status): !Array<!Element>|undefined), fixed: (function(!Status): !Object|undefined),
 *     accept: (function(!Operation, !Object, !Status): !Object|undefined)}}
 */
var Action;

/** @typedef {{cluster: string, id: string, title: string}} */
var Followed;
