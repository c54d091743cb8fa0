// Keeps people's details out of the browser's history.

// The history stores the form that a page answers, and a reload sends it again. A replaced entry has no form.
enhance('body[data-forget]', () => history.replaceState(null, '', location.href));
