using System.Globalization;
using NetworkBackend.Imports;
using NetworkBackend.Members;
using NetworkBackend.Pages;
using NetworkBackend.Updates;
using NetworkBackend.Versions;

namespace NetworkBackend.Silo.WordPress;

/// <summary>Distinguishes texts that are as an import wrote them from those that somebody has changed since.</summary>
internal sealed class ImportHistory(
    IReadModel readModel,
    IEnumerable<IConcept> concepts,
    PostMatcher posts,
    UpdateLookup lookup
)
{
    /// <summary>The beginning of the ids of an import's commands.</summary>
    public const string Prefix = PostHistory.ExportCommands;

    /// <param name="concept">The grain type.</param>
    public async Task<bool> IsUnchangedSinceImport(string concept, string id, CancellationToken cancellation)
    {
        var written = concepts.Single(it => it.ResourceType == concept);
        var last = await readModel.Query(
            TextHistory.SelectEventsStatement(
                "command",
                written.StreamOf(id),
                [.. written.EventTypesOfEdits],
                long.MaxValue,
                1
            ),
            row => row.TextOrNull("command"),
            cancellation
        );
        return last.SingleOrDefault()?.StartsWith(Prefix, StringComparison.Ordinal) == true;
    }

    /// <inheritdoc cref="PostMatcher.CopiesByDerivedId"/>
    public Task<List<PostCopy>> FindCopiesOfPost(
        OrganisationId owner,
        UpdateId derived,
        CancellationToken cancellation
    ) => posts.CopiesByDerivedId(owner, derived, cancellation);

    /// <summary>
    /// The update that stands for a post, also if a source or a mirror has brought it; null if none does.
    /// </summary>
    public async Task<UpdateId?> FindUpdateOfPost(
        OrganisationId owner,
        OriginalPost post,
        CancellationToken cancellation
    )
    {
        var match = await posts.FindMatchingUpdate(owner, post, PostWriter.Export, cancellation);
        return match.MatchedCopy?.Id;
    }

    /// <summary>Null if there is no such update. The post's categories may name another centre by now, or none.</summary>
    public async Task<OrganisationId?> FindOwner(UpdateId update, CancellationToken cancellation)
    {
        var owners = await readModel.Query(
            $"SELECT owner FROM update_row WHERE id = {update.Value}",
            row => new OrganisationId(row.Text("owner")),
            cancellation
        );
        return owners.IsEmpty ? null : owners[0];
    }

    /// <summary>True if a path is that of an update whose link to its original, or whole text, is erased.</summary>
    public async Task<bool> IsLinkErased(string path, CancellationToken cancellation)
    {
        if (path.Split('/') is not ["", "nyheter", var name] || !UpdateId.TryFrom(name, out var id))
        {
            return false;
        }

        var update = (await lookup.LoadPostHistory(id, cancellation)).Update;
        return update.IsLinkErased || update.UnredactedTexts.IsEmpty;
    }

    /// <summary>True if the post came and was removed after a backup that has been restored.</summary>
    public Task<bool> WasRemovedAfterBackup(OriginalPost post, CancellationToken cancellation) =>
        posts.WasRemovalLostInRestore(
            post,
            [.. UpdateRemovals.WithdrawalAndDeletionSteps, UpdateRemovals.WithdrawnAtSource],
            cancellation
        );

    /// <summary>The ids in WordPress that earlier imports of a site have redirected, each with the path here.</summary>
    /// <param name="host">The host of the site.</param>
    /// <param name="folder">Its path, if it shares its host with others.</param>
    public async Task<ImmutableArray<(long Id, string There)>> ListRedirectedItems(
        string host,
        string folder,
        CancellationToken cancellation
    )
    {
        var begin = $"{LegacyUrlRedirects.NormalisePath(folder)}?p=";
        var known = await readModel.Query(
            $"SELECT path, target FROM old_address WHERE host = {LegacyUrlRedirects.NormaliseHost(host)} AND path LIKE {$"{begin}%"}",
            row => (Path: row.Text("path"), There: row.Text("target")),
            cancellation
        );
        return
        [
            .. known
                .Where(it => it.Path.StartsWith(begin, StringComparison.Ordinal))
                .Select(it => (long.Parse(it.Path[begin.Length..], CultureInfo.InvariantCulture), it.There)),
        ];
    }
}
