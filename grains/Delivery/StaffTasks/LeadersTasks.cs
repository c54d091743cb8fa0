namespace NetworkBackend.StaffTasks;

/// <summary>The tasks that only an organisation's leaders get.</summary>
internal static class LeadersTasks
{
    public static bool Includes(StaffTask task) => task.Type is TaskTypes.ServerTrouble or TaskTypes.ReplaceKey;

    public static bool AreListedFor(Caller by, OrganisationId organisation)
    {
        // The mailer has neither a person nor a key, and chooses its recipients itself.
        var isMailer = by is { Person: null, Key: null };
        return isMailer || by.MayLead(organisation);
    }
}
