-- Labels and translations do not lock a mirrored post. Only the events say what staff have changed, so this asks for a
-- rebuild. An installation without a locked post needs none.
INSERT INTO installation (name, value)
SELECT 'rebuild-due', '1'
WHERE EXISTS (SELECT 1 FROM external_update WHERE locked)
ON CONFLICT (name) DO NOTHING;
