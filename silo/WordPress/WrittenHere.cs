using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Intake;
using NetworkBackend.Pages;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;
using NetworkBackend.Versions;

namespace NetworkBackend.Silo.WordPress;

/// <summary>Tells texts that are as an import wrote them from those that somebody has changed since.</summary>
internal sealed class WrittenHere(IReadModel readModel, IEnumerable<IConcept> concepts)
{
    /// <summary>The beginning of the ids of an import's commands.</summary>
    public const string Prefix = PostCopies.ExportCommands;

    /// <param name="concept">The grain type.</param>
    /// <param name="id">The id.</param>
    /// <param name="cancellation">Cancels the query.</param>
    public async Task<bool> IsAsImported(string concept, string id, CancellationToken cancellation)
    {
        var written = concepts.Single(it => it.Name == concept);
        var last = await readModel.Query(
            TextHistory.Events("command", written.StreamOf(id), [.. written.Writing], long.MaxValue, 1), row => row.TextOrNull("command"), cancellation);
        return last.SingleOrDefault()?.StartsWith(Prefix, StringComparison.Ordinal) == true;
    }

    /// <summary>The pictures that imports have ever given to an update.</summary>
    public async Task<ImmutableArray<PictureId>> ImportedPictures(UpdateId id, CancellationToken cancellation)
    {
        var updates = concepts.Single(it => it.Name == "update");
        var stream = updates.StreamOf(id.Value);
        var writings = await readModel.Query(
            TextHistory.Events("command, payload", stream, [.. updates.Writing], long.MaxValue, int.MaxValue),
            row => (Command: row.TextOrNull("command") ?? "", Payload: row.Text("payload")), cancellation);
        var imported = writings.Where(it => it.Command.StartsWith(Prefix, StringComparison.Ordinal));
        return [.. imported.SelectMany(it => JournalJson.Read<Writing>(it.Payload).Said.PictureIds()).Distinct()];
    }

    /// <summary>The ids in WordPress that earlier imports of a site have redirected, each with the path here.</summary>
    /// <param name="host">The host of the site.</param>
    /// <param name="folder">Its path, if it shares its host with others.</param>
    /// <param name="cancellation">Cancels the query.</param>
    public async Task<ImmutableArray<(long Id, string There)>> Redirected(string host, string folder, CancellationToken cancellation)
    {
        var begin = $"{OldAddresses.Normal(folder)}?p=";
        var known = await readModel.Query(
            $"SELECT path, target FROM old_address WHERE host = {OldAddresses.NormalHost(host)} AND path LIKE {$"{begin}%"}",
            row => (Path: row.Text("path"), There: row.Text("target")), cancellation);
        return
        [
            .. known.Where(it => it.Path.StartsWith(begin, StringComparison.Ordinal))
                .Select(it => (long.Parse(it.Path[begin.Length..], CultureInfo.InvariantCulture), it.There)),
        ];
    }

    /// <summary>What all events that write an update have in common.</summary>
    private sealed record Writing(ContentHashes Said);
}
