// Keeps what people type until it is saved: on the server, and in the browser while there is no connection.

/**
 * Text that the server does not have yet.
 * @typedef {{ writer: string, to: string, body: string, page: string, at: number }} Waiting The person's id, the address for the text, the form,
 *   its page, and the time.
 */

const { writer = '', keep = '', states = '', page = '' } = document.body.dataset;
const [onTheServer, inTheBrowser, offline, notSent, noAnswer, serverIsFull] = states.split('|');
const insufficientStorage = 507;
const prefix = 'desk:';
const month = 30 * 24 * 3600 * 1000;

let isLeaving = false;
window.addEventListener('beforeunload', () => (isLeaving = true));
// The page stays after a download, for example.
window.addEventListener('input', () => (isLeaving = false));

// A page is not opened again under the hands of somebody who has begun to type.
let hasInput = false;
window.addEventListener('input', () => (hasInput = true));

/** Opens the page again with a GET request. A reload would ask whether to submit the form again. */
const openAgain = () => location.replace(location.pathname + location.search);

/** A number for a form, as the server makes them. */
const newNumber = () => [...crypto.getRandomValues(new Uint8Array(8))].map((it) => it.toString(16).padStart(2, '0')).join('');

/**
 * Writes to the browser's storage, which can be full or forbidden.
 * @param {string} name
 * @param {Waiting} text
 */
function remember(name, text) {
  try {
    localStorage.setItem(name, JSON.stringify(text));
  } catch {
    // The server still gets it.
  }
}

/**
 * Sends a text to the server, and forgets it here when it has arrived.
 * @param {string} name
 * @param {Waiting} text
 * @param {AbortSignal} [signal]
 * @returns {Promise<string | number | undefined>} `ulagret` if it is kept now, and not finished; the status if the server refused it, for example after the
 *   session ended; undefined without a connection.
 */
async function deliver(name, text, signal) {
  // Browsers send more only while the page is open.
  const isSmall = text.body.length < 6e4;
  const answer = await fetch(text.to, { method: 'POST', body: new URLSearchParams(text.body), keepalive: isSmall, signal }).catch(() => null);
  if (!answer) return undefined;
  if (!answer.ok) return answer.status;
  // The next page may have been made before the text arrived. It notices that only if the text is still here.
  if (!isLeaving && localStorage.getItem(name) === JSON.stringify(text)) localStorage.removeItem(name);
  return answer.text().catch(() => '');
}

/** The texts of this person that wait for a connection. Those of others stay, unless others use this computer. */
function waiting() {
  /** @type {[string, Waiting][]} */
  const own = [];
  for (const name of Object.keys(localStorage).filter((it) => it.startsWith(prefix))) {
    const text = fromBefore(name, JSON.parse(localStorage.getItem(name) ?? '{}'));
    if (text?.writer === writer) own.push([name, text]);
    else if (text && (localStorage.getItem('desk-shared') || text.at < Date.now() - month)) localStorage.removeItem(name);
  }
  return own;
}

/**
 * Reads what version 0.3 stored in the browser only: `values` of the form for `to` on the page `at`.
 * @param {string} name
 * @param {any} stored
 * @returns {Waiting | null} Null for a text of another organisation.
 */
function fromBefore(name, stored) {
  if (!stored.values) return stored;
  if (!keep || !stored.at?.startsWith(keep.replace(/ulagret$/, ''))) return null;
  const names = Object.keys(stored.values).map((it) => `${it}=00000000`);
  const origin = [stored.at, `${stored.to}#${name.slice(prefix.length)}`, '', ...names].join('|');
  const body = `${new URLSearchParams({ ...stored.values, nr: newNumber(), opphav: origin })}`;
  const text = { writer, to: `${keep}?tur=1`, page: stored.at, at: Date.now(), body };
  remember(name, text);
  return text;
}

/** Sends everything that waits. Returns whether this page was opened too early to show one of the texts. */
async function deliverAll() {
  const home = keep.replace(/.ulagret$/, '');
  const isMissing = await Promise.all(
    waiting().map(async ([name, text]) => {
      const isKept = (await deliver(name, text)) === 'ulagret';
      return isKept && [text.page, home, `${home}/saker`].includes(page) && !document.querySelector(`[name=nummer][value="${name.split(':')[1]}"]`);
    }),
  );
  return isMissing.includes(true);
}

/**
 * A form whose input is kept. `isCutOff` says whether its input did not arrive last time; `hold` says that it was not submitted.
 * `flush` sends its input at once, so that the next page has it; `isUnsent` says whether there is input that no `flush` has delivered.
 * @typedef {{ form: HTMLFormElement, store: () => void, send: () => void, renew: () => void, isCutOff: () => boolean,
 *   hold: () => void, submit: (button: HTMLElement | null) => void, flush: (signal: AbortSignal) => Promise<void>,
 *   isUnsent: () => boolean, hasInput: () => boolean }} Kept
 */

/** @type {Kept[]} */
const kept = [];

/**
 * Keeps the input of a form.
 * @param {HTMLFormElement} form
 */
