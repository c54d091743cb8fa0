namespace NetworkBackend.CrisisHelp;

/// <summary>The refusals for help words. Their codes are public and never change.</summary>
internal static class HelpWordRefusals
{
    public static Refusal NotAnEditor { get; } = new(
        RefusalKind.Forbidden, "help.not_editor", "Only editors of the centres and operators can change the help words. Ask an editor or leader of a centre.");
    public static Refusal Target { get; } = new(
        RefusalKind.Invalid, "help.target",
        "A telephone number has digits and blanks. A page is a path of the site that begins with `/`, or a complete URL with https.");
    public static Refusal NoSuchCentre { get; } = new(
        RefusalKind.Invalid, "help.no_such_centre", "A help word leads to a centre that does not exist. `/v1/centres` lists the centres.");
}
