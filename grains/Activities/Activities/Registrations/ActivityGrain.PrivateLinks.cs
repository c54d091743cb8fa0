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
}
