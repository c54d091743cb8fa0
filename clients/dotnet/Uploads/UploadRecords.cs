namespace NetworkBackend.ApiClient;

/// <summary>
/// With an external id, such as the original's URL, a repeat adds nothing. <c>Alt</c> is empty for a decorative
/// picture.
/// </summary>
public sealed record NewPicture(
    string Owner,
    string Alt,
    string? ExternalId = null,
    int? FocusX = null,
    int? FocusY = null
);

/// <summary>The ending of the name says the type. <c>Replaces</c> is the id of an earlier version.</summary>
public sealed record NewFile(string Owner, string Name, string? ExternalId = null, string? Replaces = null);

public sealed record UploadedPicture(string Id, string Alt, string Url, int Width, int Height) : ApiObject;

public sealed record UploadedFile(string Id, string Name, string MediaType, long Bytes, string Url) : ApiObject;
