namespace NetworkBackend.Members;

/// <summary>The refusals for member organisations. Their codes are public and never change.</summary>
internal static class MemberRefusals
{
    public static Refusal NotFound { get; } = new(
        RefusalKind.NotFound, "member.not_found", "No member organisation has this id. `/v1/members` lists the members. Operators create new ones.");
    public static Refusal NotTheOperator { get; } = new(
        RefusalKind.Forbidden, "member.not_operator",
        "No member organisation has this id, and only operators can create members. Check the spelling, or ask an operator.");
    public static Refusal NotALeader { get; } = new(
        RefusalKind.Forbidden, "member.not_leader",
        "Only the organisation's leaders and operators can change its profile. Use a key with the role leader for that organisation.");
    public static Refusal NoName { get; } = new(RefusalKind.Invalid, "member.no_name", "Give the member a name.");
    public static Refusal UnknownKind { get; } = new(RefusalKind.Invalid, "member.unknown_kind", "Use one of the kinds in the API reference.");
    public static Refusal NotANumber { get; } = new(
        RefusalKind.Invalid, "member.organisation_number",
        "The organisation number is invalid. It must have nine digits, of which the last is a check digit. Check for a typing error.");
    public static Refusal NotAMunicipality { get; } = new(
        RefusalKind.Invalid, "member.municipality", "Give the municipality number as four digits, with its leading zero.");
    public static Refusal NoMunicipality { get; } = new(
        RefusalKind.Invalid, "member.no_municipality", "The dates need a municipality number. Give it in `municipality`, or leave the dates out.");
    public static Refusal MunicipalityEndsBeforeItBegins { get; } = new(
        RefusalKind.Invalid, "member.municipality_dates", "The last day of the municipality number is before the first one. Correct the dates.");

    public static Refusal NameTaken { get; } = new(
        RefusalKind.Conflict, "member.name_taken",
        "Another organisation or a network has this name. Choose another one, or ask an operator.");

    public static Refusal NotASite { get; } = new(RefusalKind.Invalid, "member.site", "Give an http or https URL in `site`.");

    public static Refusal NotInvitable { get; } = new(
        RefusalKind.Invalid, "member.unknown", "`inviteMembers` takes only the ids that `/v1/members` lists. Centres have their own field.");
}
