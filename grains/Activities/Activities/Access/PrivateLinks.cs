using NetworkBackend.Callers;
using NetworkBackend.Persons;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities.Access;

/// <summary>What a private link shows.</summary>
internal enum LinkKind
{
    /// <summary>Everything that is stored. Only the participant gets it: after signing up, and by e-mail.</summary>
    Own,

    /// <summary>The seat, and nothing about the person. Staff, partners and programs get it, to pass it on.</summary>
    Seat,
}

/// <summary>One private link, as it is stored.</summary>
/// <param name="Person">The person id that its code stands for; null until the link is given to somebody, in registrations of earlier releases.</param>
/// <param name="Salt">What makes its code differ from those before it; empty for the first one.</param>
internal sealed record StoredLink(PersonId? Person, string Salt);

/// <summary>The private links of a registration.</summary>
/// <param name="Own">The participant's own link.</param>
/// <param name="Seat">The seat link.</param>
/// <param name="Mailed">The one that e-mails have: the seat link if the address was changed by somebody who may not read the details.</param>
internal sealed record StoredLinks(StoredLink Own, StoredLink Seat, LinkKind Mailed)
{
    public static StoredLinks None { get; } = new(new StoredLink(null, ""), new StoredLink(null, ""), LinkKind.Own);

    public StoredLink this[LinkKind kind] => kind == LinkKind.Own ? Own : Seat;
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
internal sealed class PrivateLinks(Func<string, string> digest)
{
    /// <summary>The code of the first link of a kind. It ends when the link is replaced.</summary>
    public string FirstCode(RegistrationId id, LinkKind kind) => Code(id, kind, "");

    /// <summary>The code that works now.</summary>
    public string CurrentCode(Registrant who, LinkKind kind) => Code(who.Registration, kind, who.Links[kind].Salt);

    /// <summary>The code of the link that a command makes.</summary>
    public string NewCode(RegistrationId id, LinkKind kind, Command command) => Code(id, kind, SaltOf(command));

    /// <summary>The links of a new registration.</summary>
    public StoredLinks First(RegistrationId id) =>
        new(Stored(id, LinkKind.Own, ""), Stored(id, LinkKind.Seat, ""), LinkKind.Own);

    /// <summary>The link that a command makes.</summary>
    public StoredLink New(RegistrationId id, LinkKind kind, Command command) => Stored(id, kind, SaltOf(command));

    /// <summary>Derived from the command, so that a repeated request gets the same link. A counter would give an ended link again after a restore.</summary>
    public string SaltOf(Command command) => digest($"link salt\n{command.By.Person}\n{command.Id}")[..32];

    /// <summary>Makes the current code of a link work, if an earlier release stored none or had another secret; nothing if it works.</summary>
    public Statement[] Activate(Registrant who, LinkKind kind)
    {
        var id = who.Registration.Value;
        var link = Stored(who.Registration, kind, who.Links[kind].Salt);
        if (link == who.Links[kind])
        {
            return [];
        }

        var person = link.Person?.Value;
        var salt = link.Salt;
        if (kind == LinkKind.Own)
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

    /// <summary>Stores other links. Fails if they were replaced since <paramref name="who"/> was read: the caller may have lost its access.</summary>
    public static Statement Replace(Registrant who, StoredLinks to) =>
        Statement.Of(
            $"""
            UPDATE registrant SET link = {to.Own.Person?.Value}, link_salt = {to.Own.Salt}, seat_link = {to.Seat.Person?.Value}, seat_salt = {to.Seat.Salt},
              mails_seat_link = {to.Mailed == LinkKind.Seat}
            WHERE registration = {who.Registration.Value} AND link_salt = {who.Links.Own.Salt} AND seat_salt = {who.Links.Seat.Salt}
            """,
            ActivityRefusals.ComingMeanwhile.Code
        );

    private StoredLink Stored(RegistrationId id, LinkKind kind, string salt) =>
        new(PrivateLink.PersonOf(Code(id, kind, salt)), salt);

    private string Code(RegistrationId id, LinkKind kind, string salt)
    {
        var first = $"{(kind == LinkKind.Own ? "link" : "seat link")}\n{id.Value}";
        return digest(salt.Length == 0 ? first : $"{first}\n{salt}")[..40];
    }
}
