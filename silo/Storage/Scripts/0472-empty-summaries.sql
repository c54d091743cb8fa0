-- A text whose first line has struck-out words now has no summary, instead of an ellipsis alone.
UPDATE content SET summary = '' WHERE summary = '…';
