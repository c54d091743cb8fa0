using NetworkBackend.Agendas;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>The fields that the forms of closings and reopenings share.</summary>
internal static class ChoiceFields
{
    public const string Cancel = "avlys";
    public const string GoAhead = "likevel";
    public const string Prefix = "valg-";

    /// <summary>The first day, which only a question's own form has.</summary>
    public const string ShownDay = "vist-dag";

    /// <summary>The version of the programme that the form showed.</summary>
    public const string ShownVersion = "vist-program";

    public static string NameOf(ProgrammeRow row) => $"{Prefix}{row.Key}";

    /// <summary>Also for rows that a colleague has settled since, so that no choice is dropped silently.</summary>
    public static ImmutableArray<ProgrammeChoice> ReadChoices(DeskRequest request) =>
        [
            .. from name in request.SubmittedFields.Keys
            where name.StartsWith(Prefix, StringComparison.Ordinal)
            let value = request.ReadText(name)
            where value is Cancel or GoAhead
            select new ProgrammeChoice(name[Prefix.Length..], GoesAhead: value == GoAhead),
        ];

    public static string? ReadVersion(DeskRequest request) => request.ReadLineOrNull(ShownVersion);
}
