namespace NetworkBackend.Api.Http.Browsers;

/// <summary>Marks an endpoint that people use in a browser: errors are pages, also for forms.</summary>
internal sealed class BrowserEndpoint
{
    /// <summary>True if the error page may ask the visitor to send the same form again.</summary>
    public bool IsSafeToResend { get; init; }
}
