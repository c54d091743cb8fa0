-- Changes of registrations that the organisers' webhooks have not been given yet. It is no read model, so neither the upgrade nor a rebuild sends the past.
-- "seq" is the end of the event log at the time, and "kind" is 'changed' or 'erased'.
CREATE TABLE registration_change (
  activity {text} NOT NULL, seq {big} NOT NULL, registration {text} NOT NULL, kind {text} NOT NULL, PRIMARY KEY (activity, seq, registration, kind));
-- Personal details change without an event. Triggers report that, so that nothing that corrects or erases can forget it.
CREATE FUNCTION report_registrant() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO registration_change (activity, seq, registration, kind) SELECT OLD.activity, h.position, OLD.registration, TG_ARGV[0] FROM journal_head h
  WHERE EXISTS (SELECT 1 FROM webhook_row WHERE active) ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$;
CREATE FUNCTION report_person() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO registration_change (activity, seq, registration, kind) SELECT r.activity, h.position, r.registration, 'changed' FROM registrant r, journal_head h
  WHERE r.person = OLD.id AND EXISTS (SELECT 1 FROM webhook_row WHERE active) ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$;
CREATE TRIGGER report_erased_registrant AFTER DELETE ON registrant FOR EACH ROW EXECUTE FUNCTION report_registrant('erased');
CREATE TRIGGER report_corrected_registrant AFTER UPDATE ON registrant FOR EACH ROW
WHEN ((OLD.organisation, OLD.name, OLD.email, OLD.phone, OLD.note, OLD.food, OLD.overnight, OLD.transport, OLD.external)
  IS DISTINCT FROM (NEW.organisation, NEW.name, NEW.email, NEW.phone, NEW.note, NEW.food, NEW.overnight, NEW.transport, NEW.external))
EXECUTE FUNCTION report_registrant('changed');
CREATE TRIGGER report_corrected_person AFTER UPDATE ON person FOR EACH ROW WHEN ((OLD.name, OLD.email) IS DISTINCT FROM (NEW.name, NEW.email))
EXECUTE FUNCTION report_person();
