using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Activities.Access;
using NetworkBackend.Persons;

namespace NetworkBackend.Activities;

/// <summary>The secret key from which anonymous registration ids are derived.</summary>
internal interface IRegistrationsSecret
{
    /// <summary>At least 256 bits. The same on every silo, and after every restart.</summary>
    byte[] RegistrationsSecret { get; }
}

/// <summary>
/// Derives ids, codes and digests from the secret. They stand for participants where no name may be stored.
/// </summary>
internal sealed class RegistrantPseudonyms(IRegistrationsSecret key) : ISingleton
{
    public PrivateLinkCodes LinkCodes => field ??= new(KeyedDigest);

    /// <summary>
    /// The anonymous form of a command. Only the table of registrants links the registration to the caller.
    /// </summary>
    public Command AnonymiseCommand(Command command) =>
        new(Caller.Public, KeyedDigest($"command\n{command.Id}"), command.Fingerprint);

    /// <summary>
    /// The registration's id, derived from the command, so that a repeated request returns the same registration.
    /// </summary>
    public RegistrationId DeriveRegistrationId(Command command) =>
        new($"reg-{KeyedDigest($"registration\n{command.Id}")[..32]}");

    /// <summary>
    /// The id of a person entered without an API key: the same for the same external id of the same organisation,
    /// otherwise new for each request.
    /// </summary>
    public PersonId DerivePersonId(Command command, string? externalId) =>
        externalId is null
            ? new($"per-{KeyedDigest($"entered\n{command.Id}")[..32]}")
            : DeriveIdFromExternalId(command.By, externalId);

    /// <summary>
    /// Stands for whoever has an e-mail address or telephone number, to handle their registrations one after the other.
    /// </summary>
    public PersonId DeriveContactId(RegistrantDetails details) =>
        new($"per-{KeyedDigest($"reached\n{ContactComparison.NormalisedEmailOrPhone(details)}")[..32]}");

    /// <summary>The code in the door link. It is derived from the secret each time and stored nowhere.</summary>
    public string CheckInLinkCode(ActivityId activity, CheckInLinkKey door) =>
        KeyedDigest($"door\n{activity}\n{door.Id}")[..32];

    /// <summary>The same command with a digest as fingerprint, so that the journal holds no names.</summary>
    public Command WithDigestedFingerprint(Command command) =>
        command with
        {
            Fingerprint = KeyedDigest($"fingerprint\n{command.Fingerprint}"),
        };

    /// <summary>What an organisation sent about a participant, for comparison when it sends them again.</summary>
    public SentParticipantDigests DigestSentFields(NewRegistration registration) =>
        SentParticipantDigests.Of(registration, KeyedDigest);

    /// <summary>
    /// What the own link shows. Anybody can have signed up in the person's name, so it leaves out what an organiser's
    /// list has added.
    /// </summary>
    public Registrant WithoutOrganiserListDetails(Registrant registrant)
    {
        if (registrant is not { IsSignUpMergedWithList: true, LastSentDigests: { } sentDigests, Details: { } details })
        {
            return registrant;
        }

        var digests = DigestSentFields(
            new NewRegistration(Mode: default, Party: 1, ShareOf: null, Organisation: null, Person: null, details)
        );
        return registrant with { Details = sentDigests.WithoutSentDetails(details, digests), Organisation = null };
    }

    /// <summary>A digest of the name.</summary>
    public string NameDigest(string name) => SentParticipantDigests.NameDigest(name, KeyedDigest);

    /// <summary>True if the person has this name, or had it when the organisation last sent them.</summary>
    public bool HasOrHadName(Registrant registrant, string name) =>
        registrant.LastSentDigests?.Name == NameDigest(name)
        || (registrant.Details?.Name is { } currentName && NameDigest(currentName) == NameDigest(name));

    /// <summary>True if the caller's organisation registered the person with an external id.</summary>
    public bool IsSentByCaller(Caller by, Registrant registrant) =>
        registrant.Details?.ExternalId is { } id && registrant.Person == DeriveIdFromExternalId(by, id);

    private PersonId DeriveIdFromExternalId(Caller by, string externalId) =>
        new($"per-{KeyedDigest($"external\n{by.Organisation}\n{externalId}")[..32]}");

    private string KeyedDigest(string text) =>
        Convert.ToHexStringLower(HMACSHA256.HashData(key.RegistrationsSecret, Encoding.UTF8.GetBytes(text)));
}
