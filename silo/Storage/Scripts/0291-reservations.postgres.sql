-- The signers whose last verdict has a reservation or exceptions, as a JSON array in the order of "signed".
ALTER TABLE response_submission ADD COLUMN with_reservation {text} NOT NULL DEFAULT '[]';

UPDATE response_submission SET with_reservation = (
  SELECT '[' || COALESCE(string_agg('"' || signer.value || '"', ',' ORDER BY signer.key), '') || ']'
  FROM json_array_elements_text(response_submission.signed::json) WITH ORDINALITY signer (value, key)
  WHERE (
    SELECT j.payload FROM journal j
    WHERE j.stream = 'consultation/h:' || response_submission.consultation AND j.type = 'consultation.verdict_given'
      AND j.payload LIKE '%"centre":"' || signer.value || '"%'
    ORDER BY j.version DESC LIMIT 1) LIKE '%"verdict":"sign-except"%');
