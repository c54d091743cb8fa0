// What all scripts of the desk share. They are joined into one file, so these functions are known from its start.

/**
 * Makes an element.
 * @template {keyof HTMLElementTagNameMap} T
 * @param {T} name
 * @param {NoInfer<Partial<HTMLElementTagNameMap[T]>>} properties
 * @param {Record<string, string>} [attributes] For roles and ARIA, which older browsers lack as properties.
 * @returns {HTMLElementTagNameMap[T]}
 */
function make(name, properties, attributes = {}) {
  const element = Object.assign(document.createElement(name), properties);
  for (const [attribute, value] of Object.entries(attributes)) element.setAttribute(attribute, value);
  return element;
}

/** A place for an error message, which screen readers read aloud. */
function newTrouble() {
  return make('p', { className: 'trouble' }, { role: 'alert' });
}

/**
 * Says once that a script has failed.
 * @param {unknown} error
 */
function sayFailure(error) {
  console.error(error);
  if (document.getElementById('script-failed')) return;
  const message = Object.assign(newTrouble(), { id: 'script-failed', textContent: document.body.dataset.failed });
  document.querySelector('main')?.prepend(message);
}

/**
 * Adds behaviour to elements, also to those that are added later. If that fails for one, the page says so, and the others still get theirs.
 * @template {Element} [T=HTMLElement]
 * @param {string} selector
 * @param {(element: T) => void} start It hides the plain inputs last, so that a failure leaves them usable.
 */
function enhance(selector, start) {
  const startWithin = (/** @type {Element} */ part) => {
    const inner = [...part.querySelectorAll(selector)];
    for (const element of part.matches(selector) ? [part, ...inner] : inner) {
      try {
        start(/** @type {T} */ (element));
      } catch (error) {
        sayFailure(error);
      }
    }
  };
  startWithin(document.documentElement);
  document.addEventListener('added', ({ target }) => target instanceof Element && startWithin(target));
}

/**
 * Gives a new part of the page the behaviour that it would have after a load.
 * @param {Node} part
 */
function enhanceAdded(part) {
  part.dispatchEvent(new Event('added', { bubbles: true }));
}

/**
 * A signal that ends a request. Safari has `AbortSignal.timeout` only from version 16.
 * @param {number} milliseconds
 */
function abortAfter(milliseconds) {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), milliseconds);
  return controller.signal;
}

let gestures = 0;
for (const type of ['pointerdown', 'keydown', 'beforeinput']) window.addEventListener(type, () => gestures++, true);

/** Call it before waiting. Its result says whether the person has neither tapped nor typed since, nor moved the focus. */
function watchIdle() {
  const before = gestures;
  const focused = document.activeElement;
  return () => gestures === before && document.activeElement === focused;
}

// Extensions of the browser have errors of their own.
window.addEventListener('error', ({ filename, error }) => filename.includes('/site/desk.js') && sayFailure(error));
window.addEventListener('unhandledrejection', ({ reason }) => {
  if (reason?.stack?.includes('/site/desk.js')) sayFailure(reason);
});
