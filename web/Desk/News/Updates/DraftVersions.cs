using NetworkBackend.Updates;
using NetworkBackend.Versions;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Versions;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>
/// The versions of a news item until it is published. Those of a published one are public, and have pages of their own.
/// </summary>
internal sealed class DraftVersions(IGrainFactory grains) : IVersionedTextKind
{
    public const string Name = "sak";

    /// <summary>The part with the published versions. They are only read, to merge two corrections.</summary>
    public const string Published = "publisert";

    public string PathSegment => Name;

    public async Task<VersionedText?> Find(DeskRequest request, CancellationToken cancellation)
    {
        if (
            request.RouteId<UpdateId>() is not { } id
            || (await grains.Update(id).Get(request.By, cancellation)).Value is not { } update
            || update.Owner != request.Organisation
        )
        {
            return null;
        }

        var grain = grains.Update(id);
        var title = update.Content.Texts.FirstOrDefault()?.Title ?? "";
        var links = request.Context.Links.Update(id);
        if (request.RouteValues["del"] == Published && update.State == UpdateState.Published)
        {
            return new(title, links, update.Revision)
            {
                IsEditable = false,
                ListVersionsBefore = async (before, limit) =>
                {
                    var after = Math.Max(0, update.Revision - limit);
                    var revisions = await grain.ListRevisions(request.By, after, limit, cancellation);
                    return revisions
                        .OrEmpty()
                        .Reverse()
                        .Where(it => it.Number < before)
                        .Select(revision => new VersionInList(
                            revision.Number,
                            new Authorship(revision.At, revision.Person, revision.Organisation),
                            revision.Texts.IsEmpty
                        ));
                },
                ReadVersion = async number =>
                    Earlier(
                        (await grain.GetRevision(request.By, (int)number, cancellation)).Value?.Content.Texts ?? []
                    ),
            };
        }

        var last = update.State is UpdateState.Draft or UpdateState.Inviting
            ? (await Drafts(long.MaxValue, 1)).FirstOrNull()
            : null;
        if (last is null)
        {
            return null;
        }

        return new(title, links, last.Number)
        {
            ExpectedVersion = update.Version,
            IsPublic = update.PublishAt is not null,
            AsksAboutNames = update.Source is not null,
            ReportedActivity = update.Source?.Activity,
            ListVersionsBefore = async (before, limit) =>
                (await Drafts(before, limit))
                    .OrEmpty()
                    .Select(it => new VersionInList(it.Number, it.By, it.Texts.IsEmpty && it.IsErased)),
            ReadVersion = async number => Earlier((await Drafts(number + 1, 1)).FirstOrNull()?.Texts ?? []),
        };

        Task<Outcome<ImmutableArray<TextVersion>>> Drafts(long before, int limit) =>
            grains.VersionQueries.ListUpdateVersions(request.By, id, before, limit, cancellation);

        EarlierText? Earlier(ImmutableArray<UpdateText> texts)
        {
            if (texts.IsEmpty)
            {
                return null;
            }

            return new(
                [.. texts.SelectMany(it => UpdateForm.FieldsOf(it, request.Context.Words, isOnly: false))],
                async (command, expected) =>
                {
                    var conditional = command with { Expected = expected };
                    var revised = await grain.Revise(
                        conditional,
                        new UpdateChange(texts, Topics: null, Tags: null, Networks: null, Invite: null),
                        cancellation
                    );
                    return revised.Refusal;
                }
            );
        }
    }
}
