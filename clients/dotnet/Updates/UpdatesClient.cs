namespace NetworkBackend.ApiClient;

/// <summary>
/// News and consent. Calls that take an update as you read it throw a <see cref="ConflictException"/> if it has changed
/// since. For idempotency keys, see <see cref="ApiRequest"/>.
/// </summary>
public sealed class UpdatesClient
{
    private readonly Transport _transport;

    internal UpdatesClient(Transport transport) => _transport = transport;

    /// <summary>Creates a draft, or publishes at once with <see cref="NewUpdate.Publish"/>.</summary>
    public Task<Update> CreateAsync(
        NewUpdate update,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) => _transport.SendAsync<Update>(new(HttpMethod.Post, "/v1/updates", update, idempotencyKey), cancellationToken);

    public Task<Update> GetAsync(string id, CancellationToken cancellationToken = default) =>
        _transport.GetAsync<Update>(PathOf(id), cancellationToken);

    /// <summary>Changes the fields that you name. Lists are replaced.</summary>
    public Task<Update> ChangeAsync(
        Update update,
        UpdateChange change,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) => Write(update, HttpMethod.Patch, suffix: "", change, idempotencyKey, cancellationToken);

    /// <summary>Writes one language, and keeps the others.</summary>
    public Task<Update> PutTextAsync(
        Update update,
        string language,
        TextChange text,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) => Write(update, HttpMethod.Put, $"/texts/{Urls.Segment(language)}", text, idempotencyKey, cancellationToken);

    public Task<Update> PublishAsync(
        Update update,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) => Write(update, HttpMethod.Post, "/publish", body: null, idempotencyKey, cancellationToken);

    /// <summary>Withdraws a published update permanently.</summary>
    public Task<Update> WithdrawAsync(
        Update update,
        string reason,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) => Write(update, HttpMethod.Post, "/withdraw", new { reason }, idempotencyKey, cancellationToken);

    /// <summary>Erases the texts of a revision permanently, with the pictures and files that only it has.</summary>
    public Task<Update> RedactAsync(
        string id,
        Redaction redaction,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) =>
        _transport.SendAsync<Update>(
            new(HttpMethod.Post, $"{PathOf(id)}/redactions", redaction, idempotencyKey),
            cancellationToken
        );

    /// <summary>Deletes an update that was never published.</summary>
    public Task DeleteDraftAsync(
        Update update,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) =>
        _transport.SendAsync(
            new(HttpMethod.Delete, PathOf(update.Id), Body: null, idempotencyKey, update.ETag),
            cancellationToken
        );

    /// <summary>Answers for an invited centre, about the version that it has read.</summary>
    public Task<Update> AnswerAsync(
        Update update,
        string centre,
        ConsentAnswer answer,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) => Write(update, HttpMethod.Post, $"/consents/{Urls.Segment(centre)}", answer, idempotencyKey, cancellationToken);

    private Task<Update> Write(
        Update read,
        HttpMethod method,
        string suffix,
        object? body,
        string? idempotencyKey,
        CancellationToken cancellationToken
    ) =>
        _transport.SendAsync<Update>(
            new(method, PathOf(read.Id) + suffix, body, idempotencyKey, read.ETag),
            cancellationToken
        );

    private static string PathOf(string id) => $"/v1/updates/{Urls.Segment(id)}";
}
