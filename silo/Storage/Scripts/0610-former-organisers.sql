-- A centre that has left a held activity keeps it in its figures. Only the events say when it left, so this asks for a
-- rebuild. An installation in which no organiser has left needs none.
INSERT INTO installation (name, value)
SELECT 'rebuild-due', '1'
WHERE EXISTS (
  SELECT 1 FROM journal
  WHERE type = 'activity.organiser_withdrew' OR (type = 'activity.member_answered' AND payload LIKE '%"withdrawn"%')
)
ON CONFLICT (name) DO NOTHING;
