using NetworkBackend.Selections;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Forms;

/// <summary>An organisation in the <see cref="OrganisationPicker"/>.</summary>
internal sealed record OrganisationChoice(
    string Id,
    string Name,
    bool IsRegional,
    bool IsMember,
    bool HasNobodyToAnswer
)
{
    /// <summary>The value that stands for all other regional centres.</summary>
    public const string AllRegional = "regionale";

    private const int MaxSuggestions = 8;

    /// <summary>Leaves room for recent partners, however many centres are regional.</summary>
    private const int MaxRegionalSuggestions = 5;

    /// <summary>
    /// How many updates are searched for partners. Activities and joint texts are announced by updates.
    /// </summary>
    private const int RecentUpdates = 30;

    /// <summary>True if it is chosen or likely, so that nobody has to search for it.</summary>
    public bool IsShownWithoutSearch { get; init; }

    public string Label => HasNobodyToAnswer ? $"{Name} *" : Name;

    /// <summary>The options of a field. They keep their order, on which the digest of unsaved input depends.</summary>
    public static async Task<ImmutableArray<OrganisationChoice>> LoadOptionsOfField(
        DeskContext at,
        Field field,
        IEnumerable<string?> chosen
    )
    {
        var unattended = await at.Grains.UpdateQueries.ListCentresWithoutStaff(
            [.. at.Site.OrganisationNames.Keys],
            CancellationToken.None
        );
        var marked = unattended.Select(it => it.Value).ToHashSet();
        var regional = at.OtherRegionalCentreIds.ToHashSet();
        var members = at.PartnerOptions.Select(it => it.Value).ToHashSet();
        var allChoices = field
            .Options.Select(option => new OrganisationChoice(
                option.Value,
                ShortExampleName(at, option.Value) ?? option.Label,
                regional.Contains(option.Value),
                members.Contains(option.Value),
                marked.Contains(option.Value)
            ))
            .ToList();

        var likely = MostLikelyFirst(at, allChoices, await LoadRecentCoPublishers(at)).Take(MaxSuggestions);
        var inView = chosen.Concat(field.StoredValues).Concat(likely.Select(it => it.Id)).ToHashSet();
        return [.. allChoices.Select(it => it with { IsShownWithoutSearch = inView.Contains(it.Id) })];
    }

    /// <summary>False once one of them is asked, so that <see cref="AllRegional"/> asks nobody twice.</summary>
    public static bool CanAskAllRegional(DeskContext at, Field field)
    {
        var regional = at.OtherRegionalCentreIds.ToHashSet();
        var unasked = field.Options.Select(it => it.Value).Where(it => !field.StoredValues.Contains(it));
        return at is { Organisation: not null, IsDemoExample: false }
            && regional.Count > 1
            && regional.IsSubsetOf(unasked);
    }

    /// <summary>The name by which an example centre's desk knows another example; null for all others.</summary>
    private static string? ShortExampleName(DeskContext at, string value) =>
        at.IsDemoExample && OrganisationId.TryFrom(value, out var id) && at.Site.IsExampleCentre(id)
            ? at.ShortNameOf(id)
            : null;

    private static IEnumerable<OrganisationChoice> MostLikelyFirst(
        DeskContext at,
        List<OrganisationChoice> allChoices,
        List<OrganisationId> recent
    )
    {
        if (at.IsDemoExample)
        {
            // Whoever tries the demo would wait in vain for an answer from the others.
            return allChoices.Where(it => !it.HasNobodyToAnswer);
        }

        var ownProfile = at.Site.Centres.FirstOrDefault(it => it.Id == at.Organisation)?.Profile;
        var region = ownProfile?.Region;
        var neighbours = at.Site.Centres.Where(it => region is not null && it.Profile.Region == region);
        var knownIds = recent.Concat(neighbours.Select(it => it.Id));
        return allChoices
            .Where(it => it.IsRegional)
            .Take(MaxRegionalSuggestions)
            .Union(allChoices.Where(it => it.Name == $"{ownProfile?.Place} kommune"))
            .Union(knownIds.Join(allChoices, it => it.Value, it => it.Id, (_, choice) => choice))
            .Union(allChoices.Count <= MaxSuggestions ? allChoices : []);
    }

    /// <summary>Those with whom the organisation has published, newest first.</summary>
    private static async Task<List<OrganisationId>> LoadRecentCoPublishers(DeskContext at)
    {
        if (at.Organisation is not { } ownOrganisation)
        {
            return [];
        }

        Selection selection = at.IsMember
            ? new() { Members = [ownOrganisation] }
            : new() { Centres = [ownOrganisation] };
        var filter = UpdateFilter.Published with { Selection = selection };
        var updates = await at.Grains.UpdateQueries.List(
            at.By,
            filter,
            before: null,
            RecentUpdates,
            CancellationToken.None
        );
        return [.. updates.SelectMany(it => it.Update.Centres).Select(it => it.Id)];
    }
}
