using System.Collections.Immutable;
using System.Text.Json;
using NetworkBackend.Activities;
using NetworkBackend.Consultations;
using NetworkBackend.Offerings;
using NetworkBackend.Updates;

namespace NetworkBackend.Selections;

/// <summary>Says which parts of a selection apply to a kind of list.</summary>
/// <param name="Parameters">The names of the parameters.</param>
public sealed record SelectionRules(params ImmutableArray<string> Parameters)
{
    /// <summary>All parameters, in the order of the documentation.</summary>
    public static ImmutableArray<string> AllParameters { get; } =
        ["centre", "member", "network", "region", "place", "topic", "tag", "kind", "q", "from", "to", "lang"];

    /// <summary>Feeds of news. Only materials have a kind.</summary>
    public static SelectionRules News { get; } = new(AllParameters) { Kinds = NamesOf<MaterialKind>() };

    /// <summary>The agenda.</summary>
    public static SelectionRules Agenda { get; } = new(AllParameters)
    {
        Kinds = [.. NamesOf<OfferingKind>().Union(NamesOf<ActivityKind>())],
    };

    /// <summary>Submitted responses.</summary>
    public static SelectionRules Responses { get; } = new("centre", "network", "region", "place", "topic", "kind", "q", "from", "to", "lang")
    {
        Kinds = NamesOf<JointTextKind>(),
    };

    /// <summary>Open consultations. They are of no centre, because nobody knows yet who will sign.</summary>
    public static SelectionRules Consultations { get; } = new("network", "topic", "kind", "q", "from", "to", "lang")
    {
        Kinds = [NameOf(JointTextKind.Response), NameOf(JointTextKind.OralHearing)],
    };

    /// <summary>The values of <c>kind</c>.</summary>
    public ImmutableArray<string> Kinds { get; init; } = [];

    /// <summary>True for lists that have always answered one unknown topic with no items, which programs may rely on.</summary>
    public bool TakesUnknownTopic { get; init; }

    /// <summary>Returns the names of all kinds of a type.</summary>
    public static ImmutableArray<string> NamesOf<T>() where T : struct, Enum => [.. Enum.GetValues<T>().Select(NameOf)];

    /// <summary>Returns the name of a kind in the API, such as <c>drop-in</c>.</summary>
    public static string NameOf<T>(T kind) where T : struct, Enum =>
        JsonNamingPolicy.KebabCaseLower.ConvertName(kind.ToString());
}
