using NetworkBackend.Networks;

namespace NetworkBackend.Updates;

/// <summary>The refusals for updates. Their codes are public and never change.</summary>
internal static class UpdateRefusals
{
    public static Refusal NotFound { get; } = new(
        RefusalKind.NotFound, "update.not_found",
        "The update does not exist, or it is not published and you may not see it. Use a key of the owner or an invited centre.");
    public static Refusal NoRevision { get; } = new(
        RefusalKind.NotFound, "update.no_revision", "The update has no revision with this number. `…/revisions` lists its revisions.");
    public static Refusal TooManyPictures { get; } = new(
        RefusalKind.Invalid, "update.too_many_pictures", "An update can have at most 30 pictures. Remove some.");
    public static Refusal PictureTwice { get; } = new(
        RefusalKind.Invalid, "update.picture_twice", "A picture is in `pictures` twice. Remove one of them.");
    public static Refusal NoSuchPicture { get; } = new(
        RefusalKind.Invalid, "update.no_such_picture",
        "The centre that owns the update has no picture with this id. Upload it with `POST /v1/pictures` for that centre.");
    public static Refusal NoSuchText { get; } = new(
        RefusalKind.NotFound, "update.no_such_text",
        "The revision has no text in these `languages`. Read the revision to see its languages, or leave `languages` out for all of them.");
    public static Refusal OriginalUrlInvalid { get; } = new(
        RefusalKind.Invalid, "update.original_url", "Give `originalUrl` as a whole address that begins with https:// or http://.");
    public static Refusal OriginalDateInvalid { get; } = new(
        RefusalKind.Invalid, "update.original_date", "Give an `originalDate` between 1990 and now, or leave it out.");
    public static Refusal OriginalDateFixed { get; } = new(
        RefusalKind.Conflict, "update.original_date_fixed", "The date of a published update cannot change. Leave `originalDate` out.");
    public static Refusal Withdrawn { get; } = new(RefusalKind.Gone, "update.withdrawn", "The update was withdrawn. Remove it wherever you show it.");
    public static Refusal Deleted { get; } = new(
        RefusalKind.Gone, "update.deleted", "The draft was deleted. The owner's staff can restore it at the desk for 30 days. `DELETE` erases it at once.");
    public static Refusal Exists { get; } = new(
        RefusalKind.Conflict, "update.exists", "An update with this id exists already. Send the request again with another `Idempotency-Key`.");
    public static Refusal NotTheOwner { get; } = new(
        RefusalKind.Forbidden, "update.not_owner", "Only staff of the centre that owns the update can do this. Use a key of that centre.");
    public static Refusal PublishOutOfScope { get; } = new(
        RefusalKind.Forbidden, "update.publish_out_of_scope",
        "This publishes an update, or changes a text that is published or scheduled, and the key's scopes do not include `updates.publish`. "
        + "Leave `publish` out to save a draft, or use a key with that scope.");
    public static Refusal NotYourCentre { get; } = new(
        RefusalKind.Forbidden, "consent.not_your_centre", "Only the invited centre can respond. Use a key of that centre.");
    public static Refusal NotInvited { get; } = new(
        RefusalKind.Forbidden, "update.not_invited", "This centre is not invited to co-publish the update. Ask its owner for an invitation.");
    public static Refusal OwnerStands { get; } = new(
        RefusalKind.Conflict, "consent.owner", "The owner always publishes its own update and needs no invitation. To remove the update, withdraw it.");
    public static Refusal HasAccepted { get; } = new(
        RefusalKind.Conflict, "consent.accepted", "The centre has accepted and can no longer decline. Send `withdraw` to withdraw its consent.");
    public static Refusal HasNotAccepted { get; } = new(
        RefusalKind.Conflict, "consent.not_accepted", "The centre has not accepted, so it can neither withdraw nor only comment. Send `accept` or `decline` instead.");
    public static Refusal HasNewContent { get; } = new(
        RefusalKind.Conflict, "consent.new_content", "The update has got new content since the version that you answer to. Read it, and answer again.");
    public static Refusal HasAnswered { get; } = new(
        RefusalKind.Conflict, "consent.answered", "The centre has answered the invitation, so it cannot be taken back. Only the centre changes its answer.");
    public static Refusal WasRemoved { get; } = new(
        RefusalKind.Conflict, "consent.removed", "The owner has removed the centre from the update. It needs a new invitation before it can answer.");
    public static Refusal NotAsked { get; } = new(
        RefusalKind.Conflict, "consent.not_asked", "The organisation has no invitation to repeat. Invite it with `inviteCentres` or `inviteMembers`.");
    public static Refusal CannotAskAgain { get; } = new(
        RefusalKind.Conflict, "consent.cannot_ask_again",
        "`askAgain` takes only organisations that said no to an earlier text. Change the text first.");
    public static Refusal IsWithdrawn { get; } = new(
        RefusalKind.Conflict, "update.is_withdrawn", "A withdrawn update cannot be changed. Write a new one.");
    public static Refusal AwaitsComparison { get; } = new(
        RefusalKind.Conflict, "update.awaits_comparison",
        "The update is hidden, because its original has lost words or a photo. Compare it with `changedOriginal`, and send `comparedOriginal` in a `PATCH`.");
    public static Refusal OriginalChangedAgain { get; } = new(
        RefusalKind.Conflict, "update.original_changed",
        "The original has lost more since you read it. Read `changedOriginal` again, and send its `number` as `comparedOriginal`.");
    public static Refusal FollowsOriginal { get; } = new(
        RefusalKind.Conflict, "update.follows_original", "The update follows its original. Change that, or take the update over. Only the desk has to ask for this.");
    public static Refusal NoOriginal { get; } = new(
        RefusalKind.Conflict, "update.no_original", "Only an update that a source or a mirror has sent can follow its original.");
    public static Refusal WordsErased { get; } = new(
        RefusalKind.Conflict, "update.words_erased", "Words were erased from the update, and its original may still have them. Go on editing it here.");
    public static Refusal NotSimilar { get; } = new(
        RefusalKind.Invalid, "update.not_similar", "`erase` takes other updates of the same owner, which are not in `keep`. See `similarUpdates`.");
    public static Refusal IsMerged { get; } = new(
        RefusalKind.Conflict, "update.is_merged", "This imported update was merged into another one. Change the update in `mergedInto` instead.");
    public static Refusal PicturesAmbiguous { get; } = new(
        RefusalKind.Invalid, "update.pictures_ambiguous",
        "`picture` is not the first of `pictures`, and it is unclear which you changed. Send only one of them.");
    public static Refusal NotImported { get; } = new(
        RefusalKind.Conflict, "update.not_imported", "Only imported updates can be merged into the centre's own. See `origin`.");
    public static Refusal NoTwin { get; } = new(
        RefusalKind.Invalid, "update.no_twin", "Name an update that is published, was written here, and is published or co-published by the centre.");
    public static Refusal ImportedNotJoint { get; } = new(
        RefusalKind.Conflict, "update.imported_not_joint", "Imported updates cannot become joint. Write an update about the news, and invite centres to it.");
    public static Refusal NoText { get; } = new(RefusalKind.Invalid, "update.no_text", "The update needs a text in at least one language.");
    public static Refusal NoBody { get; } = new(
        RefusalKind.Invalid, "update.no_body", "The update has only titles. Write a `body`, or leave `requireBody` out.");
    public static Refusal KindUndecided { get; } = new(
        RefusalKind.Invalid, "update.change_kind_required",
        "Other centres have their names on the update. Say with `newContent` whether this is new content or a correction.");
    public static Refusal NoTitle { get; } = new(RefusalKind.Invalid, "update.no_title", "Give the text in each language a title.");
    public static Refusal TitleOfSeveralLines { get; } = new(
        RefusalKind.Invalid, "update.title_of_several_lines", "A title must be a single line. Remove line breaks, tabs and other control characters.");
    public static Refusal UnknownLanguage { get; } = new(
        RefusalKind.Invalid, "update.unknown_language", "Use one of the languages nb, nn, se, en and nb-x-lettlest.");
    public static Refusal LanguageTwice { get; } = new(RefusalKind.Invalid, "update.language_twice", "Send only one text for each language.");
    public static Refusal UnknownTopic { get; } = new(
        RefusalKind.Invalid, "update.unknown_topic", "Use the topics belonging, identity, hope, empowerment and meaning. For other keywords, use `tags`.");
    public static Refusal NoSuchFile { get; } = new(
        RefusalKind.Invalid, "update.no_such_file", "The owner does not have one of the `files`. Upload it for that centre with `POST /v1/files`.");
    public static Refusal FileTwice { get; } = new(
        RefusalKind.Invalid, "update.file_twice", "Two of the `files` are versions of the same one. Send the newer one only.");
    public static Refusal NoWebAddress { get; } = new(
        RefusalKind.Invalid, "update.no_web_address", "Each film and sound in `media` needs a `url` that begins with `https://` or `http://`.");
    public static Refusal MembersOfNothing { get; } = new(
        RefusalKind.Invalid, "update.members_of_nothing", "An update with the `audience` `members` needs at least one network in `networks`.");
    public static Refusal AudienceFixed { get; } = new(
        RefusalKind.Conflict, "update.audience_fixed",
        "The `audience` is fixed once the update is published or another centre is invited. "
        + "An update for members can then lose `networks`, but not gain any. Withdraw it and write a new one.");
    public static Refusal SchedulePast { get; } = new(
        RefusalKind.Invalid, "update.schedule_past", "The time has passed. Publish the update now, or send a future time.");
    public static Refusal IsPublished { get; } = new(
        RefusalKind.Conflict, "update.is_published", "The update is published already, so it cannot be scheduled. Changes are published at once.");
    public static Refusal OwnerInvited { get; } = new(
        RefusalKind.Invalid, "update.owner_invited", "The owner needs no invitation to its own update. Leave it out of `inviteCentres`.");
    public static Refusal NoReason { get; } = new(RefusalKind.Invalid, "update.no_reason", "Give the reason for the withdrawal in `reason`.");
    public static Refusal TextRedacted { get; } = new(
        RefusalKind.Conflict, "update.text_redacted", "This text was redacted from the update and cannot be published again. Remove the redacted content.");

