// Answers a suggestion without loading its letter again. The server sends its usual page, and the differences are applied.

const suggestionForms = '[id^=forslag-] form:is([action*="/endring/"], [action$="/kommentar"])';
const answerTimeout = 20_000;
const doubleTapMilliseconds = 500;

/**
 * Sends what has been typed on the page, and then a form with its button.
 * @param {HTMLFormElement} form
 * @param {HTMLButtonElement | null} button
 * @returns {Promise<{ response: Response, fresh: Document } | null>} Null if it is unknown whether the form has arrived.
 */
async function postForm(form, button) {
  // With the line endings of a plain form, so that the server recognises this one if it is sent again as such.
  const fields = [...new FormData(form)].map(([name, value]) => [name, `${value}`.replace(/\r?\n/g, '\r\n')]);
  const body = new URLSearchParams(fields);
  if (button?.name) body.set(button.name, button.value);
  const signal = abortAfter(answerTimeout);
  await Promise.all(kept.map((it) => it.flush(signal)));
  const response = await fetch(form.action, { method: 'POST', body, signal }).catch(() => null);
  if (!response || (response.status >= 500 && response.status !== insufficientStorage)) return null;
  const html = await response.text().catch(() => null);
  return html === null ? null : { response, fresh: new DOMParser().parseFromString(html, 'text/html') };
}

/**
 * Sends a form again as a browser without scripts does. The form's number prevents duplicates.
 * @param {HTMLFormElement} form
 * @param {HTMLButtonElement | null} button
 */
function submitAndLeave(form, button) {
  const pressed = make('input', { type: 'hidden', name: button?.name ?? '', value: button?.value ?? '' });
  form.append(pressed);
  form.submit();
  pressed.remove();
}

/**
 * What a page must have in common with this one to be shown in its place: a letter, the language, the reader and the release.
 * @param {Document} shown
 */
function frameOf(shown) {
  const files = ['link[rel=stylesheet]', 'script'].map((it) => shown.querySelector(it)?.outerHTML);
  return [!!shown.querySelector('.joint-text'), shown.documentElement.lang, shown.body.dataset.writer, ...files].join();
}

/**
 * Scrolls to the result of an answer, and moves the focus to the card below it, or else to the result.
 * @param {HTMLElement} result
 */
function continueAt(result) {
  const next = result.nextElementSibling;
  const target = next instanceof HTMLElement && next.matches('.change, .thread') ? next : result;
  target.tabIndex = -1;
  result.scrollIntoView();
  target.focus({ preventScroll: true });
}

/** @param {HTMLElement} letter */
function answerInPlace(letter) {
  const { sending, unanswered } = letter.dataset;
  // Screen readers announce only the changes of a status that was on the page before.
  const announcement = make('p', { id: 'announcement', className: 'unseen' }, { role: 'status' });
  const progress = make('p', { className: 'by sending', textContent: sending });
  const trouble = Object.assign(newTrouble(), { textContent: unanswered });
  // The next suggestion's buttons appear under the finger. A second tap must not answer what nobody has read.
  const shield = make('div', { className: 'shield', hidden: true });
  /** @type {HTMLFormElement | null} */
  let underWay = null;

  /**
   * @param {Response} response
   * @param {Document} fresh
   * @param {Set<HTMLFormElement>} typed The forms whose text the fresh page lacks.
   */
  const showResponse = (response, fresh, typed) => {
    history.replaceState(null, '', response.redirected ? `${response.url}#videre` : location.pathname);
    const results = '#videre, main > p[role]';
    document.querySelectorAll(results).forEach((it) => it.remove());
    updatePage(fresh, typed);
    const result = /** @type {HTMLElement} */ (document.querySelector(results));
    announcement.textContent = response.redirected ? result.textContent : ''; // an alert announces itself
    const isTyping = [...typed].some((it) => it.contains(document.activeElement));
    if (isTyping && response.redirected) return;
    continueAt(result);
    shield.hidden = false;
    setTimeout(() => (shield.hidden = true), doubleTapMilliseconds);
  };

  /**
   * @param {HTMLFormElement} form
   * @param {HTMLButtonElement | null} button
   */
  const answer = async (form, button) => {
    trouble.remove();
    form.append(progress);
    announcement.textContent = progress.textContent;
    const reply = await postForm(form, button);
    progress.remove();
    if (!reply) {
      announcement.textContent = '';
      form.append(trouble);
      trouble.scrollIntoView({ block: 'nearest' });
    } else if (frameOf(reply.fresh) === frameOf(document)) {
      // Only a page that is opened has the autosaved texts in its forms. A refusal has the text of the refused form.
      const missing = kept.filter((it) => it.form !== form && (reply.response.redirected ? it.isUnsent() : it.hasInput()));
      showResponse(reply.response, reply.fresh, new Set(missing.map((it) => it.form)));
    } else {
      submitAndLeave(form, button);
    }
  };

  // The window gets the event last, when the editor and autosave have had their say.
  window.addEventListener('submit', (event) => {
    const form = /** @type {HTMLFormElement} */ (event.target);
    if (event.defaultPrevented || !form.matches(suggestionForms)) return;
    // Another card's answer must not be dropped, so it loads the page.
    if (underWay && underWay !== form) return;
    event.preventDefault();
    if (underWay) return;
    underWay = form;
    answer(form, /** @type {HTMLButtonElement | null} */ (event.submitter)).finally(() => (underWay = null));
  });
  document.body.append(announcement, shield);
}

// The scripts are joined in the order of their names, so no other one has changed these forms yet.
enhance('.joint-text form', rememberMarkup);
enhance('.letter[data-sending]', answerInPlace);
