using Microsoft.Extensions.DependencyInjection;
using Orleans.Concurrency;

namespace NetworkBackend.Changes;

/// <summary>The part of exports with one type of resource. Found by type.</summary>
/// <typeparam name="TView">The resource as its own grain returns it to the public.</typeparam>
internal interface IExportSource<TView>
{
    Task<ExportSlice<TView>> ReadSlice(ExportRange range, CancellationToken cancellation);
}

/// <summary>Reads all public data as of one position in the event log.</summary>
/// <remarks>
/// <para>Not reentrant, so that a silo holds the histories of four slices at most. It only reads.</para>
/// <para>A client that copies all public data needs a consistent snapshot, after which it can follow <c>/v1/changes</c>
/// without a gap. The client must be able to resume the download through another gateway, and must not receive data
/// that has been withdrawn in the meantime.</para>
/// <para>An export consists of several files, none of which is stored. The server computes each file on request from
/// the event log, from which it can reconstruct the data as of any position in the log. A file ends after 1,000
/// resources or about 256 KB, which limits the memory needed to compute it.</para>
/// <para>Each file is computed twice: once to put its hash in the export's list of files, and once when the client
/// downloads it.</para>
/// <para>Rejected alternative: Stored files. All gateways would have to share them, and an erased text would have to be
/// removed from each of them.</para>
/// <para>Rejected alternative: One long transaction. It is lost when its process exits, blocks <c>VACUUM</c>, and
/// cannot be resumed.</para>
/// </remarks>
[GrainType("export-queries"), StatelessWorker(4)]
internal sealed class ExportQueries(IServiceProvider services) : Grain, IExportQueries
{
    public Task<ExportSlice<TView>> ListResources<TView>(ExportRange range, CancellationToken cancellation) =>
        services.GetRequiredService<IExportSource<TView>>().ReadSlice(range, cancellation);
}
