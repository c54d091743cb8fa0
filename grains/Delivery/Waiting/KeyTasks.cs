namespace NetworkBackend.Waiting;

/// <summary>The tasks that ask an organisation's leaders to replace the API keys that a former leader made.</summary>
internal static class KeyTasks
{
    public static async Task<IEnumerable<WaitingTask>> ListFor(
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

        var keys = await grains.KeyQueries.OfFormerLeaders(organisation, cancellation);
        return keys.Select(it => new WaitingTask(WaitingTypes.ReplaceKey, it.Request.Label) { Key = it.Id });
    }
}
