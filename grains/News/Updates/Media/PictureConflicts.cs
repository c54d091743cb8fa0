namespace NetworkBackend.Updates;

/// <summary>Finds out whether a program has changed the lead picture or the list. Pure.</summary>
internal static class PictureConflicts
{
    /// <summary>The pictures that the program wants; null if that is ambiguous.</summary>
    /// <param name="storedContent">The current content.</param>
    /// <param name="earlier">
    /// The contents that it may have read instead. In a repeated request, the field that was left alone is the one
    /// that differs from the current content, so obeying it would undo the change.
    /// </param>
    public static ImmutableArray<UpdatePicture>? ResolveWantedPictures(
        ConflictingPictures sentPictures,
        UpdateContent storedContent,
        IReadOnlyList<ContentHashes> earlier
    )
    {
        var list = storedContent.WithPictures(sentPictures.All).Pictures;
        var isListAsStored = list.SequenceEqual(storedContent.Pictures);
        if (sentPictures.Lead is not { } lead)
        {
            return isListAsStored ? [.. list.Skip(1)] : null;
        }

        if (isListAsStored)
        {
            var wasLead = earlier.Any(it => it.Picture == lead);
            return wasLead ? null : storedContent.WithLead(lead).Pictures;
        }

        var removed = earlier.SelectMany(it => it.PictureIds()).Except(storedContent.Pictures.Select(it => it.Id));
        var bringsBack = list.IntersectBy(removed, it => it.Id).Any();
        return lead == storedContent.Picture && !bringsBack ? list : null;
    }
}
