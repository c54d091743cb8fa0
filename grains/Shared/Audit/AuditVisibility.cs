using NetworkBackend.Audit;

namespace NetworkBackend.Shared.Audit;

/// <summary>
/// An entry stays in an organisation's audit log after it has declined or left. The entry then loses the unpublished
/// texts of others, as the resource itself does.
/// </summary>
internal static class AuditVisibility
{
    private enum ResourceWithTexts
    {
        None,
        Activity,
        Consultation,
        Response,
    }

    public static async Task<ImmutableArray<AuditEntry>> HideOthersUnpublishedTexts(
        IGrainFactory grains,
        Caller by,
        ImmutableArray<AuditEntry> entries,
        CancellationToken cancellation
    )
    {
        HashSet<long> hidden = [];
        var ofOthers = entries.Where(it => !by.IsOperator && it.Organisation != by.Organisation);
        foreach (var group in ofOthers.GroupBy(it => (it.Stream, Resource: ResourceOfEventType(it.Type))))
        {
            var id = group.Key.Stream.Split('/')[^1];
            var refusal = group.Key.Resource switch
            {
                ResourceWithTexts.Activity => (await grains.Activity(new(id)).Get(by, cancellation)).Refusal,
                ResourceWithTexts.Consultation => (await grains.Consultation(new(id)).Get(by, cancellation)).Refusal,
                ResourceWithTexts.Response => (
                    await grains.Consultation(new(id)).GetResponse(by, cancellation)
                ).Refusal,
                _ => null,
            };
            if (refusal is not null)
            {
                hidden.UnionWith(group.Select(it => it.Position));
            }
        }

        return [.. entries.Select(it => hidden.Contains(it.Position) ? it with { Data = "{}" } : it)];
    }

    /// <summary>The resource whose texts an event holds. Other events have hashes, or public profiles.</summary>
    private static ResourceWithTexts ResourceOfEventType(string type) =>
        type switch
        {
            "activity.proposed" or "activity.changed" or "activity.reshaped" => ResourceWithTexts.Activity,
            "consultation.discovered" or "consultation.changed" => ResourceWithTexts.Consultation,
            "consultation.section_written" => ResourceWithTexts.Response,
            _ => ResourceWithTexts.None,
        };
}
