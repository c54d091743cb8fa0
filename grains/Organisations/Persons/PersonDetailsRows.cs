using NetworkBackend.Activities;
using NetworkBackend.Keys;
using NetworkBackend.Notifications;
using NetworkBackend.UnsavedTexts;

namespace NetworkBackend.Persons;

/// <summary>The statements on what is stored about a person outside the event log.</summary>
internal static class PersonDetailsRows
{
    public static Statement InsertStatement(PersonId id, PersonDetails details) =>
        Statement.Of(
            $"""
            INSERT INTO person (id, name, email) VALUES ({id.Value}, {details.Name}, {details.Email}) ON CONFLICT (id) DO NOTHING
            """
        );

    public static IEnumerable<Statement> CorrectStatements(PersonId id, PersonCorrection correction)
    {
        if (correction.Name is { } name)
        {
            yield return Statement.OfErasure($"UPDATE person SET name = {name} WHERE id = {id.Value}");
        }

        if (correction.Email is not null)
        {
            var email = correction.Email.Length == 0 ? null : correction.Email;
            yield return Statement.OfErasure($"UPDATE person SET email = {email} WHERE id = {id.Value}");
        }
    }

    public static Statement UnlinkStatement(PersonId id, string issuer) =>
        Statement.OfErasure($"DELETE FROM identity WHERE person = {id.Value} AND issuer = {issuer}");

    /// <param name="commandId">The command that erases. It keeps its fingerprint, so that it can be repeated.</param>
    public static ImmutableArray<Statement> EraseStatements(PersonId id, string stream, string commandId)
    {
        // The registration's fingerprint was derived from the name and e-mail address, so it is erased too.
        return
        [
            Statement.OfErasure($"UPDATE person SET name = NULL, email = NULL WHERE id = {id.Value}"),
            Statement.OfErasure($"UPDATE command SET fingerprint = '' WHERE stream = {stream} AND id <> {commandId}"),
            Statement.OfErasure($"DELETE FROM identity WHERE person = {id.Value}"),
            Statement.OfErasure($"DELETE FROM attention WHERE person = {id.Value}"),
            SignInAddressRows.EraseForPersonStatement(id),
            UnsavedTextGrain.EraseForPersonStatement(id),
            .. KeyLabels.EraseForPersonStatements(id),
            .. PersonRegistrations.EraseStatements(id),
        ];
    }

    public static ImmutableArray<Statement> EraseStatements(StaffAccount account) =>
        [
            NotificationSettingsGrain.ErasePersonStatement(account.Person, account.Organisation),
            SignInAddressRows.EraseForPersonStatement(account.Person, account.Organisation),
            UnsavedTextGrain.EraseForPersonStatement(account.Person, account.Organisation),
        ];

    /// <summary>Each leader is a grain of their own, so only the transaction can know that another one stays.</summary>
    public static Statement RequireOtherLeaderStatement(PersonId id, OrganisationId organisation) =>
        Statement.Of(
            $"UPDATE authority_row SET role = role WHERE organisation = {organisation.Value} AND role = 'leader' AND person <> {id.Value}",
            "staff.last_leader"
        );
}
