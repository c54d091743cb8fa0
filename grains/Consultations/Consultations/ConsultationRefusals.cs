namespace NetworkBackend.Consultations;

/// <summary>The refusals for consultations and their responses. Their codes are public and never change.</summary>
internal static class ConsultationRefusals
{
    public static Refusal NotFound { get; } = new(
        RefusalKind.NotFound, "consultation.not_found", "No consultation has this id. `/v1/consultations` lists the consultations.");
    public static Refusal Exists { get; } = new(RefusalKind.Conflict, "consultation.exists", "A consultation with this id exists already.");
    public static Refusal NotTheOwner { get; } = new(
        RefusalKind.Forbidden, "consultation.not_owner",
        "Only the centre that registered the consultation, and the one that leads the response, can manage it. Use a key of one of them.");
    public static Refusal NotALeader { get; } = new(
        RefusalKind.Forbidden, "role.leader_required", "Only leaders of the organisation can do this. Use a key with the role leader.");
    public static Refusal NoTitle { get; } = new(RefusalKind.Invalid, "consultation.no_title", "Give the consultation a title of one line.");
    public static Refusal NoIssuer { get; } = new(RefusalKind.Invalid, "consultation.no_issuer", "Name the issuer in one line, for example a ministry.");
    public static Refusal DocumentNotAnAddress { get; } = new(RefusalKind.Invalid, "consultation.document", "Give each document a complete http or https URL.");
    public static Refusal DeadlinePast { get; } = new(
        RefusalKind.Invalid, "consultation.deadline_past", "The deadline is in the past. Send a future one. Only operators can import earlier consultations.");
    public static Refusal DeadlinePassed { get; } = new(
        RefusalKind.Conflict, "consultation.deadline_passed",
        "The deadline has passed, so nothing more can be done for the consultation. If the issuer has extended it, change it here too.");
    public static Refusal NoTimetable { get; } = new(
        RefusalKind.Invalid, "response.no_timetable",
        "No date locks a joint response: its lead finishes it. Leave out `leadFinishes`, and send only `reminderDays` in `plan`. "
        + "To give the parties a date for their answers, send `replyBy`.");
    public static Refusal RemindersOutOfReach { get; } = new(
        RefusalKind.Invalid, "consultation.reminders", "Reminders are sent from 1 to 1000 days before the deadline.");
    public static Refusal NotOpen { get; } = new(
        RefusalKind.Conflict, "consultation.not_open", "The consultation is not open yet. Open it first, with `POST …/open`.");
    public static Refusal IsClosed { get; } = new(RefusalKind.Conflict, "consultation.is_closed", "The consultation is closed and can no longer be changed.");
    public static Refusal ResponseUnderWay { get; } = new(
        RefusalKind.Conflict, "consultation.response_under_way",
        "The consultation has an unfinished response. Submit or abandon it first, or let the deadline close the consultation.");
    public static Refusal NoResponse { get; } = new(
        RefusalKind.NotFound, "response.not_found",
        "The consultation has no response, or the response is not submitted and you may not see it. Use a key of a participating centre.");
    public static Refusal ResponseExists { get; } = new(
        RefusalKind.Conflict, "response.exists", "The consultation has a response already. Read it, and take part in it.");
    public static Refusal NotTheLead { get; } = new(
        RefusalKind.Forbidden, "response.not_lead", "Only the centre that leads the response can do this. Use one of its keys, or ask it.");
    public static Refusal NotYourCentre { get; } = new(
        RefusalKind.Forbidden, "verdict.not_your_centre", "Only the centre itself can give its verdict. Use a key of that centre.");
    public static Refusal NotTakingPart { get; } = new(
        RefusalKind.NotFound, "verdict.not_taking_part", "This centre does not take part in the response, so it has no verdict.");
    public static Refusal UnknownLanguage { get; } = new(RefusalKind.Invalid, "response.unknown_language", "Use one of the languages `nb`, `nn` and `en`.");
    public static Refusal QuorumOutOfReach { get; } = new(
        RefusalKind.Invalid, "response.quorum_out_of_reach", "The quorum must be at least one, and at most the number of participating centres.");
    public static Refusal MustSignNotThere { get; } = new(
        RefusalKind.Invalid, "response.must_sign_not_there",
        "Centres that must sign have to take part. Add them to `centres` too, or remove them from `mustSign`.");
    public static Refusal NoIfMissed { get; } = new(
        RefusalKind.Invalid, "response.no_if_missed", "Say in `ifMissed` what happens if too few centres sign: `submit-for-signers` or `do-not-submit`.");
    public static Refusal NotDrafting { get; } = new(
        RefusalKind.Conflict, "response.not_drafting",
        "The text is no longer a draft. Propose an amendment, or ask the centre that leads the response to reopen it.");
    public static Refusal NotSigning { get; } = new(
        RefusalKind.Conflict, "response.not_signing", "Verdicts are possible only while the response is `signing` or `ready`. See its `state`.");
    public static Refusal IsSubmitted { get; } = new(RefusalKind.Conflict, "response.is_submitted", "The response is submitted and can no longer be changed.");
    public static Refusal NothingWritten { get; } = new(RefusalKind.Conflict, "response.nothing_written", "The response has no sections yet. Write one first.");
    public static Refusal NoReason { get; } = new(RefusalKind.Invalid, "response.no_reason", "Give a reason in `reason`. All participants see it.");
    public static Refusal NoText { get; } = new(
        RefusalKind.Invalid, "section.no_text", "A section needs a text, or a source for it: minutes, or a part of group work.");
    public static Refusal NoSection { get; } = new(
        RefusalKind.NotFound, "section.not_found", "The response has no section with this number. `sections` lists its sections.");
    public static Refusal NoSectionVersion { get; } = new(
        RefusalKind.NotFound, "section.no_version", "The section has no such version. `…/versions` lists its versions.");
    public static Refusal TooManySections { get; } = new(RefusalKind.Conflict, "section.too_many", "A response has at most 200 sections. Merge some of them.");
    public static Refusal SectionTooLong { get; } = new(RefusalKind.Invalid, "section.too_long", "A section has at most 200,000 bytes of UTF-8. Divide it.");
    public static Refusal NoSectionTitle { get; } = new(RefusalKind.Invalid, "section.no_title", "Give the section a title of one line.");
    public static Refusal NotAContributor { get; } = new(
        RefusalKind.Forbidden, "section.not_contributor",
        "Other centres write this section. Propose an amendment, or ask the centre that leads the response to add yours to `contributors`.");
    public static Refusal ContributorsAreTheLeads { get; } = new(
        RefusalKind.Forbidden, "section.contributors",
        "Only the centre that leads the response can change `contributors`. Leave the field out, or send the current value.");
    public static Refusal ContributorNotThere { get; } = new(
        RefusalKind.Invalid, "section.contributor_not_there",
        "The contributors of a section have to take part in the response. The response lists the participants in `centres`.");
    public static Refusal NotDiscussed { get; } = new(
        RefusalKind.Conflict, "response.not_discussed",
        "Comments and amendments are possible only until the response is submitted or abandoned.");
    public static Refusal NotUnderWay { get; } = new(
        RefusalKind.Conflict, "response.not_under_way", "The response is submitted or abandoned, so its comments and amendments are closed.");
    public static Refusal NoAmendment { get; } = new(
        RefusalKind.NotFound, "amendment.not_found", "The response has no amendment with this number. `…/response/amendments` lists its amendments.");
    public static Refusal AmendmentDecided { get; } = new(
        RefusalKind.Conflict, "amendment.decided", "The amendment was accepted, rejected or withdrawn before, and that is final. Propose another one.");
    public static Refusal AmendmentConflict { get; } = new(
        RefusalKind.Conflict, "amendment.collides",
        "Words that the amendment changes were changed by somebody else. "
        + "`GET …/amendments/{a}` returns the current text in `collision`. "
        + "Send the whole section in your own wording with `POST …/accept-reworded`, reject the amendment, or have its author propose it again with `POST …/renew`.");
    public static Refusal NoComment { get; } = new(RefusalKind.Invalid, "comment.no_text", "Send the comment in `text`.");
    public static Refusal SeveralPlaces { get; } = new(
        RefusalKind.Invalid, "comment.several_places", "Send at most one of `thread`, `amendment`, `paragraph`, `to` and `toAll`. `partOfRequest` needs `toAll`.");
    public static Refusal NoParagraph { get; } = new(
        RefusalKind.Invalid, "comment.no_paragraph", "`paragraph.offset` is outside that version of the section. Send an offset in the paragraph, from 0.");
    public static Refusal AmendmentInOtherSection { get; } = new(
        RefusalKind.Invalid, "comment.other_section", "The amendment belongs to another section. Send the comment to that section.");
    public static Refusal RecipientsChanged { get; } = new(
        RefusalKind.Conflict, "comment.recipients_changed", "The comment would no longer notify everybody who was named. Check its recipients, and send it again.");
    public static Refusal NoThread { get; } = new(
        RefusalKind.NotFound, "comment.not_found", "The response has no comment with this number. `…/sections/{n}/comments` lists the comments.");

