-- Joint responses have no timetable any more. Only their events say which unfinished ones have it, so this asks for a
-- rebuild, which makes those due for conversion. An installation without unfinished responses needs none.
INSERT INTO installation (name, value)
SELECT 'rebuild-due', '1'
WHERE EXISTS (SELECT 1 FROM consultation_row WHERE response IN ('drafting', 'frozen', 'signing', 'ready'))
ON CONFLICT (name) DO NOTHING;
