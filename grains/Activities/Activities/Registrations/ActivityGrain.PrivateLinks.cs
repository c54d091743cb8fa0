namespace NetworkBackend.Activities;

/// <summary>The links with which participants open their own registrations.</summary>
internal sealed partial class ActivityGrain : IActivityPrivateLinks
{
    public Task<Outcome<string>> ShowPrivateLink(Command command, RegistrationId id, CancellationToken cancellation) =>
        GetOrCreateParticipants().Links.RevealSeatLinkCode(command, id, cancellation);

    public Task<Outcome<RegistrationView>> ReplacePrivateLink(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    ) => MarkUnreachedOffers(GetOrCreateParticipants().Links.ReplaceLinks(command, id, cancellation), cancellation);

    public async Task ResendPrivateLinks(string email, CancellationToken cancellation)
    {
        await GetOrCreateParticipants().Links.QueueMailWithLinks(email, cancellation);
        WakeMailer();
    }

    public Task<string?> FindPrivateLinkCreatedByCommand(Command command, CancellationToken cancellation) =>
        GetOrCreateParticipants().Links.FindLinkCodeCreatedByCommand(command, cancellation);

    public async Task<string?> FindCalendarCode(Caller by, CancellationToken cancellation)
    {
        var own = await registrants.FindOwnRegistrations(Id, by, cancellation);
        return own is [var first, ..] ? registrants.LinkCodes.CalendarCode(first) : null;
    }

    public async Task<Outcome<CalendarSeat>> ReadCalendarSeat(string code, CancellationToken cancellation)
    {
        var seats = (await LoadCurrent(cancellation))?.State.Seats;
        var own = seats?.All.Values.FirstOrDefault(it => registrants.LinkCodes.CalendarCode(it.Id) == code);
        if (own is null)
        {
            return ActivityRefusals.NotFound;
        }

        if (own.IsShownAsSeated)
        {
            return CalendarSeat.Seated;
        }

        return own.State == RegistrationState.Cancelled ? CalendarSeat.Left : CalendarSeat.Waiting;
    }
}
