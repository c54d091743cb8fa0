using NetworkBackend.Activities.Access;
using NetworkBackend.Activities.Certificates;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Outcomes;

namespace NetworkBackend.Activities;

/// <summary>Certificates of attendance.</summary>
internal sealed partial class ActivityGrain
{
    public Task<Outcome<ActivityFile>> Certificate(Caller by, RegistrationId id, ActivityFileFormat format, CancellationToken cancellation) =>
        Certify(by, id, null, format, cancellation);

    public async Task<Outcome<ActivityFile>> CompanionCertificate(
        Caller by, RegistrationId id, string name, ActivityFileFormat format, CancellationToken cancellation) =>
        string.IsNullOrWhiteSpace(name) ? ActivityRefusals.NoName : await Certify(by, id, name.Trim(), format, cancellation);

    private async Task<Outcome<ActivityFile>> Certify(
        Caller by, RegistrationId id, string? companion, ActivityFileFormat format, CancellationToken cancellation)
    {
        var (who, refusal) = await Authorize(by, id, cancellation);
        var of = Journal.Durable.State;
        if ((refusal ?? of.CannotCertify(id)) is { } no)
        {
            return no;
        }

        if (who is null || (await WithName(by, who, cancellation)).Details?.Name is not { } name)
        {
            return ActivityRefusals.HolderErased;
        }

        var registration = of.Seats.Find(id)!;
        var isOfGroup = companion is not null && registration.Party > 1;

        // Whoever sent the name must not learn a new one, neither with its key nor with the seat link.
        if (!isOfGroup && !ReadsParticipants(by) && who.LinkOf(by) != LinkKind.Own && who.Sent is { } sent && sent.Name != registrants.NameOf(name))
        {
            return ActivityRefusals.SeatOnly;
        }

        Certificate certificate = new(
            of.Facts!, isOfGroup ? registration with { Party = 1 } : registration, isOfGroup ? companion! : name,
            await GrainFactory.NamesOf(of.NamedOrganisers, cancellation)) { Language = who.Language };
        return await ActivityFiles.Of(certificate.Sheet, format, cancellation);
    }
}
