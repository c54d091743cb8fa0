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
        if (seats?.All.Values.FirstOrDefault(it => registrants.LinkCodes.CalendarCode(it.Id) == code) is not { } own)
        {
            return ActivityRefusals.NotFound;
        }

        return new CalendarSeat(own.State, own.Days ?? []);
    }
}