    /// <summary>Internal to the grain, which retries. Callers see it only after several attempts.</summary>
    public static Refusal WrittenMeanwhile { get; } = new(
        RefusalKind.Conflict, "section.written_meanwhile", "The section keeps changing while the amendment is merged. Send the same request again.");
    public static Refusal NoVerdictGiven { get; } = new(
        RefusalKind.NotFound, "verdict.not_found", "The centre has given no verdict.");
    public static Refusal NoVerdict { get; } = new(
        RefusalKind.Invalid, "verdict.none", "Send one of `sign`, `sign-except`, `dissent`, `abstain` and `no-comment`.");
    public static Refusal NoException { get; } = new(
        RefusalKind.Invalid, "verdict.no_exception",
        "Name the excepted sections in `except`, give the reservation in `text`, or send `sign`.");
    public static Refusal AllExcepted { get; } = new(
        RefusalKind.Invalid, "verdict.all_excepted", "A signature with exceptions must cover at least one section. Send `dissent` or `abstain` instead.");
    public static Refusal ExceptionsOfNothing { get; } = new(
        RefusalKind.Invalid, "verdict.exceptions_of_nothing", "Only `sign-except` has exceptions. Leave `except` out, or send `sign-except`.");
    public static Refusal NoDissentText { get; } = new(
        RefusalKind.Invalid, "verdict.no_dissent_text", "A dissent needs a text, which is exported unchanged. Send it in `text`.");
    public static Refusal WordsOfNothing { get; } = new(
        RefusalKind.Invalid, "verdict.words_of_nothing", "Only `sign-except` and `dissent` have a text, which is exported. Leave `text` out.");

