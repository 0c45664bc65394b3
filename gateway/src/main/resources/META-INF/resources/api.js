/** Calls the gateway's API. */

const POLL_MILLIS = 300;

/** The time after which an operation that no service has picked up is canceled, as the command does. */
const START_MILLIS = 20000;

/** An error response, or no response. */
export class ApiError extends Error {
  /**
   * @param {number} status the HTTP status; 0 if there was no response
   * @param {string} message
   */
  constructor(status, message) {
    super(message);
    /** @const {number} */
    this.status = status;
  }

  /** @return {boolean} whether the same request may succeed later */
  isTemporary() {
    return this.status === 0 || this.status >= 502;
  }
}

/**
 * @param {string} path relative to api/v1/
 * @param {!RequestInit=} options
 * @return {!Promise<?>} the parsed response
 */
export async function call(path, options) {
  const response = await fetch('api/v1/' + path, options).catch(() => {
    throw new ApiError(0, 'The gateway is unreachable.');
  });
  const body = /** @type {?} */ (await response.json().catch(() => null));
  if (!response.ok || body === null) {
    throw new ApiError(response.status, body?.['detail'] || 'The gateway responded with HTTP status ' + response.status + '.');
  }
  return body;
}

/** @return {string} a new idempotency key */
export function newKey() {
  return crypto.getRandomValues(new Uint32Array(4)).join('-');
}

/**
 * Requests an operation.
 * @param {string} cluster
 * @param {string} path
 * @param {!Object} body
 * @param {string} key the idempotency key
 * @return {!Promise<!Operation>}
 */
export function submit(cluster, path, body, key) {
  return call('clusters/' + cluster + '/' + path,
    {method: 'POST', headers: {'Content-Type': 'application/json', 'Idempotency-Key': key}, body: JSON.stringify(body)});
}

/**
 * Polls an operation until it ends, also across an outage of the gateway.
 * @param {string} cluster
 * @param {string} id
 * @param {function(?Operation): boolean} update receives each state, or null during an outage; returns false to stop
 * @return {!Promise<?Operation>} the last state
 */
export async function follow(cluster, id, update) {
  let cancelAt = Date.now() + START_MILLIS;
  for (;;) {
    const operation = /** @type {?Operation} */ (await call('clusters/' + cluster + '/operations/' + id).catch((error) => {
      if (error instanceof ApiError && error.isTemporary()) {
        return null;
      }
      throw error;
    }));
    if (!update(operation) || (operation !== null && operation.result !== 'PENDING')) {
      return operation;
    }
    if (Date.now() > cancelAt) {
      cancelAt = Infinity;
      // The gateway refuses this request if the operation has started.
      await submit(cluster, 'cancellations', {operation: id, ifNotStarted: true, reason: 'not started in time'}, newKey()).catch(() => null);
    }
    await new Promise((resolve) => setTimeout(resolve, POLL_MILLIS));
  }
}
