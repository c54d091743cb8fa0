// Shows the networks of a joint item, and ticks the national one while all invited centres belong to it.
// Once the writer has chosen, the choice is theirs.

enhance('[data-invited]', (fold) => {
  const form = fold.closest('form');
  const invited = fold.getAttribute('data-invited');
  const centres = fold.getAttribute('data-centres')?.split(' ') ?? [];
  const members = fold.getAttribute('data-members')?.split(' ') ?? [];
  /** @type {HTMLInputElement | null} */
  const national = fold.querySelector(`[value="${fold.getAttribute('data-national')}"]`);
  /** @type {HTMLInputElement | null} */
  const none = fold.querySelector('[value=""]');
  // An open fold shows a choice from before, such as that of a refused form.
  let hasChosen = fold.hasAttribute('open');

  const suggest = () => {
    const asked = [...(form?.querySelectorAll(`[name="${invited}"]:checked`) ?? [])];
    if (asked.length > 0) fold.setAttribute('open', '');
    if (!national || hasChosen) return;
    const askedCentres = asked.map((box) => box.getAttribute('value') ?? '').filter((id) => centres.includes(id));
    national.checked = askedCentres.length > 0 && askedCentres.every((id) => members.includes(id));
    if (none) none.checked = !national.checked;
  };

  fold.addEventListener('input', () => {
    hasChosen = true;
  });
  form?.addEventListener('input', ({ target }) => {
    if (target instanceof HTMLInputElement && target.name === invited) suggest();
  });
  if (fold.hasAttribute('data-fresh')) suggest();
});
