using System.Collections.Immutable;
using NetworkBackend.Outcomes;
using NetworkBackend.Updates;
using NetworkBackend.Versions;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Versions;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The versions of a news item until it is published. Those of a published one are public, and have pages of their own.</summary>
internal sealed class DraftVersions(IGrainFactory grains) : IWrittenTogether
{
    public const string Name = "sak";

    /// <summary>The part with the published versions. They are only read, to merge two corrections.</summary>
    public const string Published = "publisert";

    public string Kind => Name;

    public async Task<VersionedText?> Find(DeskRequest request, CancellationToken cancellation)
    {
        if (
            request.Id<UpdateId>() is not { } id
            || (await grains.Update(id).Get(request.By, cancellation)).Value is not { } update
            || update.Owner != request.Organisation
        )
        {
            return null;
        }

        var grain = grains.Update(id);
        var title = update.Content.Texts.FirstOrDefault()?.Title ?? "";
        var address = request.At.Links.Update(id);
        if (request.Values["del"] == Published && update.State == UpdateState.Published)
        {
            return new(title, address, update.Revision)
            {
                IsOpen = false,
                Before = async (before, limit) =>
                    from it in (
                        await grain.Revisions(request.By, Math.Max(0, update.Revision - limit), limit, cancellation)
                    )
                        .OrEmpty()
                        .Reverse()
                    where it.Number < before
                    select new VersionInList(it.Number, new(it.At, it.Person, it.Organisation), it.Texts.IsEmpty),
                Read = async number =>
                    Earlier((await grain.Revision(request.By, (int)number, cancellation)).Value?.Content.Texts ?? []),
            };
        }

        var last = update.State is UpdateState.Draft or UpdateState.Inviting
            ? (await Drafts(long.MaxValue, 1)).First()
            : null;
        return last is null
            ? null
            : new(title, address, last.Number)
            {
                Expected = update.Version,
                IsPublic = update.PublishAt is not null,
                Before = async (before, limit) =>
                    (await Drafts(before, limit))
                        .OrEmpty()
                        .Select(it => new VersionInList(it.Number, it.By, it.Texts.IsEmpty && it.IsErased)),
                Read = async number => Earlier((await Drafts(number + 1, 1)).First()?.Texts ?? []),
            };

        Task<Outcome<ImmutableArray<TextVersion>>> Drafts(long before, int limit) =>
            grains.VersionQueries.OfDraft(request.By, id, before, limit, cancellation);

        EarlierText? Earlier(ImmutableArray<UpdateText> texts) =>
            texts.IsEmpty
                ? null
                : new(
                    [.. texts.SelectMany(it => UpdateForm.FieldsOf(it, request.At.Words, isOnly: false))],
                    async (command, expected) =>
                        (
                            await grain.Revise(
                                command with
                                {
                                    Expected = expected,
                                },
                                new(texts, Topics: null, Tags: null, Networks: null, Invite: null),
                                cancellation
                            )
                        ).Refusal
                );
    }
}
