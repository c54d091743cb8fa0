namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>
/// Chooses the name below a text message. Participants know staff by their first names, which tell others nothing. The
/// centre's name on a locked phone would be health information.
/// </summary>
internal static class SmsSignature
{
    /// <summary>Null without a name, and for a shared account that is named after its organisation.</summary>
    public static string? Choose(string? accountName, string organisationName)
    {
        var firstName = accountName?.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries).FirstOrDefault();
        if (firstName is null || firstName.Contains('@', StringComparison.Ordinal))
        {
            return null;
        }

        var organisationWords = organisationName.Split([' ', ',', '-']);
        var namesOrganisation = firstName
            .Split('-')
            .Intersect(organisationWords, StringComparer.OrdinalIgnoreCase)
            .Any();
        return namesOrganisation ? null : firstName;
    }
}
