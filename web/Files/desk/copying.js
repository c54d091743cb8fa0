// Copies and shares links.

/**
 * Adds a button below the field of a link.
 * @param {HTMLInputElement} input
 * @param {string} text
 * @param {(button: HTMLButtonElement) => void} press
 */
function addLinkButton(input, text, press) {
  const button = document.createElement('button');
  button.type = 'button';
  button.className = 'quiet';
  button.textContent = text;
  button.addEventListener('click', () => press(button));
  let row = input.parentElement?.nextElementSibling;
  if (!row?.matches('.answers.of-link')) {
    row = document.createElement('p');
    row.className = 'answers of-link';
    input.parentElement?.after(row);
  }
  row.append(button);
}

/**
 * Copies a link, also on pages without TLS, where browsers have no clipboard for scripts.
 * @param {HTMLInputElement} input
 */
async function copyLink(input) {
  input.select();
  const isIdle = watchIdle();
  try {
    await navigator.clipboard.writeText(input.value);
    return true;
  } catch {
    if (!isIdle()) return false; // something else may be marked by now
    return document.execCommand('copy');
  }
}

/** @param {HTMLInputElement} input */
function addCopying(input) {
  const { copy = '', copied, share, title } = input.dataset;
  if (share && 'share' in navigator) {
    // Whoever closes the phone's menu again has not done anything wrong.
    const openMenu = () => navigator.share({ title, url: input.value }).catch(() => {});
    addLinkButton(input, share, openMenu);
    input.closest('.share')?.querySelector('summary')?.addEventListener('click', () => input.closest('[open]') || openMenu());
  }
  addLinkButton(input, copy, async (button) => {
    if (await copyLink(input) && copied) {
      button.textContent = copied;
      setTimeout(() => { button.textContent = copy; }, 3000);
    }
  });
}

enhance('input[data-copy]', addCopying);
