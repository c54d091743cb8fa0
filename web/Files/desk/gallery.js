// The pictures of an update. Each is uploaded by itself when it is chosen, so one that fails costs nothing else.

/** Stands for the id of a picture in the template of a row. */
const newPicture = 'pic-new';

/**
 * @param {ParentNode} parent
 * @param {string} selector
 */
const inputIn = (parent, selector) => /** @type {HTMLInputElement} */ (parent.querySelector(selector));

/**
 * Uploads a picture. Returns its id, or a message that names the file.
 * A photo that was erased everywhere also gives the value that confirms it.
 * @param {File} file
 * @param {DOMStringMap} settings
 * @param {string} confirmation Empty unless the person wants an erased photo again.
 * @returns {Promise<{ id?: string, error?: string, toConfirm?: string }>}
 */
async function uploadPicture(file, { upload = '', unreadable, failed, erased }, confirmation) {
  const picture = await readPicture(file);
  if (!picture) return { error: `${file.name}: ${unreadable}` };
  const body = new FormData();
  body.set('nr', newNumber());
  body.set('bilde', await smaller(file, picture));
  if (confirmation) body.set('bruk-slettet', confirmation);
  URL.revokeObjectURL(picture.src);
  const answer = await fetch(upload, { method: 'POST', body, signal: abortAfter(120_000) }).catch(() => null);
  const text = await answer?.text().catch(() => '');
  if (answer?.ok && text?.startsWith('pic-')) return { id: text };
  if (answer?.status === 409 && text) return { error: `${file.name}: ${erased}`, toConfirm: text };
  return { error: (answer?.status === 422 && text) || `${file.name}: ${failed}` };
}

/**
 * Shows the description of the first picture that is not removed, and folds the others. It is required unless the picture has a caption or is
 * a decoration.
 * @param {Element[]} rows
 */
function askForDescription(rows) {
  const first = rows.find((it) => !inputIn(it, '[name^=uten-]').checked);
  for (const row of rows) {
    const input = inputIn(row, '[name^=alt]');
    const label = /** @type {Element} */ (input.parentElement);
    const isFolded = input.closest('li details');
    if (row === first && isFolded) row.querySelector('details')?.before(label);
    if (row !== first && !isFolded) row.querySelector('summary')?.after(label);
    input.required = row === first && !row.querySelector(':checked') && !inputIn(row, '[name^=bildetekst]').value.trim();
  }
}

