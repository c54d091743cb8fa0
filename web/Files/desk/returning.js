// Returns to the place that a task's link named, after a sign-in. The server never gets a link's anchor.

enhance('form[action^="/logg-inn"] [name=til]', (/** @type {HTMLInputElement} */ path) => {
  if (path.value && !path.value.includes('#')) path.value += location.hash;
});
