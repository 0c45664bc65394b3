/** The dialog that checks an operation, asks for a reason, requests the operation and follows it. */

import {ACTIONS} from './actions.js';
import {call, follow, newKey, submit} from './api.js';
import {become, element, having} from './dom.js';
import {auditLog, outcome, preflight} from './report.js';

/** The session storage key of the operation that the dialog follows, so that it continues after a reload. */
const FOLLOWED = 'pgbaton.operation';

const AUDIT_ENTRIES = 200;

const storage = window.sessionStorage;

const dialog = /** @type {!HTMLDialogElement} */ (document.getElementById('dialog'));
dialog.addEventListener('close', () => storage.removeItem(FOLLOWED));

/**
 * Opens the dialog for an operation.
 * @param {string} name a key of ACTIONS
 * @param {!Card} card
 */
export function prepare(name, card) {
  const action = ACTIONS[name];
  const status = card.status;
  const cluster = status.cluster;
  const title = action.label + ': ' + cluster;
  const options = /** @type {!HTMLFieldSetElement} */ (element('fieldset', action.fields ? action.fields(status) : null));
  const report = liveRegion(element('p', 'Current state: ' + card.headline.text), ...card.outlook.map((line) => element('small', line + ' ')));
  const reason = input({name: 'reason', maxlength: '1000', autofocus: ''});
  const confirmation = input({name: 'confirm'});
  const error = having(element('p.error'), {role: 'alert'});
  const start = /** @type {!HTMLButtonElement} */ (having(element('button.primary' + (action.dangerous ? '.danger' : ''), action.label), {type: 'submit'}));
  const form = element('form', element('p', action.text), options, report, element('label', 'Reason', reason),
    action.dangerous ? element('label', 'Type the cluster\'s name to confirm', confirmation) : null, error, element('div.actions', start, closeButton()));

  /** @type {?Operation} */
  let dryRun = null;
  let busy = false;
  // A repeated click reuses the key, so an operation whose response was lost does not run twice.
  let key = newKey();

  const update = () => {
    options.disabled = busy;
    start.disabled = busy || reason.value.trim() === '' || (Boolean(action.dangerous) && confirmation.value !== cluster)
      || (Boolean(action.accept) && dryRun?.result !== 'SUCCEEDED');
  };
  const exclusively = (work) => {
    busy = true;
    error.textContent = '';
    update();
    work().catch((failure) => {
      error.textContent = failure.message;
    }).finally(() => {
      busy = false;
      update();
    });
  };
  const check = async () => {
    dryRun = null;
    report.replaceChildren(element('p', 'Running the pre-flight checks…'));
    try {
      const requested = await submit(cluster, action.path, {...values(options), dryRun: true}, newKey());
      dryRun = await follow(cluster, requested.id, () => true);
    } finally {
      report.replaceChildren(element('div', dryRun === null ? null : preflight(dryRun)));
    }
  };
  const request = async () => {
    const body = action.accept && dryRun !== null ? action.accept(dryRun, values(options), status) : {...values(options), ...action.fixed?.(status)};
    const requested = await submit(cluster, action.path, {...body, reason: reason.value.trim()}, key);
    watch({cluster, id: requested.id, title});
  };

  form.addEventListener('input', () => {
    key = newKey();
    update();
  });
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    exclusively(request);
  });
  open(title, form);
  update();
  if (action.accept) {
    options.addEventListener('change', () => exclusively(check));
    exclusively(check);
  }
}

/**
 * Opens the dialog with a cluster's audit log.
 * @param {string} cluster
 */
export function showAuditLog(cluster) {
  const entries = liveRegion(element('p', 'Loading…'));
  open('Audit log: ' + cluster, element('div.audit', entries,
    element('div.actions', closeButton(), element('small', 'The newest ' + AUDIT_ENTRIES + ' entries are shown; pgbaton audit lists all.'))));
  call('clusters/' + cluster + '/audit?limit=' + AUDIT_ENTRIES).then(auditLog, (failure) => element('p.error', String(failure['message'])))
    .then((content) => entries.replaceChildren(content));
}

/** Continues to follow the operation that the dialog showed before the page was reloaded. */
export function resume() {
  const saved = storage.getItem(FOLLOWED);
  if (saved !== null) {
    watch(/** @type {!Followed} */ (JSON.parse(saved)));
  }
}

/** @param {!Followed} followed */
function watch(followed) {
  storage.setItem(FOLLOWED, JSON.stringify(followed));
  const report = liveRegion();
  open(followed.title, element('div.followed', report,
    element('div.actions', closeButton(), element('small', 'Closing this dialog does not stop the operation.'))));
  follow(followed.cluster, followed.id, (operation) => {
    become(report, liveRegion(...(operation === null ? [element('p.error', 'The gateway or etcd is unreachable; the operation may continue.')] : outcome(operation))));
    return dialog.open && report.isConnected;
  }).catch((failure) => report.replaceChildren(element('p.error', String(failure['message']))));
}

/**
 * @param {string} title
 * @param {!Element} content
 */
function open(title, content) {
  dialog.replaceChildren(having(element('h2', title), {id: 'dialog-title'}), content);
  if (!dialog.open) {
    dialog.showModal();
  }
}

/**
 * @param {...?Element} children
 * @return {!Element}
 */
function liveRegion(...children) {
  return having(element('div.report', ...children), {'aria-live': 'polite'});
}

/**
 * @param {!Object<string, string>} attributes
 * @return {!HTMLInputElement}
 */
function input(attributes) {
  return /** @type {!HTMLInputElement} */ (having(element('input'), {...attributes, autocomplete: 'off'}));
}

/** @return {!Element} */
function closeButton() {
  const button = having(element('button.close', 'Close'), {type: 'button'});
  button.addEventListener('click', () => dialog.close());
  return button;
}

/**
 * Returns the options that differ from their defaults, as fields of a request.
 * @param {!Element} options
 * @return {!Object}
 */
function values(options) {
  const fields = /** @type {!Array<!HTMLInputElement>} */ ([...options.querySelectorAll('[name]')]);
  return Object.fromEntries(fields.map((field) => [field.name, field.type === 'checkbox' ? field.checked : field.value]).filter(([, value]) => value));
}
