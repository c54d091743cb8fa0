// Shows the networks of a joint item, and ticks the national one while all invited centres belong to it.
// A network whose centres are all asked is ticked instead. Once the writer has chosen, the choice is theirs.

enhance('[data-invited]', (networks) => {
  const form = networks.closest('form');
  const { invited } = networks.dataset;
  const wholeNetwork = 'alle-i';
  const centres = networks.dataset.centres?.split(' ') ?? [];
  const members = networks.dataset.members?.split(' ') ?? [];
  const inputs = [...networks.querySelectorAll('input')];
  const none = inputs.find((it) => it.value === '');
  const national = inputs.find((it) => it !== none && it.value === networks.dataset.national);
  // An open fold shows a choice from before, such as that of a refused form.
  let hasChosen = networks.matches('[open], [data-chosen]');

  const suggest = () => {
    const asked = [...(form?.querySelectorAll(`[name="${invited}"]:checked`) ?? [])];
    const whole = inputs.find((it) => form?.querySelector(`[name="${wholeNetwork}"][value="${it.value}"]:checked`));
    const isSuggesting = whole || (national && asked.length > 0);
    if (isSuggesting && networks instanceof HTMLDetailsElement) networks.open = true;
    if (whole && !hasChosen) {
      whole.checked = true;
      return;
    }
    if (!national || hasChosen) return;
    const askedCentres = asked.map((box) => box.getAttribute('value') ?? '').filter((id) => centres.includes(id));
    national.checked = askedCentres.length > 0 && askedCentres.every((id) => members.includes(id));
    if (none) none.checked = !national.checked;
  };

  networks.addEventListener('input', () => {
    hasChosen = true;
    networks.toggleAttribute('data-chosen', true);
  });
  form?.addEventListener('input', ({ target }) => {
    if (target instanceof HTMLInputElement && target.name === invited) suggest();
    if (target instanceof HTMLInputElement && target.name === wholeNetwork) {
      if (none && !hasChosen) none.checked = true; // the box may have been unticked
      suggest();
    }
  });
  if (networks.hasAttribute('data-fresh')) suggest();
});
