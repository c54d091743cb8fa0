namespace NetworkBackend.Persons;

internal static class NewCredentials
{
    /// <summary>
    /// The generation of a credential that the caller makes for a person; null unless it is for a member of staff.
    /// </summary>
    /// <remarks>
    /// The caller's own carry the caller's, so a request that is under way cannot outlast signing out everywhere.
    /// </remarks>
    public static async Task<int?> GenerationForNewCredential(
        this IGrainFactory grains,
        Caller by,
        PersonId? person,
        OrganisationId? organisation,
        CancellationToken cancellation
    )
    {
        if (person is null || organisation is null)
        {
            return null;
        }

        if (by.Person == person && by.Organisation == organisation && by.Generation is not null)
        {
            return by.Generation;
        }

        var access = await grains.Person(person.Value).GetAccess(organisation.Value, cancellation);
        return access.Generation;
    }
}
