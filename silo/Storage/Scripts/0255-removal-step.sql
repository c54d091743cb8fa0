-- After a restore, a website's post is looked up by the other ids that it had.
CREATE INDEX removal_step ON removal (step);
