-- Summaries now end before the first line with struck-out words. SQL cannot read Markdown, so this asks the server to
-- compute the stored ones again.
INSERT INTO installation (name, value)
SELECT 'summaries-due', '1'
WHERE EXISTS (SELECT 1 FROM content)
ON CONFLICT (name) DO NOTHING;
