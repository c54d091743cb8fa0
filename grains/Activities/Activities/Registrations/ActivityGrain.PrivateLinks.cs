namespace NetworkBackend.Activities;

/// <summary>The links with which participants open their own registrations.</summary>
internal sealed partial class ActivityGrain : IActivityPrivateLinks
{
    public Task<Outcome<string>> RevealPrivateLink(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    ) => Participants.Links.RevealSeatLinkCode(command, id, cancellation);

    public Task<Outcome<RegistrationView>> ReplacePrivateLink(
        Command command,
        RegistrationId id,
        CancellationToken cancellation
    ) => MarkUnreachedOffers(Participants.Links.ReplaceLinks(command, id, cancellation), cancellation);

    public async Task ResendPrivateLinks(string email, CancellationToken cancellation)
    {
        await Participants.Links.QueueMailWithLinks(email, cancellation);
        WakeMailer();
    }

    public Task<string?> GetPrivateLinkCreatedByCommand(Command command, CancellationToken cancellation) =>
        Participants.Links.FindLinkCodeCreatedByCommand(command, cancellation);

    public async Task<string?> GetCalendarCode(Caller by, CancellationToken cancellation)
    {
        // The state is read first, so that a link that is replaced meanwhile does not get the next code.
        var current = await Read(cancellation);
        var own = await registrants.FindOwnRegistrations(Id, by, cancellation);
        var registration = own is [var first, ..] ? current.State.Seats.FindRegistration(first) : null;
        return registration is null ? null : registrants.LinkCodes.CalendarCode(registration);
    }

    public async Task<CalendarSeat> GetCalendarSeat(string code, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        var registration = current.State.Seats.All.Values.FirstOrDefault(it =>
            registrants.LinkCodes.CalendarCode(it) == code
        );
        return CalendarSeats.Classify(registration);
    }
}