/** @param {HTMLElement} gallery */
function editGallery(gallery) {
  const form = /** @type {HTMLFormElement} */ (gallery.closest('form'));
  const list = /** @type {HTMLElement} */ (gallery.querySelector('ol'));
  const status = /** @type {HTMLElement} */ (gallery.querySelector('[role=status]'));
  const rows = () => [...list.children];
  let uploads = Promise.resolve();
  /** @type {string[]} */
  const unsent = [];
  /**
   * The button that was pressed while pictures were on their way.
   * @type {HTMLElement | null}
   */
  let pressed = null;
  let isStoringOrder = false;

  const showStatus = () => {
    const { sending, waits, undescribed } = gallery.dataset;
    // The first picture needs a description, and has no input for it until it has arrived.
    const lacksDescription = rows().length === 0 || list.querySelector(':invalid');
    const nextStep = lacksDescription && !pressed?.hasAttribute('formnovalidate') ? undescribed : waits;
    const advice = pressed ? ` ${nextStep?.replace('…', pressed.textContent?.trim() ?? '')}` : '';
    status.textContent = unsent.length === 0 ? '' : `${sending} ${unsent.join(', ')} …${advice}`;
  };

  /** Nothing is sent that the person has not seen, so a failed picture or a later change needs another tap. */
  const stopWaiting = () => {
    if (!pressed) return;
    pressed = null;
    status.before(Object.assign(newTrouble(), { textContent: gallery.dataset.stopped }));
    showStatus();
  };

  /** @param {boolean} isUpload False if the person has changed the order. */
  const storeOrder = (isUpload) => {
    inputIn(gallery, '[name=bilder]').value = rows().map((it) => it.getAttribute('data-picture')).join(' ');
    isStoringOrder = isUpload;
    list.dispatchEvent(new Event('input', { bubbles: true }));
    isStoringOrder = false;
  };

  /** @param {string} id */
  const addRow = (id) => {
    list.insertAdjacentHTML('beforeend', gallery.querySelector('template')?.innerHTML.replaceAll(newPicture, id) ?? '');
    const row = /** @type {Element} */ (list.lastElementChild);
    row.querySelector('img')?.setAttribute('src', `${gallery.dataset.upload}/${id}-480.jpg`);
    // Only the inputs that this field names are kept as unsaved text.
    const origin = inputIn(form, '[name=opphav]');
    for (const field of origin?.value.split('|') ?? []) {
      if (field.includes(newPicture)) origin.value += `|${field.replace(newPicture, id)}`;
    }
    return row;
  };

  /**
   * @param {HTMLElement} question
   * @param {() => void} upload
   */
  const offerErasedPhoto = (question, upload) => {
    const button = make('button', { type: 'button', className: 'quiet', textContent: gallery.dataset.useErased });
    button.addEventListener('click', () => {
      question.remove();
      upload();
    });
    question.append(make('br', {}), button);
  };

  /**
   * @param {File} file
   * @param {Element | null} replaced The row whose place it takes.
   * @param {() => boolean} isIdle Whether the person has only waited since they chose the file.
   * @param {string} confirmation
   */
  const add = async (file, replaced, isIdle, confirmation) => {
    const { most, tooMany } = gallery.dataset;
    showStatus();
    const count = list.querySelectorAll('[name^=uten-]:not(:checked)').length;
    const isFull = !replaced && count >= Number(most);
    const { id, error, toConfirm } = isFull
      ? { id: '', error: `${file.name}: ${tooMany}`, toConfirm: '' }
      : await uploadPicture(file, gallery.dataset, confirmation);
    if (!id) {
      const message = Object.assign(newTrouble(), { textContent: error });
      if (toConfirm) offerErasedPhoto(message, () => enqueue(file, replaced, watchIdle(), toConfirm));
      status.before(message);
      stopWaiting();
      return;
    }
    const row = addRow(id);
    if (replaced) {
      replaced.before(row);
      inputIn(replaced, '[name^=uten-]').checked = true;
    }
    storeOrder(true);
    if (isIdle()) inputIn(row, ':required')?.focus();
  };

  /**
   * Names the picture that a fault of this script has cost. From now on, pictures are sent with the form.
   * @param {File} file
   * @param {unknown} error
   */
  const giveUp = (file, error) => {
    console.error(error);
    gallery.classList.remove('scripted');
    status.before(Object.assign(newTrouble(), { textContent: `${file.name}: ${gallery.dataset.failed}` }));
    stopWaiting();
  };

  /**
   * Uploads a picture after those that are on their way.
   * @param {File} file
   * @param {Element | null} replaced
   * @param {() => boolean} isIdle
   * @param {string} confirmation
   */
  const enqueue = (file, replaced, isIdle, confirmation) => {
    unsent.push(file.name);
    uploads = uploads.then(() => add(file, replaced, isIdle, confirmation)).catch((error) => giveUp(file, error)).then(() => {
      unsent.shift();
      showStatus();
      if (unsent.length > 0) return;
      // The new rows have pushed the message out of view.
      gallery.querySelector('.trouble')?.scrollIntoView({ block: 'center' });
      // A picture that has just arrived can lack its description.
      if (pressed && !pressed.hasAttribute('formnovalidate') && !form.reportValidity()) stopWaiting();
      const button = pressed;
      pressed = null;
      button?.click();
    });
  };

  gallery.addEventListener('change', (event) => {
    const input = /** @type {HTMLInputElement} */ (event.target);
    if (!input.files) return;
    const isIdle = watchIdle();
    for (const message of gallery.querySelectorAll('.trouble')) message.remove();
    stopWaiting();
    if (!gallery.matches('.scripted')) return;
    for (const file of input.files) enqueue(file, input.closest('li'), isIdle, '');
    input.value = '';
  });

  // Pictures that are on their way would be lost, so the form is sent when they have arrived.
  form.addEventListener('submit', (event) => {
    if (unsent.length === 0) return;
    event.preventDefault();
    event.stopPropagation();
    const messages = [...gallery.querySelectorAll('.trouble')];
    messages.find((it) => it.textContent === gallery.dataset.stopped)?.remove();
    pressed = event.submitter;
    showStatus();
    status.scrollIntoView({ block: 'center' });
  });

  form.addEventListener('input', () => isStoringOrder || stopWaiting());

  list.addEventListener('input', () => askForDescription(rows()));

  list.addEventListener('click', (event) => {
    const button = /** @type {Element} */ (event.target).closest('button');
    const row = button?.closest('li');
    if (!button || !row) return;
    event.preventDefault();
    const place = Math.max(0, rows().indexOf(row) + parseInt(button.value, 10));
    row.remove();
    list.insertBefore(row, rows()[place] ?? null);
    storeOrder(false);
    [button, ...row.querySelectorAll('button')].find((it) => it.offsetParent)?.focus();
  });

  // In a fold, Enter leads to the same input of the next picture.
  list.addEventListener('keydown', (event) => {
    const input = /** @type {HTMLInputElement} */ (event.target);
    if (event.key !== 'Enter' || input.type !== 'text') return;
    event.preventDefault();
    const next = input.closest('li details')?.closest('li')?.nextElementSibling;
    next?.querySelector('details')?.setAttribute('open', '');
    if (next) inputIn(next, `[name^=${input.name.split('-')[0]}]`).focus();
    else input.blur();
  });

  gallery.classList.add('scripted');
}

enhance('[data-upload]', editGallery);
