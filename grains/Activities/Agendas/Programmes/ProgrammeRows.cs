using NetworkBackend.Activities;
using NetworkBackend.Offerings;
using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.Agendas;

/// <summary>Reads what an organisation's programme is computed from.</summary>
internal sealed class ProgrammeRows(IReadModel readModel, IGrainFactory grains) : ISingleton
{
    private const int OfferingsAtOnce = 500;

    /// <summary>A day that was cancelled from a course can lie before its new start, or so long after its new end.</summary>
    private const int MaxDaysAfterEnd = 366;

    private const string ActivitiesInPeriod = $"""
        SELECT {ActivityListQuery.Columns}
        FROM activity_label l JOIN activity_row a ON a.id = l.activity {ActivityListQuery.WithReason}
        WHERE l.kind = 'any.party' AND l.value = @p0 AND a.state <> 'proposed'
          AND ((l.dated < @p2 AND COALESCE(a.ends, a.dated) >= @p1) OR (a.history IS NOT NULL AND a.ends >= @p3))
        """;

    private const string LeftActivitiesInPeriod = $"""
        SELECT {ActivityListQuery.Columns}
        FROM activity_label l JOIN activity_row a ON a.id = l.activity {ActivityListQuery.WithReason}
        WHERE l.kind = '{ActivityRows.FormerOrganiserLabel}' AND l.value = @p0 AND l.dated >= @p1 AND l.dated < @p2
        """;

    public async Task<OwnItems> Load(
        Caller by,
        OrganisationId organisation,
        Period period,
        CancellationToken cancellation
    )
    {
        var offerings = by.MayReadFor(organisation) ? await LoadOfferings(by, organisation, cancellation) : [];
        return new(organisation, offerings, await LoadActivities(by, organisation, period, cancellation));
    }

    /// <summary>The same without the offerings that have ended, which have no dates.</summary>
    public async Task<OwnItems> LoadUnended(
        Caller by,
        OrganisationId organisation,
        Period period,
        CancellationToken cancellation
    )
    {
        var offerings = await grains.OfferingQueries.ListUnended(by, organisation, cancellation);
        return new(organisation, offerings, await LoadActivities(by, organisation, period, cancellation));
    }

    /// <summary>The activities of a period that the organisation has left since they were held.</summary>
    public async Task<ImmutableArray<ActivityView>> LoadLeftActivities(
        Caller by,
        OrganisationId organisation,
        Period period,
        CancellationToken cancellation
    )
    {
        if (!by.MayReadFor(organisation))
        {
            return [];
        }

        Statement query = new(
            LeftActivitiesInPeriod,
            [organisation.Value, period.Begins.ToUniversalTime(), period.Ends.ToUniversalTime()]
        );
        var activities = await readModel.Query(query, row => ActivityQueries.ReadView(row, by), cancellation);
        return [.. activities];
    }

    public async Task<ImmutableArray<OfferingView>> LoadOfferings(
        Caller by,
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        List<OfferingView> offerings = [];
        ImmutableArray<OfferingView> page;
        do
        {
            var after = offerings.LastOrDefault()?.Id.Value;
            page = await grains.OfferingQueries.List(by, organisation, after, OfferingsAtOnce, cancellation);
            offerings.AddRange(page);
        } while (page.Length == OfferingsAtOnce);

        return [.. offerings];
    }

    private async Task<ImmutableArray<ActivityView>> LoadActivities(
        Caller by,
        OrganisationId organisation,
        Period period,
        CancellationToken cancellation
    )
    {
        if (!by.MayReadFor(organisation))
        {
            return [];
        }

        var begins = period.Begins.ToUniversalTime();
        Statement query = new(
            ActivitiesInPeriod,
            [organisation.Value, begins, period.Ends.ToUniversalTime(), begins.AddDays(-MaxDaysAfterEnd)]
        );
        var activities = await readModel.Query(query, row => ActivityQueries.ReadView(row, by), cancellation);
        return [.. activities.DistinctBy(it => it.Id)];
    }
}
