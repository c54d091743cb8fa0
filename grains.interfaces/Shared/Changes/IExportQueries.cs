namespace NetworkBackend.Changes;

/// <summary>Reads all public data as of one position, from the journal. Stateless; any key works.</summary>
[Alias("export-queries"), GrainKey('q', "export")]
public interface IExportQueries : IGrainWithStringKey
{
    /// <summary>Returns resources by the type of their view, e.g. <c>CentreView</c>.</summary>
    [Alias("read"), ResponseTimeout("00:00:30")]
    Task<ExportSlice<TView>> ListResources<TView>(ExportRange range, CancellationToken cancellation);
}
