// The form of an activity: the end follows the start, and a course asks for one more date at a time.

enhance('[data-times]', (times) => {
  const [start, end] = times.querySelectorAll('input');
  const twoHours = 2 * 60 * 60 * 1000;
  // These numbers know no time zone, so the hours stay the same across a change of the clocks.
  let length = end.valueAsNumber - start.valueAsNumber;

  end.addEventListener('input', () => {
    length = end.valueAsNumber - start.valueAsNumber;
  });
  start.addEventListener('input', () => {
    if (start.value && (length > 0 || !end.value)) {
      length = length > 0 ? length : twoHours;
      end.valueAsNumber = start.valueAsNumber + length;
    }
  });
});

enhance('[data-dates]', (list) => {
  const dates = [...list.querySelectorAll('input')];
  const showNext = () => {
    const last = dates.map((it) => it.value !== '').lastIndexOf(true);
    dates.forEach((it, index) => it.closest('label')?.toggleAttribute('hidden', index > last + 1));
  };
  list.addEventListener('input', showNext);
  showNext();
  list.replaceChildren(...list.querySelectorAll('label')); // without their folds
});

// Another answer must not hide what is typed, because it is still sent. The style sheet sees only attributes.
enhance('.questions', (questions) => {
  questions.addEventListener('change', ({ target }) => {
    if (!(target instanceof HTMLInputElement) || target.type !== 'radio') return;
    for (const input of questions.querySelectorAll('input')) {
      if (input.matches('.question .field input')) input.defaultValue = input.value;
    }
  });
});
