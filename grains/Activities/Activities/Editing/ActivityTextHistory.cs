using NetworkBackend.Networks;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Activities;

/// <summary>Finds the hashes of an activity's texts in its history, for their erasure.</summary>
internal sealed class ActivityTextHistory(IJournal<Activity, ActivityEvent> journal)
{
    /// <summary>The descriptions that are outdated after the coming events, and the coordinators' reasons.</summary>
    public async Task<ImmutableArray<string>> FindReplaced(
        Activity before,
        ImmutableArray<ActivityEvent> coming,
        CancellationToken cancellation
    )
    {
        var replaced = await ErasedTexts.FindReplacedHashes(
            journal,
            coming,
            it => it is ActivityProposed or ActivityChanged,
            cancellation
        );
        return before.Networks.Removals.IsEmpty
            ? replaced
            : [.. replaced.Union(await FindRemovalReasons(network: null, cancellation))];
    }

    /// <summary>The coordinators' reasons: of one network, or of all.</summary>
    public async Task<ImmutableArray<string>> FindRemovalReasons(NetworkId? network, CancellationToken cancellation)
    {
        List<string> hashes = [];
        await foreach (var (recorded, after) in journal.ReadHistory(cancellation))
        {
            var isMeant =
                recorded.Type == "activity.network_removed"
                && (network is null || after.Networks.Removals[^1].Network == network);
            if (isMeant && EventTexts.TextsHashOf(recorded.Payload) is { } hash)
            {
                hashes.Add(hash);
            }
        }

        return [.. hashes];
    }

    /// <summary>The messages to participants, but for one whose words are also a reason.</summary>
    public async Task<ImmutableArray<string>> FindMessages(CancellationToken cancellation)
    {
        var (reasons, messages) = await FindReasonsAndMessages(cancellation);
        return [.. messages.Except(reasons)];
    }

    /// <summary>The texts that are no part of a description.</summary>
    public async Task<(HashSet<string> Reasons, HashSet<string> Messages)> FindReasonsAndMessages(
        CancellationToken cancellation
    )
    {
        HashSet<string> reasons = [];
        HashSet<string> messages = [];
        await foreach (var (recorded, after) in journal.ReadHistory(cancellation))
        {
            if (EventJson<ActivityEvent>.Read(recorded.Type, recorded.Payload) is ActivityMessageSent sent)
            {
                messages.Add(sent.TextHash);
            }
            else if (after.ReasonHash is { } hash)
            {
                reasons.Add(hash);
            }
        }

        return (reasons, messages);
    }
}
