using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Networks;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Updates;

/// <summary>Creates the views of an update, depending on the caller's permissions.</summary>
internal static class UpdateViews
{
    /// <summary>The view of a state for a caller.</summary>
    public static async Task<UpdateView> Of(UpdateId id, Versioned<Update> of, Caller by, string stream, UpdateTexts texts, CancellationToken cancellation)
    {
        var it = of.State;
        var isFull = it.Concerns(by);
        return new(
            Id: id,
            Version: of.Version,
            State: it.State,
            Owner: it.Owner,
            Revision: it.Revision,
            Content: it.State == UpdateState.Merged && !isFull ? new([], [], [], [], it.Said.Audience) : await texts.Content(stream, it.Said, cancellation),
            Redactions: await Redactions(it, stream, texts, cancellation),
            Centres: (isFull ? await Answers(it, by, stream, texts, cancellation) : it.Others).WithOwner(it.Owner, it.IsOfMember).Shown(it.Owner, isFull),
            Created: it.Created,
            PublishAt: isFull ? it.PublishAt : null,
            Missed: isFull ? it.Missed : null,
            Published: it.Published,
            Revised: it.Revised,
            Withdrawn: it.Withdrawn,
            Reason: it.ReasonHash is null ? null : await texts.Body(stream, it.ReasonHash, cancellation),
            Full: isFull,
            Source: it.Source,
            Imported: it.Imported is { } from ? new(from.Source, from.LinkHash is null ? null : await texts.Body(stream, from.LinkHash, cancellation)) : null,
            MergedInto: it.MergedInto)
        {
            Unconfirmed = isFull ? it.Unconfirmed : [],
            Removals = isFull && by.MayReadFor(it.Owner) ? await Removals(it, stream, texts, cancellation) : [],
            DeclinedEarlierText = isFull && by.MayReadFor(it.Owner) ? it.DeclinedEarlierText : [],
            IsMirrored = isFull && it.External is not null,
            Unread = isFull ? it.Unread : [],
            Answered = by.MayReadFor(it.Owner) && isFull ? it.Answered : [],
        };
    }

    /// <summary>The invited centres. What they wrote is for the owner and for themselves.</summary>
    private static async Task<ImmutableArray<CentreConsent>> Answers(
        Update of, Caller by, string stream, UpdateTexts texts, CancellationToken cancellation)
    {
        var answers = ImmutableArray.CreateBuilder<CentreConsent>(of.Others.Length);
        foreach (var it in of.Others)
        {
            var hash = by.MayReadFor(of.Owner) || by.MayReadFor(it.Id) ? of.Comments.FirstOrDefault(other => other.Centre == it.Id)?.Hash : null;
            answers.Add(hash is null ? it : it with { Comment = await texts.Body(stream, hash, cancellation) });
        }

        return answers.MoveToImmutable();
    }

    private static async Task<ImmutableArray<Redaction>> Redactions(Update of, string stream, UpdateTexts texts, CancellationToken cancellation)
    {
        var redactions = ImmutableArray.CreateBuilder<Redaction>();
        foreach (var it in of.Redactions)
        {
            redactions.Add(new(it.Revision, it.Languages, it.At, await texts.Body(stream, it.ReasonHash, cancellation)));
        }

        return redactions.ToImmutable();
    }

    private static async Task<ImmutableArray<NetworkRemoval>> Removals(
        Update update, string stream, UpdateTexts texts, CancellationToken cancellation)
    {
        List<NetworkRemoval> removals = [];
        foreach (var network in update.RemovedFrom)
        {
            var hash = update.Comments.FirstOrDefault(it => it.Removed == network)?.Hash;
            removals.Add(new(network, hash is null ? null : await texts.Body(stream, hash, cancellation)));
        }

        return [.. removals];
    }
}
