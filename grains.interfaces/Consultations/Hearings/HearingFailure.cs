namespace NetworkBackend.Hearings;

/// <summary>A list of hearings, or the page of one, that the server could not read.</summary>
/// <param name="Address">Its URL, without a user or password.</param>
/// <param name="Code">The reason, as for a source of news, e.g. <c>source.access_denied</c>.</param>
[GenerateSerializer, Immutable, Alias("hearing-failure")]
public sealed partial record HearingFailure(string Address, string Code);
