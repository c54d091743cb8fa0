using NetworkBackend.Centres;
using NetworkBackend.Keys;
using NetworkBackend.Networks;
using NetworkBackend.Persons;
using NetworkBackend.Sources;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Setup;

/// <summary>Something that a centre needs before it is of use to people.</summary>
public enum MissingSetupStep
{
    Leader,
    FirstSignIn,
    Telephone,
    Address,
    Hours,
}

/// <summary>How far a centre has come, as operators see it.</summary>
/// <param name="MissingSteps">What it still lacks.</param>
/// <param name="FailingSourceCount">The number of its sources that do not work.</param>
public sealed record CentreSetup(
    CentreView Centre,
    ImmutableArray<string> LeaderNames,
    ImmutableArray<MissingSetupStep> MissingSteps,
    int FailingSourceCount
)
{
    /// <summary>Whether it keeps its information up; null if it has closed down.</summary>
    public SignsOfLife? SignsOfLife { get; init; }

    /// <summary>All keys of the installation. Sessions are among them, also ended ones.</summary>
    internal static Task<ImmutableArray<KeyView>> LoadAllKeys(
        IGrainFactory grains,
        Caller by,
        CancellationToken cancellation
    ) =>
        PaginatedLists.ReadAll<KeyView>(
            async (last, limit) => (await grains.KeyQueries.List(by, last?.Id.Value, limit, cancellation)).Value
        );

    internal static async Task<ImmutableArray<CentreSetup>> LoadForCentres(
        IGrainFactory grains,
        Caller by,
        IEnumerable<CentreView> centres,
        CancellationToken cancellation
    )
    {
        var signs = await grains.SignsOfLifeQueries.ListForAllCentres(by, cancellation);
        return [.. await Task.WhenAll(centres.Select(it => LoadForCentre(grains, by, it, signs, cancellation)))];
    }

    private static async Task<CentreSetup> LoadForCentre(
        IGrainFactory grains,
        Caller by,
        CentreView centre,
        ImmutableArray<SignsOfLife> signsOfAll,
        CancellationToken cancellation
    )
    {
        var staff = await PaginatedLists.ReadAll<StaffView>(
            async (last, limit) =>
                (await grains.PersonQueries.ListStaff(by, centre.Id, last?.Person.Value, limit, cancellation)).Value
        );
        var sources = await PaginatedLists.ReadAll<SourceView>(
            async (last, limit) =>
                (await grains.SourceQueries.List(by, centre.Id, last?.Id.Value, limit, cancellation)).Value
        );
        ImmutableArray<string> leaders =
        [
            .. staff.Where(it => it.Role == Role.Leader).Select(it => it.Details?.Name).OfType<string>(),
        ];
        var signs = signsOfAll.FirstOrDefault(it => it.Centre == centre.Id);

        // A centre that takes no visits has said so without any times.
        var hasHours = centre.HasHours || (await grains.Hours(centre.Id).Get(cancellation)).Succeeded;
        (MissingSetupStep Gap, bool IsMissing)[] needs =
        [
            (MissingSetupStep.Leader, leaders.IsEmpty),
            (MissingSetupStep.FirstSignIn, !leaders.IsEmpty && signs is { HasSignedIn: false }),
            (MissingSetupStep.Telephone, string.IsNullOrEmpty(centre.Profile.Contact?.Telephone)),
            (MissingSetupStep.Address, string.IsNullOrEmpty(centre.Profile.Contact?.Address)),
            (MissingSetupStep.Hours, !hasHours),
        ];
        return new(centre, leaders, [.. needs.Where(it => it.IsMissing).Select(it => it.Gap)], sources.Count(IsFailing))
        {
            SignsOfLife = signs,
        };
    }

    private static bool IsFailing(SourceView source) =>
        source
            is { State: SourceState.Failing or SourceState.Silent }
                or { State: SourceState.Stopped, Reason: not null };
}
