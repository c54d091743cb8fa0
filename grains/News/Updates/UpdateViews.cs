using NetworkBackend.Networks;
using NetworkBackend.Shared.Consents;

namespace NetworkBackend.Updates;

/// <summary>Creates the views of an update, depending on the caller's permissions.</summary>
internal static class UpdateViews
{
    /// <summary>The view of a state for a caller.</summary>
    public static async Task<UpdateView> Create(
        UpdateId id,
        Versioned<Update> versioned,
        Caller by,
        string stream,
        UpdateTexts texts,
        CancellationToken cancellation
    )
    {
        var update = versioned.State;
        var isFull = update.HasInsiderAccess(by);
        var isForOwner = isFull && by.MayReadFor(update.Owner);
        var hidesContent = update.State == UpdateState.Merged && !isFull;
        var content = hidesContent
            ? new(Texts: [], Topics: [], Tags: [], Networks: [], update.Hashes.Audience)
            : await texts.ReadContent(stream, update.Hashes, cancellation);
        var invited = isFull ? await LoadConsents(update, by, stream, texts, cancellation) : update.CoPublisherConsents;
        var reason = update.ReasonHash is { } reasonHash
            ? await texts.ReadBodyText(stream, reasonHash, cancellation)
            : null;
        var link = update.ImportOrigin?.LinkHash is { } linkHash
            ? await texts.ReadBodyText(stream, linkHash, cancellation)
            : null;
        var waiting = isForOwner ? await LoadWaitingTranslations(update, stream, texts, cancellation) : [];
        return new(
            Id: id,
            Version: versioned.Version,
            State: update.State,
            Owner: update.Owner,
            Revision: update.Revision,
            Content: content,
            Redactions: await LoadRedactions(update, stream, texts, cancellation),
            Centres: invited
                .WithOwnerIfMember(update.Owner, update.IsOwnedByMember)
                .VisibleConsentsIncludingOwner(update.Owner, isFull),
            Created: update.Created,
            PublishAt: isFull ? update.PublishAt : null,
            Missed: isFull ? update.MissedPublicationCode : null,
            Published: update.Published,
            Revised: update.Revised,
            Withdrawn: update.Withdrawn,
            Reason: reason,
            Full: isFull,
            Source: update.CopiedFrom,
            Imported: update.ImportOrigin is { } origin
                ? new(origin.Source, link)
                {
                    HasMorePictures = update.PointsToMorePictures,
                    IsFromExport = update.Following.IsFromExport,
                }
                : null,
            MergedInto: update.MergedInto
        )
        {
            Unconfirmed = isFull ? update.OutdatedConsents : [],
            Removals = isForOwner ? await LoadNetworkRemovals(update, stream, texts, cancellation) : [],
            DeclinedEarlierText = isForOwner ? update.DeclinedEarlierText : [],
            IsMirrored = isFull && update.Mirror is not null,
            Unread = isFull ? update.CentresWithUnreadChanges : [],
            UnreadErasure = isFull ? update.ErasureNotices.NumberUnreadBy(by.Organisation) : null,
            IsRemovalUnread = isFull && update.RemovalUnreadBy.Any(it => it == by.Organisation),
            AwaitsPasswordRemoval = update.AwaitsPasswordRemoval,
            AwaitsRepublication = update.AwaitsRepublication,
            MayHaveErasedWords = isForOwner && update.IsWithdrawnForErasedWords && !update.UnredactedTexts.IsEmpty,
            ChangedOriginal = isForOwner
                ? await LoadChangedOriginal(update, content, stream, texts, cancellation)
                : null,
            FollowsOriginal = isForOwner && update.HasSender ? update.FollowsOriginal : null,
            WaitingTranslations = waiting,
            SimilarToReview = isForOwner ? update.SimilarToReview : [],
            Answered = isForOwner ? update.CentresWithUnreadAnswer : [],
            UnreadAnswers = isForOwner ? update.UnreadAnswers : [],
        };
    }

    private static async Task<ImmutableArray<UpdateText>> LoadWaitingTranslations(
        Update update,
        string stream,
        UpdateTexts texts,
        CancellationToken cancellation
    )
    {
        if (update.WaitingTranslations.IsEmpty)
        {
            return [];
        }

        var hashes = Update.None.Hashes with { Texts = update.WaitingTranslations };
        var content = await texts.ReadContent(stream, hashes, cancellation);
        return content.Texts;
    }

    private static async Task<ChangedOriginal?> LoadChangedOriginal(
        Update update,
        UpdateContent shown,
        string stream,
        UpdateTexts texts,
        CancellationToken cancellation
    )
    {
        if (!update.NeedsComparison)
        {
            return null;
        }

        var original = await texts.ReadContent(
            stream,
            update.OriginalToCompare?.Said ?? Update.None.Hashes,
            cancellation
        );
        var compared = update.OriginalToCompare?.Writer == PostWriter.Source ? PostWords.ContentOf(shown.Texts) : shown;
        if (original.Texts.IsEmpty)
        {
            return new(update.LossCount, original, update.HasErasedWords, MissingWords: [], MissingPictures: []);
        }

        if (update is { AwaitsComparison: false, OriginalToCompare.IsSummary: true })
        {
            compared = PostWords.CutToLengthOf(compared, original);
        }

        var missingPictures = compared.Pictures.Select(it => it.Id).Except(original.Pictures.Select(it => it.Id));
        return new(
            update.LossCount,
            original,
            IsPartial: update.HasErasedWords,
            PostWords.ListMissingWords(compared, original),
            [.. missingPictures]
        );
    }

    /// <summary>The invited centres. What they wrote is for the owner and for themselves.</summary>
    private static async Task<ImmutableArray<CentreConsent>> LoadConsents(
        Update update,
        Caller by,
        string stream,
        UpdateTexts texts,
        CancellationToken cancellation
    )
    {
        var answers = ImmutableArray.CreateBuilder<CentreConsent>(update.CoPublisherConsents.Length);
        foreach (var consent in update.CoPublisherConsents)
        {
            var hash =
                by.MayReadFor(update.Owner) || by.MayReadFor(consent.Id)
                    ? update.AnswerComments.FirstOrDefault(other => other.Centre == consent.Id)?.Hash
                    : null;
            answers.Add(
                hash is null ? consent : consent with { Comment = await texts.ReadBodyText(stream, hash, cancellation) }
            );
        }

        return answers.MoveToImmutable();
    }

    private static async Task<ImmutableArray<Redaction>> LoadRedactions(
        Update update,
        string stream,
        UpdateTexts texts,
        CancellationToken cancellation
    )
    {
        var redactions = ImmutableArray.CreateBuilder<Redaction>();
        foreach (var redacted in update.Redactions)
        {
            redactions.Add(
                new(
                    redacted.Revision,
                    redacted.Languages,
                    redacted.At,
                    await texts.ReadBodyText(stream, redacted.ReasonHash, cancellation)
                )
            );
        }

        return redactions.ToImmutable();
    }

    private static async Task<ImmutableArray<NetworkRemoval>> LoadNetworkRemovals(
        Update update,
        string stream,
        UpdateTexts texts,
        CancellationToken cancellation
    )
    {
        List<NetworkRemoval> removals = [];
        foreach (var network in update.RemovedFromNetworks)
        {
            var hash = update.AnswerComments.FirstOrDefault(it => it.Removed == network)?.Hash;
            removals.Add(new(network, hash is null ? null : await texts.ReadBodyText(stream, hash, cancellation)));
        }

        return [.. removals];
    }
}
