using NetworkBackend.Activities.Participants;
using NetworkBackend.Centres;

namespace NetworkBackend.Activities.Certificates;

/// <summary>Issues certificates of attendance, to a registrant or to a companion in their group.</summary>
internal sealed class CertificateIssuer(
    ActivityRecorder activity,
    RegistrantPseudonyms pseudonyms,
    ParticipantLookup lookup,
    IGrainFactory grains
)
{
    public async Task<Outcome<ActivityFile>> IssueToCompanion(
        Caller by,
        RegistrationId id,
        string name,
        ActivityFileFormat format,
        CancellationToken cancellation
    )
    {
        if (string.IsNullOrWhiteSpace(name))
        {
            return ActivityRefusals.NoName;
        }

        return await Issue(by, id, name.Trim(), format, cancellation);
    }

    public async Task<Outcome<ActivityFile>> Issue(
        Caller by,
        RegistrationId id,
        string? companion,
        ActivityFileFormat format,
        CancellationToken cancellation
    )
    {
        var (registrant, visibilityRefusal) = await lookup.FindForSeatAccess(by, id, cancellation);
        var state = activity.State;
        var refusal = visibilityRefusal ?? state.Certification.CheckCanCertify(id);
        if (refusal is not null)
        {
            return refusal;
        }

        if (
            registrant is null
            || (await lookup.WithAccountName(by, registrant, cancellation)).Details?.Name is not { } name
        )
        {
            return ActivityRefusals.HolderErased;
        }

        var registration = state.Seats.FindRegistration(id)!;
        var isRenamed =
            registrant.LastSentDigests is { } sentDigests && sentDigests.Name != pseudonyms.NameDigest(name);
        if (companion is not null && registration.Party > 1)
        {
            registration = registration with { Party = 1 };
            name = companion;
        }
        else if (isRenamed && !activity.ParticipantAccessFor(by).SeesCorrectedDetails(registrant))
        {
            return ActivityRefusals.SeatOnly;
        }

        var organisers = await grains.NamesOf(state.PubliclyShownOrganisers, cancellation);
        AttendanceCertificate certificate = new(state.Facts!, registration, name, organisers)
        {
            Language = registrant.SignUpLanguage,
        };
        return await ActivityFiles.Render(certificate.Document, format, cancellation);
    }
}
