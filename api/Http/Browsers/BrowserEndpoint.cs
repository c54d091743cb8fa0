namespace NetworkBackend.Api.Http.Browsers;

/// <summary>Marks an endpoint that people use in a browser: errors are pages, also for forms.</summary>
internal sealed class BrowserEndpoint;