    /// <summary>Returned after five attempts; until then, the grain reads the texts again.</summary>
    public static Refusal WrittenMeanwhile { get; } = new(
        RefusalKind.Conflict, "update.written_meanwhile",
        "Others kept changing the update at the same time, so nothing was changed or redacted. Send the same request again.");
    public static Refusal BackdatingNotAllowed { get; } = new(
        RefusalKind.Forbidden, "update.backdating", "Only operators can import earlier publications. Leave the date out.");
    public static Refusal OwnerCannotPublish { get; } = new(
        RefusalKind.Invalid, "update.owner_not_a_centre",
        "The owner must be a centre, or a member that names one of its networks in `networks`.");

    public static Refusal NotCentres(string ids) => new(
        RefusalKind.Invalid, "update.not_a_centre", $"`inviteCentres` takes centres, and `inviteMembers` members. These are not centres: {ids}.");

    public static Refusal HasIdentityNumber(string field, string passage) => new(
        RefusalKind.Conflict, "update.findings_open",
        $"This would publish an identity number, so nothing was saved. It is in `{field}`: {passage}. "
        + "Remove it. If it is another kind of number, let staff approve it at the desk.");

    public static Refusal TextStillInUse(string languages) => new(
        RefusalKind.Conflict, "update.text_still_stands",
        $"The current revision has the same text in: {languages}. "
        + "Revise the update first, redact the current revision, or name only other `languages`.");

    public static Refusal UnknownNetworks(string ids) => new(
        RefusalKind.Invalid, "update.not_a_network", $"These networks do not exist: {ids}. `/v1/networks` lists the networks.");

    public static Refusal NetworkClosed(string ids) =>
        MembershipRefusals.Closed with { Detail = $"The last day of these networks has passed, so they are read-only: {ids}." };

    public static Refusal NotAMember(string ids) => new(
        RefusalKind.Forbidden, "update.not_a_member",
        $"Only members can publish in a network. The owner is not a member of: {ids}. Apply for membership, or leave them out.");
}
