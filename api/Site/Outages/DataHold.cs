namespace NetworkBackend.Api.Site.Outages;

/// <summary>Exists only in a single server that compares itself with its copy after a boot.</summary>
/// <param name="IsOn">Returns true while the data may have what people have erased.</param>
internal sealed record DataHold(Func<bool> IsOn);
