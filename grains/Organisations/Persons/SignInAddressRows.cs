using NetworkBackend.Keys;

namespace NetworkBackend.Persons;

/// <summary>
/// Keeps the erasable texts of sign-in addresses in step with a person's events, in the same transaction.
/// </summary>
internal static class SignInAddressRows
{
    /// <summary>Fails if the address was withdrawn meanwhile, or a colleague has just confirmed the same one.</summary>
    public static ImmutableArray<Statement> ConfirmStatements(
        PersonId person,
        SignInAddress address,
        DateTimeOffset now
    ) =>
        [
            Statement.Of(
                $"""
                UPDATE sign_in_address SET state = 'replaced'
                WHERE organisation = {address.Organisation.Value} AND person = {person.Value} AND state = 'confirmed'
                """
            ),
            Statement.Of(
                $"""
                UPDATE sign_in_address SET state = 'confirmed', at = {now}
                WHERE id = {address.Id.Value} AND state = 'pending' AND session = {address.Session.Value} AND NOT EXISTS (
                  SELECT 1 FROM sign_in_address other WHERE other.state = 'confirmed'
                    AND other.organisation = sign_in_address.organisation AND other.address = sign_in_address.address)
                """,
                "mail.link_ended"
            ),
        ];

    /// <summary>
    /// A replaced address stays until it has been notified, so that an intruder cannot suppress the warning.
    /// </summary>
    public static Statement RevokeStatement(PersonId person, OrganisationId organisation) =>
        ErasingStatement(
            $"DELETE FROM sign_in_address WHERE organisation = {organisation.Value} AND person = {person.Value} AND state <> 'replaced'"
        );

    public static Statement DeleteStatement(SignInAddressId id) =>
        ErasingStatement($"DELETE FROM sign_in_address WHERE id = {id.Value}");

    public static Statement EraseForPersonStatement(PersonId person, OrganisationId organisation) =>
        ErasingStatement(
            $"DELETE FROM sign_in_address WHERE organisation = {organisation.Value} AND person = {person.Value}"
        );

    public static Statement EraseForPersonStatement(PersonId person) =>
        ErasingStatement($"DELETE FROM sign_in_address WHERE person = {person.Value}");

    public static Task<ImmutableArray<PersonSignInAddress>> ReadForPerson(
        IReadModel readModel,
        PersonId person,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"SELECT organisation, address FROM sign_in_address WHERE person = {person.Value} ORDER BY organisation, address",
            row => new PersonSignInAddress(new OrganisationId(row.Text("organisation")), row.Text("address")),
            cancellation
        );

    /// <summary>The page for which a link was requested; null for none.</summary>
    public static async Task<string?> ReadReturnPathOfLink(
        IReadModel readModel,
        SignInAddressId address,
        KeyId link,
        CancellationToken cancellation
    )
    {
        var pages = await readModel.Query(
            $"SELECT link_page FROM sign_in_address WHERE id = {address.Value} AND link = {link.Value}",
            row => row.TextOrNull("link_page"),
            cancellation
        );
        return pages.SingleOrDefault();
    }

    private static Statement ErasingStatement(FormattableString sql) => Statement.Of(sql) with { IsErasure = true };
}
