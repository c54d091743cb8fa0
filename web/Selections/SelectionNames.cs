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
/// <param name="Parameter"><c>centre</c>, <c>network</c>, <c>region</c> or <c>place</c>.</param>
/// <param name="Value">What was asked for.</param>
internal sealed record UnknownName(string Parameter, string Value);

/// <summary>Looks up what a selection names, in public data only.</summary>
internal static class SelectionNames
{
    public static IEnumerable<string> AllCounties => Counties.All;

    extension(SiteContext at)
    {
        /// <summary>The regions of all centres, also of closed ones, whose news stays.</summary>
        public IEnumerable<string> Regions =>
            at
                .Centres.Concat(at.ClosedCentres)
                .Select(it => it.Profile.Region)
                .OfType<string>()
                .Distinct(StringComparer.OrdinalIgnoreCase)
                .Order(StringComparer.OrdinalIgnoreCase);

        /// <summary>What does not exist. A misspelt name would otherwise give an empty list.</summary>
        public IEnumerable<UnknownName> UnknownIn(Selection selection) =>
            [
                .. selection
                    .Centres.Except(at.Centres.Concat(at.ClosedCentres).Select(it => it.Id))
                    .Select(it => new UnknownName("centre", it.Value)),
                .. selection.Members.Where(it => !at.IsMember(it)).Select(it => new UnknownName("member", it.Value)),
                .. selection
                    .Networks.Except(at.Networks.Select(it => it.Id))
                    .Select(it => new UnknownName("network", it.Value)),
                .. selection
                    .Regions.Where(it => at.RegionNamed(it) is null)
                    .Select(it => new UnknownName("region", it)),
                .. selection
                    .Counties.Where(it => Counties.FindByName(it).IsEmpty)
                    .Select(it => new UnknownName("county", it)),
                .. selection.Place is { } place && SelectedArea.FromText(place) is null
                    ? new UnknownName[] { new("place", place) }
                    : [],
            ];

        /// <summary>A region as its centres spell it; null if no centre has or had it.</summary>
        public string? RegionNamed(string typed) =>
            at
                .Centres.Concat(at.ClosedCentres)
                .Select(it => it.Profile.Region)
                .Concat(at.FormerRegions)
                .Where(it => Selection.IsSameRegion(it, typed))
                .MaxBy(it => it == typed);

        /// <summary>The title of a selection, such as "Hva skjer: rus, nær Hamar".</summary>
        public string TitleOf(string list, Selection selection)
        {
            var subjects = at.SubjectsOf(selection, at.Words.Language, at.Words.Near)
                .Prepend(at.Together(selection.Centres));
            return string.Join(", ", subjects.Where(it => it.Length > 0)) is { Length: > 0 } selected
                ? $"{list}: {selected}"
                : list;
        }

        /// <summary>Names all but the centres and the period. The place is the one that was understood, so that a wrong guess shows.</summary>
        public IEnumerable<string> SubjectsOf(Selection selection, string language, string near) =>
            [
                .. selection.Members.Select(at.NameOf),
                .. selection.Networks.Select(at.NameOf),
                .. selection.Topics.Select(it => RecoveryTopic.LabelOf(it, language)),
                .. selection.Tags.Select(it => at.Words.IsEnglish ? SuggestedTag.InEnglish(it) : it),
                .. selection.Kinds.Select(it => at.Words.NameOfKind(it)),
                .. selection.Words is { } words ? new[] { at.Words.Quote(words) } : [],
                .. selection.Regions.Select(it => at.RegionNamed(it) ?? it),
                .. selection.ForWhom.Select(it => at.Words.NameOf(it)),
                .. selection.Ways.Select(it => at.Words.NameOf(it)),
                .. selection.IsOnline is { } isOnline ? new[] { at.Words.OnlineOrNot(isOnline) } : [],
                .. NamesOf(SelectedArea.FromCounties(selection.Counties), near),
                .. selection.Place is { } place ? NamesOf(SelectedArea.FromText(place), near) : [],
            ];
    }

    /// <summary>Returns what people call a kind of offering, activity, material or joint text.</summary>
    public static string NameOfKind(this SiteWords words, string kind) =>
        Named<OfferingKind>(kind, it => words.Of(it))
        ?? Named<ActivityKind>(kind, it => words.Of(it))
        ?? Named<MaterialKind>(kind, it => words.Of(it))
        ?? Named<JointTextKind>(kind, it => words.Of(it))
        ?? kind;

    private static IEnumerable<string> NamesOf(SelectedArea? area, string near) =>
        area is null ? [] : [.. area.AroundPlaces.Select(it => $"{near} {it.Name}"), .. area.InCounties];

    private static string? Named<T>(string kind, Func<T, string> nameOf)
        where T : struct, Enum =>
        Enum.GetValues<T>().Where(it => SelectionRules.NameOf(it) == kind).Select(nameOf).FirstOrDefault();
}
