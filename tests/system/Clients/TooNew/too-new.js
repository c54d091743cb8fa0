AbortSignal.timeout(1);
document.forms[0].requestSubmit();
document.body.checkVisibility();
[2, 1].toSorted();
Object.groupBy([], String);
'text'.isWellFormed();
new OffscreenCanvas(1, 1);
'text'.split(/(?<=e)/);
