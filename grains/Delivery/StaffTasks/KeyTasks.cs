namespace NetworkBackend.StaffTasks;

/// <summary>The tasks that ask an organisation's leaders to replace the API keys that a former leader made.</summary>
internal static class KeyTasks
{
    public static async Task<IEnumerable<StaffTask>> ListFor(
        IGrainFactory grains,
        Caller by,
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        if (!LeadersTasks.AreListedFor(by, organisation))
        {
            return [];
        }

        var keys = await grains.KeyQueries.ListKeysOfFormerLeaders(organisation, cancellation);
        return keys.Select(it => new StaffTask(TaskTypes.ReplaceKey, it.Request.Label) { Key = it.Id });
    }
}
