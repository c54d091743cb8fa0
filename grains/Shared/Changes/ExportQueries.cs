using Microsoft.Extensions.DependencyInjection;
using Orleans.Concurrency;

namespace NetworkBackend.Changes;

/// <summary>The part of exports with one type of resource. Found by type.</summary>
/// <typeparam name="TView">The resource as its own grain returns it to the public.</typeparam>
internal interface IExported<TView>
{
    Task<ExportSlice<TView>> Read(ExportRange range, CancellationToken cancellation);
}

/// <summary>Reads all public data as of one position in the event log.</summary>
/// <remarks>Not reentrant, so that a silo holds the histories of four slices at most. It only reads.</remarks>
[GrainType("export-queries"), StatelessWorker(4)]
internal sealed class ExportQueries(IServiceProvider services) : Grain, IExportQueries
{
    public Task<ExportSlice<TView>> Read<TView>(ExportRange range, CancellationToken cancellation) =>
        services.GetRequiredService<IExported<TView>>().Read(range, cancellation);
}
