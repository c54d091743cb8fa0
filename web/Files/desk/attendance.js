// The attendance list, which is used where the connection is bad.

/**
 * Says after a moment that a tick is not saved, and from then on asks before the page is left. Returns what ends that.
 * @param {HTMLElement} status
 * @param {string} warning
 */
function warnUnlessAnswered(status, warning) {
  const askBeforeLeaving = (/** @type {Event} */ event) => event.preventDefault();
  const timer = setTimeout(() => {
    status.textContent = warning;
    status.classList.add('no');
    window.addEventListener('beforeunload', askBeforeLeaving);
  }, 2000);
  return () => {
    clearTimeout(timer);
    status.classList.remove('no');
    window.removeEventListener('beforeunload', askBeforeLeaving);
  };
}

/**
 * Submits a form in the background, and retries until it succeeds, because the connection at the door is often bad. The form's number prevents duplicates.
 * @param {HTMLFormElement} form
 */
function sendUntilArrived(form) {
  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    const body = new URLSearchParams(/** @type {any} */ (new FormData(form)));
    const sent = Object.assign(document.createElement('p'), { className: 'state', textContent: `${form.dataset.retry} …` });
    form.replaceWith(sent);
    let hasTyped = false;
    sent.closest('li')?.addEventListener('input', () => (hasTyped = true));
    const url = new URL(form.action);
    url.searchParams.set('rad', 'ja'); // asks for this person's row instead of the whole list
    const stopWarning = warnUnlessAnswered(sent, form.dataset.unsent ?? '');
    for (;;) {
      const answer = await fetch(url, { method: 'POST', body }).catch(() => null);
      if (answer && answer.status < 500) {
        stopWarning();
        if (!answer.ok || answer.redirected) {
          sent.replaceWith(form);
          form.submit(); // shows the error, or asks to sign in again
          return;
        }
        const item = sent.closest('li');
        const page = new DOMParser().parseFromString(await answer.text().catch(() => ''), 'text/html');
        const now = item && page.getElementById(item.id);
        if (now && !hasTyped) {
          item.replaceChildren(...now.childNodes); // includes the undo button
          item.querySelectorAll('form[data-retry]').forEach((it) => sendUntilArrived(/** @type {HTMLFormElement} */ (it)));
        } else {
          sent.textContent = form.dataset.retry ?? '';
          sent.classList.add('open');
        }
        document.querySelectorAll('[data-count]').forEach((it) => it.replaceChildren(...(page.getElementById(it.id) ?? it).childNodes));
        return;
      }
      await new Promise((done) => setTimeout(done, 3000));
    }
  });
}

enhance('form[data-retry]', sendUntilArrived);

/**
 * Shows only the people whose names contain every typed word.
 * @param {HTMLElement} filter
 */
function filterByName(filter) {
  filter.addEventListener('input', (event) => {
    const typed = /** @type {HTMLInputElement} */ (event.target).value;
    const words = typed.toLowerCase().split(/\s+/);
    for (const person of document.querySelectorAll('[data-name]')) {
      const name = person.getAttribute('data-name') ?? '';
      person.toggleAttribute('hidden', !words.every((word) => name.includes(word)));
    }
  });
  filter.hidden = false;
}

enhance('[data-find]', filterByName);
