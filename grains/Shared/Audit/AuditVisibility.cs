using System.Collections.Immutable;
using NetworkBackend.Audit;
using NetworkBackend.Callers;

namespace NetworkBackend.Shared.Audit;

/// <summary>
/// An entry stays in an organisation's audit log after it has declined or left. The entry then loses the unpublished
/// texts of others, as the resource itself does.
/// </summary>
internal static class AuditVisibility
{
    private enum Resource
    {
        None,
        Activity,
        Consultation,
        Response,
    }

    public static async Task<ImmutableArray<AuditEntry>> Apply(
        IGrainFactory grains,
        Caller by,
        ImmutableArray<AuditEntry> entries,
        CancellationToken cancellation
    )
    {
        HashSet<long> hidden = [];
        var ofOthers = entries.Where(it => !by.IsOperator && it.Organisation != by.Organisation);
        foreach (var group in ofOthers.GroupBy(it => (it.Stream, Resource: ResourceOf(it.Type))))
        {
            var id = group.Key.Stream.Split('/')[^1];
            var refusal = group.Key.Resource switch
            {
                Resource.Activity => (await grains.Activity(new(id)).Get(by, cancellation)).Refusal,
                Resource.Consultation => (await grains.Consultation(new(id)).Get(by, cancellation)).Refusal,
                Resource.Response => (await grains.Consultation(new(id)).Response(by, cancellation)).Refusal,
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
    private static Resource ResourceOf(string type) =>
        type switch
        {
            "activity.proposed" or "activity.changed" or "activity.reshaped" => Resource.Activity,
            "consultation.discovered" or "consultation.changed" => Resource.Consultation,
            "consultation.section_written" => Resource.Response,
            _ => Resource.None,
        };
}
