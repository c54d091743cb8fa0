using NetworkBackend.Activities.Seating;
using NetworkBackend.Persons;

namespace NetworkBackend.Activities.Access;

/// <summary>What a private link shows.</summary>
internal enum PrivateLinkKind
{
    /// <summary>Everything that is stored. Only the participant gets it: after signing up, and by e-mail.</summary>
    Own,

    /// <summary>The seat, and nothing about the person. Staff, partners and programs get it, to pass it on.</summary>
    Seat,
}

/// <summary>One private link, as it is stored.</summary>
/// <param name="LinkPersonId">
/// The person id that its code stands for; null until the link is given to somebody, in registrations of earlier
/// releases.
/// </param>
/// <param name="Salt">What makes its code differ from those before it; empty for the first one.</param>
internal sealed record StoredLink(PersonId? LinkPersonId, string Salt);

/// <summary>The private links of a registration.</summary>
/// <param name="OwnLink">The participant's own link.</param>
/// <param name="LinkKindSentByMail">
/// The one that e-mails have: the seat link if a partner gave the address, or a key that only writes changed it.
/// </param>
internal sealed record StoredLinks(StoredLink OwnLink, StoredLink SeatLink, PrivateLinkKind LinkKindSentByMail)
{
    public static StoredLinks None { get; } =
        new(new StoredLink(null, ""), new StoredLink(null, ""), PrivateLinkKind.Own);

    public StoredLink this[PrivateLinkKind kind] => kind == PrivateLinkKind.Own ? OwnLink : SeatLink;
}

/// <summary>
/// Derives the codes of private links from a secret. They are stored nowhere (docs/design/privacy.md#private-links).
/// </summary>
/// <remarks>
/// <para>Rejected alternative: A counter instead of a salt. A restore would reset the counter, and the server would
/// then issue a revoked link again.</para>
/// <para>Rejected alternative: Random codes, stored only as hashes. Each e-mail would need a new link, which would
/// invalidate the one that the person has saved.</para>
/// </remarks>
/// <param name="digest">A keyed hash, in hexadecimal digits.</param>
internal sealed class PrivateLinkCodes(Func<string, string> digest)
{
    /// <summary>The code of the first link of a kind. It ends when the link is replaced.</summary>
    public string InitialCode(RegistrationId id, PrivateLinkKind kind) => DeriveCode(id, kind, "");

    /// <summary>The code that works now.</summary>
    public string CurrentCode(Registrant registrant, PrivateLinkKind kind) =>
        DeriveCode(registrant.Registration, kind, registrant.Links[kind].Salt);

    /// <summary>The code of the link that a command makes.</summary>
    public string CodeCreatedByCommand(RegistrationId id, PrivateLinkKind kind, Command command) =>
        DeriveCode(id, kind, SaltOf(command));

    /// <summary>
    /// The code in a participant's calendar address. Calendar services get it, so it is no private link, but it ends
    /// with those. It has no salt, because her calendar must show her cancellation also after the salts are erased.
    /// </summary>
    public string CalendarCode(Registration registration)
    {
        var replaced = registration.LinksReplacedAt?.UtcTicks;
        return digest(FormattableString.Invariant($"calendar\n{registration.Id.Value}\n{replaced}"))[..32];
    }

    /// <summary>The links of a new registration.</summary>
    public StoredLinks CreateFirstLinks(RegistrationId id, PrivateLinkKind sentByMail) =>
        new(CreateStoredLink(id, PrivateLinkKind.Own, ""), CreateStoredLink(id, PrivateLinkKind.Seat, ""), sentByMail);

    /// <summary>The link that a command makes.</summary>
    public StoredLink CreateLink(RegistrationId id, PrivateLinkKind kind, Command command) =>
        CreateStoredLink(id, kind, SaltOf(command));

    /// <summary>
    /// Derived from the command, so that a repeated request gets the same link. A counter would give an ended link
    /// again after a restore.
    /// </summary>
    public string SaltOf(Command command) => digest($"link salt\n{command.By.Person}\n{command.Id}")[..32];

    /// <summary>
    /// Makes the current code of a link work, if an earlier release stored none or had another secret; nothing if it
    /// works.
    /// </summary>
    public Statement[] StatementsToActivateCode(Registrant registrant, PrivateLinkKind kind)
    {
        var id = registrant.Registration.Value;
        var link = CreateStoredLink(registrant.Registration, kind, registrant.Links[kind].Salt);
        if (link == registrant.Links[kind])
        {
            return [];
        }

        var person = link.LinkPersonId?.Value;
        var salt = link.Salt;
        if (kind == PrivateLinkKind.Own)
        {
            return
            [
                Statement.Of($"UPDATE registrant SET link = {person} WHERE registration = {id} AND link_salt = {salt}"),
            ];
        }

        return
        [
            Statement.Of(
                $"UPDATE registrant SET seat_link = {person} WHERE registration = {id} AND seat_salt = {salt}"
            ),
        ];
    }

    /// <summary>
    /// Stores other links. Fails if they were replaced since <paramref name="registrant"/> was read: the caller may
    /// have lost its access.
    /// </summary>
    public static Statement ReplaceLinksStatement(Registrant registrant, StoredLinks to) =>
        Statement.Of(
            $"""
            UPDATE registrant SET link = {to.OwnLink.LinkPersonId?.Value}, link_salt = {to.OwnLink.Salt}, seat_link = {to.SeatLink.LinkPersonId?.Value}, seat_salt = {to.SeatLink.Salt},
              mails_seat_link = {to.LinkKindSentByMail == PrivateLinkKind.Seat}
            WHERE registration = {registrant.Registration.Value} AND link_salt = {registrant.Links.OwnLink.Salt} AND seat_salt = {registrant.Links.SeatLink.Salt}
            """,
            ActivityRefusals.ComingMeanwhile.Code
        );

    private StoredLink CreateStoredLink(RegistrationId id, PrivateLinkKind kind, string salt) =>
        new(PrivateLink.PersonOf(DeriveCode(id, kind, salt)), salt);

    private string DeriveCode(RegistrationId id, PrivateLinkKind kind, string salt)
    {
        var first = $"{(kind == PrivateLinkKind.Own ? "link" : "seat link")}\n{id.Value}";
        return digest(salt.Length == 0 ? first : $"{first}\n{salt}")[..40];
    }
}
