// Signs people in with passkeys.

/** @param {string} text Base64url. */
const toBytes = (text) => Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), (it) => it.charCodeAt(0));

/** @param {ArrayBuffer} bytes */
const toText = (bytes) => btoa(String.fromCharCode(...new Uint8Array(bytes))).replace(/\+/g, '-').replace(/\//g, '_').replace(/=/g, '');

/**
 * Creates a passkey, or signs in with one. Browsers' own conversions (`toJSON`) refuse the passkeys of some password managers.
 * @param {any} options As JSON, with bytes as Base64url.
 * @param {boolean} isNew
 * @returns {Promise<string>} The response without the user handle, because the id says whose passkey it is.
 */
async function usePasskey(options, isNew) {
  options.challenge = toBytes(options.challenge);
  if (isNew) options.user.id = toBytes(options.user.id);
  for (const it of options.excludeCredentials ?? options.allowCredentials ?? []) it.id = toBytes(it.id);
  const { rawId, response } = /** @type {any} */ (await navigator.credentials[isNew ? 'create' : 'get']({ publicKey: options }));
  const parts = ['clientDataJSON', 'attestationObject', 'authenticatorData', 'signature'].filter((it) => response[it]);
  const id = toText(rawId);
  return JSON.stringify({
    id, rawId: id, type: 'public-key', clientExtensionResults: {}, response: Object.fromEntries(parts.map((it) => [it, toText(response[it])])),
  });
}

/**
 * Completes a form with a passkey before it is submitted.
 * @param {HTMLFormElement} form
 */
function askForPasskey(form) {
  const trouble = newTrouble();
  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    trouble.remove();
    try {
      const start = `${new URL(form.action).pathname}/start`;
      const answer = await fetch(start, { method: 'POST', body: new URLSearchParams(/** @type {any} */ (new FormData(form))) });
      if (!answer.ok) return form.submit(); // shows the error
      const asked = await answer.json();
      const fields = { forsok: asked.attempt, svar: await usePasskey(asked.options, form.dataset.passkey === 'create') };
      for (const [name, value] of Object.entries(fields)) form.append(Object.assign(document.createElement('input'), { type: 'hidden', name, value }));
      form.submit();
    } catch (error) {
      const { name } = /** @type {Error} */ (error);
      if (name === 'NotAllowedError' || name === 'AbortError') return; // cancelled by the user
      const [exists, failed] = (form.dataset.troubles ?? '').split('|');
      trouble.textContent = name === 'InvalidStateError' ? exists : failed;
      form.after(trouble);
    }
  });
}

if (window.PublicKeyCredential) {
  document.querySelectorAll('[data-passkey][hidden]').forEach((it) => it.removeAttribute('hidden'));
  enhance('form[data-passkey]', askForPasskey);
  const { removed } = /** @type {HTMLElement | null} */ (document.querySelector('[data-removed]'))?.dataset ?? {};
  // The device forgets a passkey that was removed at the desk.
  if (removed) /** @type {any} */ (PublicKeyCredential).signalUnknownCredential?.({ rpId: location.hostname, credentialId: removed }).catch(() => {});
}