    public static Refusal NoFinding { get; } = new(
        RefusalKind.NotFound, "finding.not_found",
        "The current text has no such finding. `…/response/findings` lists the findings.");
    public static Refusal FindingNeedsAPerson { get; } = new(
        RefusalKind.Forbidden, "finding.person_required", "Only a person can confirm a finding. Use a key that was issued to a person.");
    public static Refusal FindingOfOthers { get; } = new(
        RefusalKind.Forbidden, "finding.others_words", "The finding is in another centre's verdict. Only that centre and the lead can confirm it.");
    public static Refusal TooManyFindings { get; } = new(
        RefusalKind.Invalid, "finding.too_many",
        "The text has more than 500 passages that may be personal data. Remove lists of people before you publish it.");
    public static Refusal FindingsOpen { get; } = new(
        RefusalKind.Conflict, "response.findings_open",
        "A person has to confirm possible personal data first, at the desk or with a key of their own. "
        + "They have the task `response.findings`, and `…/response/findings?confirmed=false` lists the passages.");
    public static Refusal FindingsInCorrection => FindingsOpen with
    {
        Detail = "The correction has new passages that may be personal data, and was not saved. Remove them, or let a "
            + "person make the correction at the desk (`/desk`), which asks them to confirm each passage.",
    };
    public static Refusal VerdictsCannotBeHidden { get; } = new(
        RefusalKind.Invalid, "response.verdicts_cannot_be_hidden",
        "The lead finishes the text, and has to see the verdicts. Leave `hidesVerdicts` out.");
    public static Refusal NotReady { get; } = new(
        RefusalKind.Conflict, "response.not_ready",
        "Too few parties have signed the current text. Ask them with `POST …/response/signing`, and see `quorum` and `verdicts`.");
    public static Refusal NotSubmitted { get; } = new(RefusalKind.NotFound, "submission.not_found", "There is no submission, or you may not see the response.");
    public static Refusal UnknownFile { get; } = new(
        RefusalKind.NotFound, "submission.unknown_file", "No submitted file has this hash. A file that was opened and saved again has another hash.");
    public static Refusal NoSuchText { get; } = new(
        RefusalKind.NotFound, "response.no_such_text",
        "The response has no such text. Name a section, a comment or an amendment by its `number`, or a verdict by its `centre`.");
    public static Refusal TextStillStands { get; } = new(
        RefusalKind.Conflict, "response.text_still_stands",
        "The text is a current one. Write a new version first, and then erase the earlier one. After the end of the response, name its `version` to erase it.");
    public static Refusal FileRedacted { get; } = new(
        RefusalKind.Gone, "submission.file_redacted", "The submitted file was erased. The exports have what remains of the response.");
    public static Refusal BackdatingNotAllowed { get; } = new(
        RefusalKind.Forbidden, "consultation.backdating_not_allowed", "Only operators can import earlier events. Leave `at` out.");
    public static Refusal NotYet { get; } = new(RefusalKind.Invalid, "consultation.not_yet", "`at` is for earlier events, and this time is in the future.");
    public static Refusal NothingAsked { get; } = new(
        RefusalKind.Invalid, "submission.nothing_asked", "Each point needs `asked`: what the response asked for.");
    public static Refusal NotOneLine { get; } = new(
        RefusalKind.Invalid, "submission.not_one_line", "`channel`, `receipt` and `reference` must be a single line each.");
    public static Refusal PublishedNotAnAddress { get; } = new(
        RefusalKind.Invalid, "submission.published_url", "`publishedUrl` must be a complete http or https URL.");
    public static Refusal NoOutcome { get; } = new(
        RefusalKind.Invalid, "submission.no_outcome", "Give each point an `outcome`: `adopted`, `partly` or `not-adopted`.");

