namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>
/// Chooses the name below a text message. Participants know staff by their first names, which tell others nothing. The
/// centre's name on a locked phone would be health information.
/// </summary>
internal static class SmsSignature
{
    /// <summary>Shorter words, such as "i" and "og", are part of many names.</summary>
    private const int MinWordLength = 3;

    /// <summary>Null without a name, and for a shared account that is named after its organisation.</summary>
    public static string? Choose(string? accountName, string organisationName)
    {
        var firstName = accountName?.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries).FirstOrDefault();
        if (firstName is null || firstName.Contains('@', StringComparison.Ordinal))
        {
            return null;
        }

        var organisationWords = organisationName.Split([' ', ',', '-']).Where(it => it.Length >= MinWordLength);
        var namesOrganisation = organisationWords.Any(it => firstName.Contains(it, StringComparison.OrdinalIgnoreCase));
        return namesOrganisation ? null : firstName;
    }
}
