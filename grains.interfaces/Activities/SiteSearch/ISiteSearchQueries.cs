namespace NetworkBackend.SiteSearch;

/// <summary>Answers what visitors type into the site's search, from public data. Stateless; any key works.</summary>
[Alias("site-search-queries"), GrainKey('q', "site-search")]
public interface ISiteSearchQueries : IGrainWithStringKey
{
    /// <summary>Returns one page of the answer. The question is neither logged nor stored.</summary>
    [Alias("answer")]
    Task<SiteAnswer> GetResults(SiteQuestion question, CancellationToken cancellation);
}
