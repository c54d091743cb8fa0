using NetworkBackend.Activities.Access;
using NetworkBackend.Keys;
using NetworkBackend.Persons;

namespace NetworkBackend.Activities;

/// <summary>The person behind a registration.</summary>
internal sealed record Registrant(RegistrationId Registration, PersonId Person, OrganisationId? Organisation)
{
    /// <summary>Name and contact details, for registrations entered by organisers.</summary>
    public RegistrantDetails? Details { get; init; }

    /// <summary>The credential that registered the person; null if somebody else or a private link did.</summary>
    public KeyId? MadeWithKey { get; init; }

    /// <summary>The language in which they signed up on the site; null for everybody else.</summary>
    public string? SignUpLanguage { get; init; }

    public StoredLinks Links { get; init; } = StoredLinks.None;

    /// <summary>
    /// True for a person without an API key. Their <see cref="Person"/> id exists only for this registration.
    /// </summary>
    public bool IsEnteredByName { get; init; }

    /// <summary>What an organisation last sent about the person; null if none did, or before release 0.4.0.</summary>
    public SentParticipantDigests? LastSentDigests { get; init; }

    /// <summary>True if they signed up on the site, and an organiser's list has added to that.</summary>
    public bool IsSignUpMergedWithList { get; init; }

    /// <summary>The private link that the caller has; null for none that works.</summary>
    public PrivateLinkKind? LinkKindHeldBy(Caller by) =>
        by switch
        {
            not { Key: null, Person: not null } => null,
            _ when by.Person == Links.SeatLink.LinkPersonId => PrivateLinkKind.Seat,

            // Earlier releases mailed the own link to an address that a partner gave. There it opens only the seat.
            _ when by.Person == Links.OwnLink.LinkPersonId => Links.LinkKindSentByMail,

            // Whoever signs up on the site has the person id of their first link.
            _ when by.Person == Person && (!IsEnteredByName || Links.OwnLink.Salt.Length == 0) => PrivateLinkKind.Own,
            _ => null,
        };
}

/// <summary>A participant who cancelled and whose details are erased.</summary>
/// <param name="Registration">The cancelled registration.</param>
/// <param name="NameDigest">A digest of the name as it was sent; null in releases before 0.4.0.</param>
/// <param name="CorrectedNameDigest">A digest of the name after the last correction; null without one.</param>
internal sealed record ErasedParticipant(RegistrationId Registration, string? NameDigest, string? CorrectedNameDigest)
{
    public bool HadName(string digest) => digest == NameDigest || digest == CorrectedNameDigest;
}
