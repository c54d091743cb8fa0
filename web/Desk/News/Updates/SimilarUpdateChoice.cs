using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>Reads and sends what staff have ticked in <see cref="SimilarUpdateBoxes"/>.</summary>
internal static class SimilarUpdateChoice
{
    /// <summary>The boxes.</summary>
    public const string EraseField = "slett-like";

    /// <summary>
    /// The hidden field with all that were listed. It is one value, because a form may send only so many.
    /// </summary>
    public const string ShownField = "viste-like";

    public static SimilarUpdatesReview Read(DeskRequest request)
    {
        var ticked = IdsIn(request.SubmittedFields[EraseField]);
        var shown = IdsIn(request.ReadText(ShownField).Split(' '));
        return new(Erase: ticked, Keep: shown.RemoveRange(ticked));
    }

    public static bool HasShownAll(DeskRequest request, ImmutableArray<SimilarUpdate> similar)
    {
        var review = Read(request);
        return !similar.Select(it => it.Id).Except(review.Erase).Except(review.Keep).Any();
    }

    /// <summary>Follows an erasure. A similar update that the form did not list stays a task.</summary>
    public static async Task<Outcome<UpdateView>> SendAfter(
        Outcome<UpdateView> erased,
        DeskRequest request,
        IUpdateGrain update,
        CancellationToken cancellation
    )
    {
        var review = Read(request);
        if (!erased.Succeeded || review is { Erase.IsEmpty: true, Keep.IsEmpty: true })
        {
            return erased;
        }

        return await update.ReviewSimilarUpdates(request.CreateCommand(":similar"), review, cancellation);
    }

    private static ImmutableArray<UpdateId> IdsIn(IEnumerable<string?> values) =>
        [.. values.Select(it => UpdateId.TryFrom(it, out var id) ? id : (UpdateId?)null).OfType<UpdateId>().Distinct()];
}
