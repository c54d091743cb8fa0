using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>Works out what activities would be notified of by a change that is not saved yet. Pure.</summary>
internal static class PlannedChangePreview
{
    /// <summary>Null if nothing depends on the centre or the offering, or if saving will be refused.</summary>
    /// <param name="offering">The offering that changes, if it is published for any audience.</param>
    public static WatchedChange? ToWatchedChange(
        PlannedChange planned,
        AgendaSources sources,
        OfferingView? offering,
        DateOnly today
    )
    {
        if (CurrentFacts(planned, sources, offering) is not { } before)
        {
            return null;
        }

        var times = planned.Times ?? before.Times ?? WeeklyTimes.None;
        var changed = planned switch
        {
            { Added: { } added } => times.Add(added, planned.Overlap, today).Value,
            { ClosedDays: { } days } => days.Aggregate(times, (all, day) => all.OverruleClosing(day, planned.GoesOn)),
            _ => times,
        };
        if (changed is null || changed.Check() is not null)
        {
            return null;
        }

        var after = before with { Times = changed };
        if (planned.Offering is not null)
        {
            var price = planned.Price is null ? before.Price : PriceComparison.KeepOnlyAmounts(planned.Price);
            var context = ContextOfSaving(planned, sources, offering);
            var moved = changed.WithCancellationsMoved(before.Times!, today, context.KeepsCancellationOn);
            after = after with { Times = moved.WithOrphanedDatesDisabled(before.Times!, today), Price = price };
        }

        if (planned.Profile is { } profile)
        {
            after = after with { Town = profile.Place, Region = profile.Region, Address = profile.Contact?.Address };
        }

        if (planned.Place is { } place)
        {
            after = after.WithPlace(place);
        }

        return new(planned.Centre, planned.Offering, before, after) { NewPlace = planned.Place };
    }

    /// <summary>Has the centres whose closings keep a cancellation on its day.</summary>
    private static OfferingContext ContextOfSaving(PlannedChange planned, AgendaSources sources, OfferingView? offering)
    {
        var location = planned.Place?.Location ?? offering?.Facts.Place.Location;
        OrganisationId[] ids = [planned.Centre, location?.Centre ?? planned.Centre];
        var centres = ids.Select(it => sources.CentresById.GetValueOrDefault(it)).OfType<CentreWithHours>();
        return new(offering?.Facts, MayNameNetworks: true, VenueCentre: null) { Centres = [.. centres] };
    }

    /// <summary>The facts of now with all times, because new exceptions are compared with the usual ones.</summary>
    private static WatchedFacts? CurrentFacts(PlannedChange planned, AgendaSources sources, OfferingView? offering)
    {
        if (planned.IsResumed)
        {
            return new(planned.Centre, WeeklyTimes.None);
        }

        if (planned.Offering is not null)
        {
            return offering is not null && offering.Owner == planned.Centre
                ? WatchedFactsConversion.FactsOf(offering)
                : null;
        }

        var centre = sources.CentresById.GetValueOrDefault(planned.Centre);
        return centre is null ? null : WatchedFactsConversion.FactsOf(centre) with { Times = centre.Hours?.Week };
    }
}
