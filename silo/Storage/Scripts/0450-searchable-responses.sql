-- rebuild
-- The search now finds an offering's kind and audience, and the text of a submitted response. SQL cannot compute search
-- terms, so this asks the server for those of the stored sections.
INSERT INTO installation (name, value)
SELECT 'section-terms-due', '1'
WHERE EXISTS (SELECT 1 FROM response_section)
ON CONFLICT (name) DO NOTHING;