    /// <summary>The grain renders the file again. Callers see this only after several attempts.</summary>
    public static Refusal ChangedMeanwhile { get; } = new(
        RefusalKind.Conflict, "submission.changed_meanwhile", "The response keeps changing while the file is created. Send the same request again.");

    public static Refusal NotAParty { get; } = new(
        RefusalKind.Invalid, "response.not_a_party",
        "The organisation does not take part. Add it first, with `PUT …/response/centres/{centre}`.");

    public static Refusal TooManyParties { get; } = new(
        RefusalKind.Conflict, "response.too_many_parties",
        "A joint text has at most 200 parties besides its lead.");

    public static Refusal NotYourParty { get; } = new(
        RefusalKind.Forbidden, "response.not_your_party",
        "Only an editor of the lead removes another party, and only one that has not answered or written anything. Others leave by themselves.");
    public static Refusal ContributedMeanwhile { get; } = new(
        RefusalKind.Conflict, "response.contributed_meanwhile", "Somebody wrote or commented at the same moment. Send the request again.");

    public static Refusal LeadStays { get; } = new(
        RefusalKind.Conflict, "response.lead_cannot_leave",
        "The lead cannot leave. Hand over first, with `PUT …/response/lead`, or abandon the response.");

    public static Refusal DeadlineAfterHearing { get; } = new(
        RefusalKind.Invalid, "consultation.deadline_after_hearing",
        "`deadline` is for asking to take part, so it cannot be after `heldAt`. If there is none, send the same time in both.");

