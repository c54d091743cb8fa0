-- One query on the index of words, whatever the statistics say. "+ 0" keeps the planner from the primary key, along
-- which it would read every document for a rare word. So one plan fits all words, and is made once.
-- ROWS tells the planner that few are found. If it expects a thousand, it reads all documents to join them.
CREATE OR REPLACE FUNCTION search_find(wanted tsquery, low {big}, below {big}, most {big})
RETURNS SETOF {big} LANGUAGE plpgsql STABLE ROWS 20
SET enable_seqscan = off SET enable_bitmapscan = on SET jit = off
SET plan_cache_mode = force_generic_plan SET work_mem = '32MB' AS $$
BEGIN
  RETURN QUERY SELECT d.number FROM search_document d
    WHERE d.vector @@ wanted AND d.number + 0 >= low AND d.number + 0 < below
    ORDER BY d.number + 0 DESC LIMIT most;
END $$;

DROP FUNCTION search_within;
