-- When written notes for an oral hearing are due, as its committee said last.
ALTER TABLE hearing_seen ADD COLUMN notes_due {time};
-- Earlier releases took Stortinget's hearings in one case for the same. The next reading finds each of them again.
DELETE FROM hearing_seen
WHERE address LIKE 'https://www.stortinget.no/%'
  AND consultation IN (SELECT consultation FROM hearing_seen GROUP BY consultation HAVING COUNT(*) > 1);
