using System.Text.Json;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Consultations;
using NetworkBackend.Offerings;
using NetworkBackend.Updates;

namespace NetworkBackend.Selections;

/// <summary>Says which parts of a selection apply to a kind of list.</summary>
public sealed record SelectionRules(params ImmutableArray<string> Parameters)
{
    // csharpier-ignore
    /// <summary>The parameters that news and the agenda share, in the order of the documentation.</summary>
    public static ImmutableArray<string> AllParameters { get; } =
        ["centre", "member", "network", "region", "place", "radius", "topic", "tag", "kind", "q", "from", "to", "lang", "county", "forWhom", "placeholder"];

    /// <summary>Feeds of news. Only materials have a kind.</summary>
    public static SelectionRules News { get; } =
        new([.. AllParameters, "withActivities"]) { Kinds = NamesOf<MaterialKind>() };

    /// <summary>The feeds of the agenda.</summary>
    public static SelectionRules Agenda { get; } =
        new([.. AllParameters, "join", "online", "anyTime", "days"])
        {
            Kinds = [.. NamesOf<OfferingKind>().Union(NamesOf<ActivityKind>())],
        };

    /// <summary>Submitted responses.</summary>
    public static SelectionRules Responses { get; } =
        new(
            "centre",
            "member",
            "network",
            "region",
            "place",
            "radius",
            "topic",
            "kind",
            "q",
            "from",
            "to",
            "lang",
            "county",
            "placeholder"
        )
        {
            Kinds = NamesOf<JointTextKind>(),
        };

    /// <summary>Open consultations. They are of no centre, because nobody knows yet who will sign.</summary>
    public static SelectionRules Consultations { get; } =
        new("network", "topic", "kind", "q", "from", "to", "lang", "placeholder")
        {
            Kinds = [NameOf(JointTextKind.Response), NameOf(JointTextKind.OralHearing)],
        };

    /// <summary>The agenda where it has nothing but dates, as in calendars.</summary>
    public static SelectionRules Dates { get; } =
        Agenda with
        {
            Parameters = Agenda.Parameters.Remove("anyTime").Remove("placeholder"),
        };

    /// <summary>The values of <c>join</c>.</summary>
    public static ImmutableArray<WayToJoin> Ways { get; } =
    [WayToJoin.WalkIn, WayToJoin.Call, WayToJoin.ContactFirst, WayToJoin.SignUp, WayToJoin.Referral];

    /// <summary>The values of <c>kind</c>.</summary>
    public ImmutableArray<string> Kinds { get; init; } = [];

    /// <summary>
    /// True for lists that have always answered one unknown topic with no items, which programs may rely on.
    /// </summary>
    public bool TakesUnknownTopic { get; init; }

    /// <summary>Returns the names of all kinds of a type.</summary>
    public static ImmutableArray<string> NamesOf<T>()
        where T : struct, Enum => [.. Enum.GetValues<T>().Select(NameOf)];

    /// <summary>Returns the name of a kind in the API, such as <c>drop-in</c>.</summary>
    public static string NameOf<T>(T kind)
        where T : struct, Enum => JsonNamingPolicy.KebabCaseLower.ConvertName(kind.ToString());
}
