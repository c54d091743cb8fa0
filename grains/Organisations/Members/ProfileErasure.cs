using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Members;

/// <summary>Erases the earlier profiles of a centre, member or network, because they can identify people.</summary>
internal sealed class ProfileErasure<TState, TEvent> : IErasurePlanner<TState, TEvent>
    where TEvent : class
{
    /// <summary>True for the events that hold a whole profile.</summary>
    public required Func<TEvent, bool> ReplacesProfile { get; init; }

    /// <summary>The event that lists the hashes of the erased texts, given these and the reason.</summary>
    public required Func<ImmutableArray<string>, string, TEvent> Redaction { get; init; }

    /// <summary>The pictures of one profile that can be erased.</summary>
    public required Func<TState, PictureId?[]> Pictures { get; init; }

    /// <summary>False for the commands that keep earlier pictures.</summary>
    public Func<ErasingCommand<TState, TEvent>, bool> ErasesPictures { get; init; } = _ => true;

    public async Task<Decision<TEvent>> Plan(
        IJournal<TState, TEvent> journal,
        ErasingCommand<TState, TEvent> erasing,
        CancellationToken cancellation
    )
    {
        var replaced = await ErasedTexts.FindReplacedHashes(journal, erasing.Events, ReplacesProfile, cancellation);
        ImmutableArray<TEvent> redactions = replaced.IsEmpty ? [] : [Redaction(replaced, erasing.Reason)];
        var decision = Decision.Of(redactions).Erasing(replaced);
        if (!ErasesPictures(erasing))
        {
            return decision;
        }

        var pictures = await ReplacedPictures.PlanErasure(journal, erasing.After, Pictures, erasing.At, cancellation);
        return decision.Writing(pictures);
    }
}
