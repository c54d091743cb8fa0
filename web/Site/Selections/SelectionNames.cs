using NetworkBackend.Activities;
using NetworkBackend.Consultations;
using NetworkBackend.Offerings;
using NetworkBackend.Places;
using NetworkBackend.Selections;
using NetworkBackend.Updates;
using NetworkBackend.Web.Activities;
using NetworkBackend.Web.Consultations;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Materials;
using NetworkBackend.Web.Offerings;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Selections;

/// <summary>Something that a selection names, and that does not exist.</summary>
/// <param name="ParameterName"><c>centre</c>, <c>network</c>, <c>region</c> or <c>place</c>.</param>
/// <param name="RequestedValue">What was asked for.</param>
internal sealed record UnknownName(string ParameterName, string RequestedValue);

/// <summary>Looks up what a selection names, in public data only.</summary>
internal static class SelectionNames
{
    public static IEnumerable<string> AllCounties => Counties.All;

    extension(SiteContext at)
    {
        /// <summary>The regions of all centres, also of closed ones, whose news stays.</summary>
        public IEnumerable<string> AllRegions =>
            at
                .Centres.Concat(at.ClosedCentres)
                .Select(it => it.Profile.Region)
                .OfType<string>()
                .Distinct(StringComparer.OrdinalIgnoreCase)
                .Order(StringComparer.OrdinalIgnoreCase);

        /// <summary>What does not exist. A misspelt name would otherwise give an empty list.</summary>
        public IEnumerable<UnknownName> FindUnknownNames(Selection selection) =>
            [
                .. selection
                    .Centres.Except(at.Centres.Concat(at.ClosedCentres).Select(it => it.Id))
                    .Select(it => new UnknownName("centre", it.Value)),
                .. selection
                    .Members.Where(it => !at.IsMemberOrganisation(it))
                    .Select(it => new UnknownName("member", it.Value)),
                .. selection
                    .Networks.Except(at.Networks.Select(it => it.Id))
                    .Select(it => new UnknownName("network", it.Value)),
                .. selection
                    .Regions.Where(it => at.FindRegionByName(it) is null)
                    .Select(it => new UnknownName("region", it)),
                .. selection
                    .Counties.Where(it => Counties.CurrentCountiesForName(it).IsEmpty)
                    .Select(it => new UnknownName("county", it)),
                .. selection.Place is { } place && SelectedArea.FromText(place) is null
                    ? new UnknownName[] { new("place", place) }
                    : [],
            ];

        /// <summary>A region as its centres spell it; null if no centre has or had it.</summary>
        public string? FindRegionByName(string typed) =>
            at
                .Centres.Concat(at.ClosedCentres)
                .Select(it => it.Profile.Region)
                .Concat(at.FormerRegions)
                .Where(it => Selection.IsSameRegion(it, typed))
                .MaxBy(it => it == typed);

        /// <summary>The title of a selection, such as "Hva skjer: rus, nær Hamar".</summary>
        public string TitleOf(string list, Selection selection)
        {
            var subjects = at.FilterLabelsOf(selection, at.Words.Language, at.Words.Near)
                .Prepend(at.JoinNames(selection.Centres));
            return string.Join(", ", subjects.Where(it => it.Length > 0)) is { Length: > 0 } selected
                ? $"{list}: {selected}"
                : list;
        }

        /// <summary>
        /// Names all but the centres and the period. The place is the one that was understood, so that a wrong guess
        /// shows.
        /// </summary>
        public IEnumerable<string> FilterLabelsOf(Selection selection, string language, string near) =>
            [
                .. selection.Members.Select(at.NameOf),
                .. selection.Networks.Select(at.NameOf),
                .. selection.Topics.Select(it => RecoveryTopic.LabelOf(it, language)),
                .. selection.Tags.Select(it => at.Words.IsEnglish ? SuggestedTag.InEnglish(it) : it),
                .. selection.Kinds.Select(it => at.Words.NameOfKind(it)),
                .. selection.Words is { } words ? new[] { at.Words.InQuotationMarks(words) } : [],
                .. selection.Regions.Select(it => at.FindRegionByName(it) ?? it),
                .. selection.ForWhom.Select(it => at.Words.NameOf(it)),
                .. selection.Ways.Select(it => at.Words.NameOf(it)),
                .. selection.IsOnline is { } isOnline ? new[] { at.Words.OnlineOrInPersonLabel(isOnline) } : [],
                .. AreaNames(SelectedArea.FromCounties(selection.Counties), near),
                .. selection.Place is { } place ? AreaNames(SelectedArea.FromText(place), near) : [],
            ];
    }

    /// <summary>Returns what people call a kind of offering, activity, material or joint text.</summary>
    public static string NameOfKind(this SiteWords words, string kind) =>
        FindEnumLabel<OfferingKind>(kind, it => words.LabelOf(it))
        ?? FindEnumLabel<ActivityKind>(kind, it => words.DisplayName(it))
        ?? FindEnumLabel<MaterialKind>(kind, it => words.LabelOf(it))
        ?? FindEnumLabel<JointTextKind>(kind, it => words.DisplayName(it))
        ?? kind;

    private static IEnumerable<string> AreaNames(SelectedArea? area, string near) =>
        area is null ? [] : [.. area.AroundPlaces.Select(it => $"{near} {it.Name}"), .. area.InCounties];

    private static string? FindEnumLabel<T>(string kind, Func<T, string> nameOf)
        where T : struct, Enum =>
        Enum.GetValues<T>().Where(it => SelectionRules.NameOf(it) == kind).Select(nameOf).FirstOrDefault();
}
