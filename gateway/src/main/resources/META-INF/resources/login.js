/** Tracks who is signed in, and shows that in the page's header. */

import {ApiError, call} from './api.js';
import {element, having} from './dom.js';

const ROLES = ['viewer', 'operator', 'admin'];

const header = /** @type {!Element} */ (document.getElementById('login'));

/** @type {?Login} */
let login = null;

/**
 * @param {string} cluster
 * @param {string} role
 * @return {boolean} whether the user has at least this role for the cluster
 */
export function hasRole(cluster, role) {
  const roles = login === null ? {} : login.roles;
  return [cluster, '*'].some((name) => ROLES.indexOf(roles[name]) >= ROLES.indexOf(role));
}

/** @return {boolean} whether the user may see all clusters */
export function seesAll() {
  return hasRole('*', 'viewer');
}

/** Reads the login again, because it can expire or be revoked. */
export async function refreshLogin() {
  try {
    const now = /** @type {!Login} */ (await call('login'));
    login = now;
    header.replaceChildren(isAnonymous(now) ? 'Read-only ' : 'Signed in as ' + now.name + ' ', ...links(now));
  } catch (error) {
    if (error instanceof ApiError && error.status === 401) {
      login = null;
      header.replaceChildren('Your login has ended. ', having(element('a', 'Sign in'), {href: './'}));
    }
  }
}

/**
 * @param {!Login} now
 * @return {!Array<!Element>}
 */
function links(now) {
  if (isAnonymous(now)) {
    return [having(element('a', 'Sign in'), {href: 'sign-in-token'})];
  }
  if (now.authentication !== 'oidc') {
    return [];
  }
  const button = element('button', 'Sign out');
  button.addEventListener('click', () => fetch('sign-out', {method: 'POST'}).then(() => location.assign('sign-in.html')));
  return [button];
}

/**
 * @param {!Login} now
 * @return {boolean} whether the login identifies no user
 */
function isAnonymous(now) {
  return ['none', 'shared-token'].includes(now.authentication);
}
