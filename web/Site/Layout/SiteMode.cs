namespace NetworkBackend.Web.Layout;

/// <summary>What kind of site this is.</summary>
/// <param name="IsSandbox">True for a place to try, where nothing is real. Every page says so.</param>
internal sealed record SiteMode(bool IsSandbox);