    public static Refusal NotOral { get; } = new(
        RefusalKind.Invalid, "consultation.not_oral",
        "Only the kind `oral-hearing` has `heldAt`, `notesDue` and speakers.");

    public static Refusal NoSchedule { get; } = new(
        RefusalKind.Invalid, "consultation.no_schedule",
        "An op-ed has reminders only before its `replyBy`. Leave `plan` out.");

    public static Refusal NotPrinted { get; } = new(
        RefusalKind.Invalid, "submission.not_printed",
        "Submitting an op-ed makes it public. Send the export to the newspaper, and submit without `unsent` once it is printed.");

    public static Refusal FileIsFixed { get; } = new(
        RefusalKind.Conflict, "response.file_fixed",
        "The file is finished and waits to be sent. The lead reports it as `sent` with `PATCH …/submission`, or discards it with `POST …/response/reopen`.");

    public static Refusal FileWasDiscarded { get; } = new(
        RefusalKind.Conflict, "submission.file_discarded",
        "The file that you sent has been discarded since. Read the response again.");

    public static Refusal UnknownTopic { get; } = new(
        RefusalKind.Invalid, "consultation.unknown_topic",
        "Use keys of `/v1/topics` in `topics`.");

    public static Refusal NotYourNetwork { get; } = new(
        RefusalKind.Invalid, "consultation.not_your_network",
        "Name a network that exists, has not ended, and has your organisation as a member.");

    public static Refusal NotTheAuthor { get; } = new(
        RefusalKind.Forbidden, "amendment.not_author",
        "Only the organisation that proposed an amendment can explain it, withdraw it or propose it again.");

    public static Refusal NothingToRenew { get; } = new(
        RefusalKind.Conflict, "amendment.nothing_to_renew",
        "The amendment does not collide with this version, or was accepted, withdrawn, erased or proposed again already.");

    public static Refusal WordingWithoutVersion { get; } = new(
        RefusalKind.Invalid, "amendment.no_version", "With `text`, send the section's version that you edited in `basedOn`.");

    public static Refusal WordingUnchanged { get; } = new(
        RefusalKind.Invalid, "amendment.text_unchanged",
        "`text` is the current text, so it accepts nothing. Edit it, or reject the amendment.");

    public static Refusal ReplyDateInvalid { get; } = new(
        RefusalKind.Invalid, "response.reply_date_invalid", "`replyBy` must be today or a later day, within 100 years.");

    public static Refusal NotYourReply { get; } = new(
        RefusalKind.Forbidden, "response.not_your_reply", "Only a party's own editors can reply for it.");

    public static Refusal NoFeedbackAsked { get; } = new(
        RefusalKind.Conflict, "response.no_feedback_asked",
        "This party is not asked to read a draft. While the response is `signing` or `ready`, give a verdict instead.");

    public static Refusal NotCentres(string ids) => new(
        RefusalKind.Invalid, "consultation.not_a_centre",
        $"Only a centre can register a consultation and lead the response. Centres and member organisations can take part. These do not qualify: {ids}.");

    public static Refusal NotTheNextSection(int next) => new(
        RefusalKind.Conflict, "section.not_next", $"Sections are numbered from 1 without gaps. The next one has the number {next}.");

    public static Refusal StaleRevision(int revision) => CommonRefusals.StaleVersion(revision);

    public static Refusal SectionHashesMissing(string sections) => new(
        RefusalKind.Invalid, "verdict.not_read", $"Send in `read` the hash of each section that you sign. Missing: {sections}.");

    public static Refusal ChangedSinceRead(string sections) => new(
        RefusalKind.Conflict, "verdict.text_changed", $"The text has changed since you read it. Read these sections again: {sections}.");

    public static Refusal HeadlineChangedSinceRead() =>
        ChangedSinceRead("") with { Detail = "The `title` or `issuer` has changed since you read it. Read it again." };
}
