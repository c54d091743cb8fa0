using NetworkBackend.Activities.Access;
using NetworkBackend.Persons;

namespace NetworkBackend.Activities;

/// <summary>Reads and writes the rows of the table <c>registrant</c>.</summary>
internal static class RegistrantRows
{
    public const string Columns =
        "registration, person, organisation, name, email, phone, note, food, overnight, transport, external, sent, "
        + "link, link_salt, seat_link, seat_salt, mails_seat_link, merged, language";

    private const string Yes = "yes";

    /// <summary>
    /// Stores the registrant. Fails if the same person's number of registrations for the activity is no longer
    /// <paramref name="times"/>.
    /// </summary>
    public static Statement InsertStatement(ActivityId activity, Registrant registrant, int times) =>
        Statement.Of(
            $"""
            INSERT INTO registrant (registration, activity, person, organisation, name, email, phone, note, food, overnight, transport, external, made_with, sent,
              link, seat_link, name_digest, email_digest, phone_digest, language, mails_seat_link)
            SELECT {registrant.Registration.Value}, {activity.Value}, {registrant.Person.Value}, {registrant.Organisation?.Value}, {registrant.Details?.Name}, {registrant.Details?.Email}, {registrant.Details?.Phone},
              {registrant.Details?.Note}, {registrant.Details?.Answers?.Food}, {ToYesOrNo(
                registrant.Details?.Answers?.Overnight
            )},
              {registrant.Details?.Answers?.Transport}, {registrant.Details?.ExternalId}, {registrant.MadeWithKey?.Value
                ?? ""},
              {registrant.LastSentDigests?.ToString()}, {registrant.Links.OwnLink.LinkPersonId?.Value}, {registrant.Links.SeatLink.LinkPersonId?.Value},
              {RegistrantDigests.OfName(registrant.Details?.Name)}, {RegistrantDigests.OfEmail(
                registrant.Details?.Email
            )},
              {RegistrantDigests.OfPhone(registrant.Details?.Phone)}, {registrant.SignUpLanguage},
              {registrant.Links.LinkKindSentByMail == PrivateLinkKind.Seat}
            WHERE (SELECT COUNT(*) FROM registrant WHERE person = {registrant.Person.Value} AND activity || '' = {activity.Value}) = {times}
            """,
            ActivityRefusals.ComingMeanwhile.Code
        );

    /// <summary>
    /// Replaces the details of a registrant without an API key. Fails if the links were replaced since
    /// <paramref name="registrant"/> was read: a wrong address would come back, and get the new link.
    /// </summary>
    /// <param name="keyedNameDigest">What an erasure keeps of the new name.</param>
    public static Statement ReplaceDetailsStatement(
        Registrant registrant,
        RegistrantDetails to,
        string keyedNameDigest
    ) =>
        Statement.Of(
            $"""
            UPDATE registrant SET name = {to.Name}, email = {to.Email}, phone = {to.Phone}, note = {to.Note},
              food = {to.Answers?.Food}, overnight = {ToYesOrNo(
                to.Answers?.Overnight
            )}, transport = {to.Answers?.Transport},
              name_digest = {RegistrantDigests.OfName(to.Name)}, email_digest = {RegistrantDigests.OfEmail(to.Email)},
              phone_digest = {RegistrantDigests.OfPhone(to.Phone)}, corrected_name = {keyedNameDigest}
            WHERE registration = {registrant.Registration.Value} AND link_salt = {registrant.Links.OwnLink.Salt}
            """,
            ActivityRefusals.ComingMeanwhile.Code
        ) with
        {
            IsErasure = true,
        };

    /// <summary>Asks organisers to read a changed note or answer. The mark is erased with the registrant.</summary>
    public static Statement MarkNeedsAsChangedStatement(RegistrationId registration, DateTimeOffset now) =>
        Statement.Of($"UPDATE registrant SET needs_changed = {now} WHERE registration = {registration.Value}");

    /// <summary>Leaves the mark of a change that came after staff opened the list.</summary>
    public static Statement MarkNeedsAsReadStatement(RegistrationId registration, DateTimeOffset listedAt) =>
        Statement.Of(
            $"UPDATE registrant SET needs_changed = NULL WHERE registration = {registration.Value} AND needs_changed <= {listedAt}"
        );

    /// <summary>Remembers what an organisation sent again.</summary>
    public static Statement UpdateLastSentStatement(
        RegistrationId registration,
        OrganisationId? organisation,
        SentParticipantDigests sentDigests
    ) =>
        Statement.Of(
            $"UPDATE registrant SET organisation = {organisation?.Value}, sent = {sentDigests.ToString()} WHERE registration = {registration.Value}"
        );

    /// <summary>
    /// Gives an external id to a registrant without one. The private link stays valid, also where only the person id
    /// stood for it.
    /// </summary>
    public static ImmutableArray<Statement> AssignExternalIdStatements(
        PrivateLinkCodes linkCodes,
        Registrant registrant,
        PersonId person,
        string externalId,
        bool isMerged
    ) =>
        [
            .. linkCodes.StatementsToActivateCode(registrant, PrivateLinkKind.Own),
            Statement.Of(
                $"UPDATE registrant SET person = {person.Value}, external = {externalId}, merged = {isMerged} WHERE registration = {registrant.Registration.Value}"
            ),
        ];

    public static Registrant Read(IRow row) =>
        new(
            new RegistrationId(row.Text("registration")),
            new PersonId(row.Text("person")),
            row.IdOrNull<OrganisationId>("organisation")
        )
        {
            IsEnteredByName = row.TextOrNull("name") is not null,
            IsSignUpMergedWithList = row.Bool("merged"),
            SignUpLanguage = row.TextOrNull("language"),
            Links = new(
                OwnLink: new StoredLink(row.IdOrNull<PersonId>("link"), row.Text("link_salt")),
                SeatLink: new(row.IdOrNull<PersonId>("seat_link"), row.Text("seat_salt")),
                LinkKindSentByMail: row.Bool("mails_seat_link") ? PrivateLinkKind.Seat : PrivateLinkKind.Own
            ),
            LastSentDigests = SentParticipantDigests.Parse(row.TextOrNull("sent")),
            Details = row.TextOrNull("name") is { } name ? ReadDetails(row, name) : null,
        };

    private static RegistrantDetails ReadDetails(IRow row, string name) =>
        new(name, row.TextOrNull("email"), row.TextOrNull("phone"), row.TextOrNull("note"), row.TextOrNull("external"))
        {
            Answers = ReadAnswers(row),
        };

    private static SignUpAnswers? ReadAnswers(IRow row)
    {
        var food = row.TextOrNull("food");
        var overnight = row.TextOrNull("overnight");
        var transport = row.TextOrNull("transport");
        return food is null && overnight is null && transport is null
            ? null
            : new(food, overnight is null ? null : overnight == Yes, transport);
    }

    private static string? ToYesOrNo(bool? answer) =>
        answer switch
        {
            true => Yes,
            false => "no",
            null => null,
        };
}
