-- Changes of registrations that the organisers' webhooks have not been given yet. It is no read model, so neither the upgrade nor a rebuild sends the past.
-- "seq" is the end of the event log at the time, and "kind" is 'changed' or 'erased'.
CREATE TABLE registration_change (
  activity {text} NOT NULL, seq {big} NOT NULL, registration {text} NOT NULL, kind {text} NOT NULL, PRIMARY KEY (activity, seq, registration, kind));
-- Personal details change without an event. Triggers report that, so that nothing that corrects or erases can forget it.
CREATE TRIGGER report_erased_registrant AFTER DELETE ON registrant BEGIN
  INSERT INTO registration_change (activity, seq, registration, kind) SELECT OLD.activity, h.position, OLD.registration, 'erased' FROM journal_head h
  WHERE EXISTS (SELECT 1 FROM webhook_row WHERE active) ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER report_corrected_registrant AFTER UPDATE ON registrant
WHEN (OLD.organisation, OLD.name, OLD.email, OLD.phone, OLD.note, OLD.food, OLD.overnight, OLD.transport, OLD.external)
  IS NOT (NEW.organisation, NEW.name, NEW.email, NEW.phone, NEW.note, NEW.food, NEW.overnight, NEW.transport, NEW.external) BEGIN
  INSERT INTO registration_change (activity, seq, registration, kind) SELECT OLD.activity, h.position, OLD.registration, 'changed' FROM journal_head h
  WHERE EXISTS (SELECT 1 FROM webhook_row WHERE active) ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER report_corrected_person AFTER UPDATE ON person WHEN (OLD.name, OLD.email) IS NOT (NEW.name, NEW.email) BEGIN
  INSERT INTO registration_change (activity, seq, registration, kind) SELECT r.activity, h.position, r.registration, 'changed' FROM registrant r, journal_head h
  WHERE r.person = OLD.id AND EXISTS (SELECT 1 FROM webhook_row WHERE active) ON CONFLICT DO NOTHING;
END;
