-- An append sends its statements together with COMMIT. One that affects too few rows calls this, so that nothing is committed.
CREATE FUNCTION too_few_rows() RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  RAISE EXCEPTION 'a write was repeated or came too late, and was rolled back' USING ERRCODE = 'NB001', HINT = 'This is normal: the server handles it.';
END $$;
