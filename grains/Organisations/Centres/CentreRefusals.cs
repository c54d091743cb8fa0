namespace NetworkBackend.Centres;

/// <summary>The refusals for centres. Their codes are public and never change.</summary>
internal static class CentreRefusals
{
    public static Refusal NotFound { get; } = new(
        RefusalKind.NotFound, "centre.not_found", "No centre has this id. `/v1/centres` lists the centres. Operators create new ones.");
    public static Refusal NotTheOperator { get; } = new(
        RefusalKind.Forbidden, "centre.not_operator", "No centre has this id, and only operators can create centres. Check the spelling, or ask an operator.");
    public static Refusal NotAnEditor { get; } = new(
        RefusalKind.Forbidden, "centre.not_leader",
        "Only the centre's editors, its leaders and operators can change its profile. Use a key with the role editor or leader for that centre.");
    public static Refusal NoName { get; } = new(RefusalKind.Invalid, "centre.no_name", "Give the centre a name.");
    public static Refusal SiteNotAnAddress { get; } = new(
        RefusalKind.Invalid, "centre.site", "Give the complete URL of the centre's website, with http or https, or leave it out.");
    public static Refusal NoSuchPicture { get; } = new(
        RefusalKind.Invalid, "centre.no_such_picture", "The centre has no picture with this id. Upload it with `POST /v1/pictures` for that centre.");
    public static Refusal NoSeats { get; } = new(
        RefusalKind.Invalid, "centre.board_seats", "A board has at least one seat. Leave `seats` out if the number is unknown.");
    public static Refusal OperatorsClose { get; } = new(
        RefusalKind.Forbidden, "centre.operators_close", "Only operators can close a centre and open it again. Ask one.");
    public static Refusal NoSuccessor { get; } = new(
        RefusalKind.Invalid, "centre.successor", "`successor` must be another centre that is not closed. Leave it out if there is none.");
    public static Refusal ExpectsPeople { get; } = new(
        RefusalKind.Conflict, "centre.expects_people",
        "People would come to this centre in vain. First cancel its coming activities and end its offerings, then close it.");
    public static Refusal HasSources { get; } = new(
        RefusalKind.Conflict, "centre.has_sources", "News is still imported for this centre. First stop or remove its sources, then close it.");
    public static Refusal NoticesOfOthers { get; } = new(
        RefusalKind.Forbidden, "notice.not_your_centre", "Only the centre's own staff can read its notifications. Use a key of that centre.");
    public static Refusal Closed { get; } = new(
        RefusalKind.Conflict, "centre.closed", "This centre is closed, so it can begin nothing new. Choose another one, or ask an operator to open it again.");
}
