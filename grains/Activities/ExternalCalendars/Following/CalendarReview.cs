namespace NetworkBackend.ExternalCalendars;

/// <summary>All that a poll has to show staff. Pure.</summary>
internal sealed record CalendarReview(ImmutableArray<CalendarProposal> Proposals, CentrePlaces Places)
{
    /// <summary>A key for each row that waits for an answer.</summary>
    public ImmutableArray<string> Questions =>
        [.. Proposals.Where(it => it.Row.WaitsForStaff).Select(it => it.Keys[0])];

    public static CalendarReview Of(IEnumerable<CalendarProposal?> proposals, CentrePlaces places)
    {
        return new([.. proposals.OfType<CalendarProposal>().Select(it => WithUnknownPlace(it.WithId()))], places);

        CalendarProposal WithUnknownPlace(CalendarProposal proposal) =>
            proposal.Row.PlaceToPublish is { } place && !places.IsKnown(place)
                ? proposal with
                {
                    Row = proposal.Row with { UnknownPlace = place },
                }
                : proposal;
    }
}