function keepTyped(form) {
  const origin = form.elements.namedItem('opphav');
  const number = form.elements.namedItem('nr');
  // Nothing to type.
  if (!(origin instanceof HTMLInputElement) || !(number instanceof HTMLInputElement)) return;
  const state = Object.assign(document.createElement('p'), { className: 'by' });
  state.setAttribute('role', 'status');
  form.append(state);
  let turn = 0;
  let timer = 0;
  let isTyped = false;
  let isCutOff = false;
  let isHeld = false;
  let inputs = 0;
  let flushedInputs = 0;
  // A browser without a network says that it is offline, although it can reach a server on its own machine.
  let isServerReached = false;

  /** @returns {[string, Waiting]} */
  const store = () => {
    clearTimeout(timer);
    isTyped = false;
    turn += 1;
    const names = new Set(['nr', 'opphav', ...origin.value.split('|').slice(3).map((it) => it.slice(0, -9))]);
    const fields = [...new FormData(form)].filter(([name, value]) => names.has(name.replace(/^(min|deres)-|~html/, '')) && typeof value === 'string');
    const body = `${new URLSearchParams(/** @type {[string, string][]} */ (fields))}`;
    const text = { writer, to: `${keep}?tur=${turn}`, page: origin.value.split('|')[0], at: Date.now(), body };
    const name = `${prefix}${number.value}:${form.dataset.keep}`;
    remember(name, text);
    return [name, text];
  };
  /** @param {AbortSignal} [signal] */
  const send = async (signal) => {
    const answer = await deliver(...store(), signal);
    const arrived = typeof answer === 'string';
    isCutOff = answer === undefined;
    state.classList.toggle('saved', arrived && !isHeld);
    if (isHeld) state.textContent = navigator.onLine ? noAnswer : notSent;
    else if (answer === insufficientStorage) state.textContent = serverIsFull;
    else state.textContent = arrived ? onTheServer : isCutOff ? offline : inTheBrowser;
    if (!arrived && !isTyped) timer = setTimeout(send, 10_000);
    return arrived;
  };
  form.addEventListener('input', () => {
    inputs += 1;
    isTyped = true;
    isHeld = false;
    clearTimeout(timer);
    timer = setTimeout(send, 1000);
  });
  kept.push({
    form,
    store: () => isTyped && store(),
    send: () => isTyped && send(),
    flush: async (signal) => {
      const sentInputs = inputs;
      if (sentInputs > flushedInputs && (await send(signal))) flushedInputs = sentInputs;
    },
    isUnsent: () => inputs > flushedInputs,
    hasInput: () => inputs > 0,
    renew: () => (number.value = newNumber()),
    isCutOff: () => !isServerReached && (isCutOff || !navigator.onLine),
    hold: () => {
      isHeld = true;
      send();
    },
    submit: (button) => {
      isCutOff = false;
      isServerReached = true;
      if (button) button.click();
      else form.submit();
      isServerReached = false;
    },
  });
}

enhance('form[data-keep]', keepTyped);
document.addEventListener('visibilitychange', () => document.hidden && kept.forEach((it) => it.send()));
window.addEventListener('pagehide', () => kept.forEach((it) => it.send()));
document.addEventListener('submit', async (event) => {
  // In case the form does not arrive.
  kept.forEach((it) => it.store());
  const form = /** @type {HTMLFormElement} */ (event.target);
  const typed = kept.find((it) => it.form === form);
  if (typed?.isCutOff()) {
    // The browser's error page would replace the text and a chosen picture.
    event.preventDefault();
    if (await fetch(location.href, { method: 'HEAD' }).catch(() => null)) typed.submit(event.submitter);
    else typed.hold();
    return;
  }
  if (!form.action.endsWith('/logg-ut') || waiting().length === 0) return;
  // After signing out, the server would not take it.
  event.preventDefault();
  await deliverAll();
  form.submit();
});

// A page from the browser's memory shows old data, and after signing out somebody else's.
window.addEventListener('pageshow', async (event) => {
  if (!event.persisted) return;
  // Without a sign-in, nothing says that the same person is still there.
  const isOther = !writer || localStorage.getItem('desk-writer') !== writer;
  document.body.hidden = isOther;
  // The old number may be of a text that was saved.
  kept.forEach((it) => it.renew());
  hasInput = false;
  if (isOther || ((await fetch(location.href, { method: 'HEAD' }).catch(() => null)) && !hasInput)) openAgain();
});

const done = new URLSearchParams(location.search).get('gjort');
if (done === 'innlogget-delt') localStorage.setItem('desk-shared', 'yes');
if (done === 'ute' && localStorage.getItem('desk-shared')) {
  // Leave no data on a shared computer.
  for (const name of Object.keys(localStorage).filter((it) => it.startsWith('desk'))) localStorage.removeItem(name);
}
if (writer || done === 'ute') localStorage.setItem('desk-writer', writer);
if (writer && keep) deliverAll().then((isMissing) => isMissing && !isLeaving && !hasInput && openAgain());
