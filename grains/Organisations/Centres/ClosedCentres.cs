namespace NetworkBackend.Centres;

/// <summary>A closed centre begins and joins nothing. It can still correct, end and leave what it has.</summary>
internal static class ClosedCentres
{
    private const int MaxGrainCalls = 8;

    /// <summary>True if the centre is closed; false for one that does not exist.</summary>
    public static Task<bool> IsClosed(
        this IGrainFactory grains,
        OrganisationId centre,
        CancellationToken cancellation
    ) => grains.Centre(centre).IsClosed(cancellation);

    /// <summary>
    /// The closed centres among the organisations that a command names. Empty for the system's own commands, which only
    /// complete something that was allowed earlier.
    /// </summary>
    public static async Task<ImmutableArray<OrganisationId>> ClosedAmong(
        this IGrainFactory grains,
        IEnumerable<OrganisationId> organisations,
        Caller by,
        CancellationToken cancellation
    )
    {
        ImmutableArray<OrganisationId> namedIds =
        [
            .. organisations.Where(it => !string.IsNullOrEmpty(it.Value)).Distinct(),
        ];
        return namedIds switch
        {
            _ when by is { IsOperator: true, Key: null, Person: null } => [],
            [] => [],

            // The usual case needs no round trip to the database. For many, one query is cheaper than activating them
            // all.
            { Length: <= MaxGrainCalls } => await SelectClosedCentres(grains, namedIds, cancellation),
            _ => await grains.CentreQueries.ListClosedIds(namedIds, cancellation),
        };
    }

    /// <summary>
    /// Refuses a decision with which a closed centre would begin or join something. Other refusals, and what is so
    /// already, come first.
    /// </summary>
    /// <param name="closed">The closed centres.</param>
    /// <param name="joining">The organisations that begin or join something with an event.</param>
    public static Decision<TEvent> RefuseIfCentreClosed<TEvent>(
        this Decision<TEvent> decision,
        ImmutableArray<OrganisationId> closed,
        Func<TEvent, IEnumerable<OrganisationId>> joining
    )
    {
        var refused = decision.Events.IsDefault ? [] : decision.Events.SelectMany(joining).Intersect(closed).ToArray();
        return refused.Length == 0 ? decision : CentresClosedRefusal(refused);
    }

    /// <summary>The refusal <c>centre.closed</c>, with the centres' ids in its text.</summary>
    public static Refusal CentresClosedRefusal(params OrganisationId[] refused) =>
        CentreRefusals.Closed with
        {
            Detail =
                $"These centres are closed, so they can begin and join nothing: {string.Join(", ", refused)}. "
                + "Leave them out, or ask an operator to open them again.",
        };

    private static async Task<ImmutableArray<OrganisationId>> SelectClosedCentres(
        IGrainFactory grains,
        ImmutableArray<OrganisationId> centres,
        CancellationToken cancellation
    )
    {
        var areClosed = await Task.WhenAll(centres.Select(it => grains.IsClosed(it, cancellation)));
        return [.. centres.Where((_, index) => areClosed[index])];
    }
}
