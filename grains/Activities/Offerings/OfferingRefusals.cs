namespace NetworkBackend.Offerings;

/// <summary>The refusals for offerings. Their codes are public and never change.</summary>
internal static class OfferingRefusals
{
    public static Refusal NotFound { get; } = new(RefusalKind.NotFound, "offering.not_found", "The offering does not exist. `/v1/offerings` lists all.");
    public static Refusal Ended { get; } = new(RefusalKind.Conflict, "offering.ended", "The offering has ended. Create a new one.");
    public static Refusal NotEnded { get; } = new(
        RefusalKind.Conflict, "offering.not_ended", "The offering has not ended. Change its texts instead: that erases the earlier ones.");

    public static Refusal Exists { get; } = new(RefusalKind.Conflict, "offering.exists", "Another offering has this id.");
    public static Refusal Duplicate { get; } = new(
        RefusalKind.Conflict, "offering.duplicate",
        "The centre has an offering with this title, town and schedule. Change that one, or leave out `refuseDuplicate`.");
    public static Refusal NotAnEditor { get; } = new(
        RefusalKind.Forbidden, "offering.not_editor",
        "Only editors and leaders of its centre can change an offering. Use a key of that centre with one of these roles.");
    public static Refusal NoText { get; } = new(RefusalKind.Invalid, "offering.no_text", "An offering needs a title in at least one language.");
    public static Refusal LanguageTwice { get; } = new(
        RefusalKind.Invalid, "offering.language_twice", "An offering has one text for each language. Remove the duplicate.");
    public static Refusal NotOneLine { get; } = new(RefusalKind.Invalid, "offering.not_one_line", "A title is one line with at least one letter or digit.");
    public static Refusal UnknownTopic { get; } = new(RefusalKind.Invalid, "offering.unknown_topic", "Use the keys of recovery topics. `/v1/topics` lists them.");
    public static Refusal NoSuchPlace { get; } = new(
        RefusalKind.Invalid, "offering.no_such_place", "`town` is no town or municipality in Norway. Write its name, or omit it for what is online.");
    public static Refusal NotTheHost { get; } = new(
        RefusalKind.Forbidden, "offering.not_the_host",
        "Only the other centre in whose house a published offering is can answer. Use an editor's key of that centre.");

    public static Refusal NotInHouse { get; } = new(
        RefusalKind.Invalid, "offering.not_in_house",
        "`location.centre` must be a centre that is not closed. Send its `town`, and its `address` unless people get that on contact.");

    public static Refusal CheckedLater { get; } = new(
        RefusalKind.Invalid, "offering.checked_later", "`checked` cannot be in the future. Give the day of the last check, or omit it to keep the current one.");
    public static Refusal NotFromHere { get; } = new(
        RefusalKind.Conflict, "offering.not_from_here", "Only a published offering can be paused, and no published one becomes a draft again.");
    public static Refusal CountedEarly { get; } = new(
        RefusalKind.Invalid, "offering.counted_early", "`came` is the number of people who came, so the day cannot be in the future.");
    public static Refusal NoNetwork { get; } = new(
        RefusalKind.Invalid, "offering.no_network", "An offering with the `audience` `members` needs at least one network in `networks`.");
    public static Refusal NotAMember { get; } = new(
        RefusalKind.Invalid, "offering.not_a_member", "The centre is not a member of one of these networks. Use its own, or omit `audience` to show it to everybody.");
    public static Refusal NoDateForNote { get; } = new(
        RefusalKind.Invalid, "offering.no_date_for_note", "A `note` is about a date within the coming year on which the offering takes place. Choose such a day.");
    public static Refusal NotOnThen { get; } = new(
        RefusalKind.Invalid, "offering.no_date", "The offering does not take place on this day. Give times to add a date.");
}
