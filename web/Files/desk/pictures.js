// Prepares pictures for the upload.

/**
 * Reads a picture; null if the browser cannot. Safari also reads HEIC, the format of iPhones.
 * @param {File} file
 */
async function readPicture(file) {
  const picture = new Image();
  picture.src = URL.createObjectURL(file);
  return picture.decode().then(() => picture, () => null);
}

/**
 * Returns a smaller JPEG for slow mobile connections, with the same name; the file itself if it is small and every browser shows it.
 * @param {File} file
 * @param {HTMLImageElement} picture
 */
async function smaller(file, picture) {
  const widest = 1600;
  if (picture.naturalWidth <= widest && file.size < 1e6 && /\/(jpeg|png|gif|webp)$/.test(file.type)) return file;
  // A drawing is sharp at any size, and its own is often tiny.
  const largestScale = file.type === 'image/svg+xml' ? widest / picture.naturalHeight : 1;
  const scale = Math.min(largestScale, widest / picture.naturalWidth);
  const canvas = document.createElement('canvas');
  canvas.width = Math.round(picture.naturalWidth * scale);
  canvas.height = Math.round(picture.naturalHeight * scale);
  const drawing = canvas.getContext('2d');
  if (!drawing) return file;
  drawing.fillStyle = 'white'; // JPEG has no transparency
  drawing.fillRect(0, 0, canvas.width, canvas.height);
  drawing.drawImage(picture, 0, 0, canvas.width, canvas.height);
  const small = await new Promise((done) => canvas.toBlob(done, 'image/jpeg', 0.88));
  return small instanceof Blob ? new File([small], file.name.replace(/(\.\w+)?$/, '.jpg'), { type: 'image/jpeg' }) : file;
}

/**
 * Shows a chosen picture above its description, which is then required, and makes it smaller.
 * @param {HTMLInputElement} input
 */
function preparePicture(input) {
  const fields = /** @type {HTMLFieldSetElement} */ (input.closest('fieldset'));
  const field = (/** @type {string} */ name) => /** @type {HTMLInputElement | null} */ (fields.querySelector(`[name="${name}"]`));
  const trouble = newTrouble();
  const place = document.createElement('p');
  /** @type {HTMLImageElement | null} */
  let shown = null;
  const askForWords = () => {
    const has = input.files?.length || (field('bilde-id')?.value && !field('uten-bilde')?.checked);
    const alt = field('alt');
    if (alt) alt.required = Boolean(has) && !field('pynt')?.checked;
  };
  fields.addEventListener('change', askForWords);
  askForWords();
  fields.classList.add('scripted');
  input.addEventListener('change', async () => {
    const file = input.files?.[0];
    const isIdle = watchIdle();
    const picture = file ? await readPicture(file) : null;
    if (input.files?.[0] !== file) return; // another one was chosen in the meantime
    if (shown) URL.revokeObjectURL(shown.src);
    place.remove();
    trouble.remove();
    shown = picture;
    if (file && !picture) {
      input.value = '';
      trouble.textContent = input.dataset.unreadable ?? '';
      input.closest('label')?.after(trouble);
    }
    askForWords();
    if (!file || !picture) return;
    picture.className = 'thumb whole';
    picture.alt = '';
    place.replaceChildren(picture);
    input.closest('label')?.after(place);
    if (isIdle()) field('alt')?.focus();
    const small = await smaller(file, picture);
    if (small === file || input.files?.[0] !== file) return;
    const chosen = new DataTransfer();
    chosen.items.add(small);
    input.files = chosen.files;
  });
}

enhance('input[data-shrink]', preparePicture);
