-- A partner can have given its own e-mail address, and so have got a participant's own link. Its registrations now mail
-- the seat link, and an own link that was sent opens only the seat. A partner is whoever registered somebody for an
-- organisation that neither owned the activity nor had agreed to organise it.
UPDATE registrant SET mails_seat_link = TRUE
WHERE external IS NOT NULL AND EXISTS (
  SELECT 1 FROM journal j
  WHERE j.stream = 'activity/a:' || registrant.activity AND j.type = 'activity.registered'
    AND j.role IN ('editor', 'leader') AND j.payload LIKE '%"registration":"' || registrant.registration || '"%'
    AND NOT EXISTS (
      SELECT 1 FROM journal o
      WHERE o.stream = j.stream AND o.version < j.version
        AND ((o.type = 'activity.proposed' AND o.payload LIKE '%"owner":"' || j.organisation || '"%')
          OR (o.type = 'activity.organiser_accepted' AND o.payload LIKE '%"centre":"' || j.organisation || '"%'))));
