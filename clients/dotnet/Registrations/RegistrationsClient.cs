namespace NetworkBackend.ApiClient;

/// <summary>
/// The participants of activities. That somebody takes part is health information: keep it out of logs.
/// </summary>
public sealed class RegistrationsClient
{
    private readonly Transport _transport;

    internal RegistrationsClient(Transport transport) => _transport = transport;

    /// <summary>Gives a person a seat, or a place on the waiting list.</summary>
    public Task<Registration> CreateAsync(
        string activity,
        NewRegistration person,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) =>
        _transport.SendAsync<Registration>(
            new(HttpMethod.Post, PathOf(activity), person, idempotencyKey),
            cancellationToken
        );

    /// <summary>
    /// Registers up to 100 people. A row that is refused throws nothing: check the status of each result.
    /// </summary>
    public async Task<IReadOnlyList<RegistrationResult>> CreateManyAsync(
        string activity,
        IEnumerable<NewRegistration> registrations,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    )
    {
        ApiRequest request = new(HttpMethod.Post, $"{PathOf(activity)}/list", new { registrations }, idempotencyKey);
        var page = await _transport
            .SendAsync<Page<RegistrationResult>>(request, cancellationToken)
            .ConfigureAwait(false);
        return page.Items;
    }

    public IAsyncEnumerable<Registration> ListAsync(string activity, CancellationToken cancellationToken = default) =>
        _transport.ListAsync<Registration>($"{PathOf(activity)}?limit=100", cancellationToken);

    public Task<Registration> GetAsync(string activity, string id, CancellationToken cancellationToken = default) =>
        _transport.GetAsync<Registration>(PathOf(activity, id), cancellationToken);

    public Task<Registration> ChangeAsync(
        string activity,
        string id,
        RegistrationChange change,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) =>
        _transport.SendAsync<Registration>(
            new(HttpMethod.Patch, PathOf(activity, id), change, idempotencyKey),
            cancellationToken
        );

    /// <summary>Takes the seats of a registration whose state is <c>offered</c>, before the offer expires.</summary>
    public Task<Registration> AcceptOfferAsync(
        string activity,
        string id,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) =>
        _transport.SendAsync<Registration>(
            new(HttpMethod.Post, $"{PathOf(activity, id)}/accept", Body: null, idempotencyKey),
            cancellationToken
        );

    public Task<Registration> CancelAsync(
        string activity,
        string id,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) =>
        _transport.SendAsync<Registration>(
            new(HttpMethod.Post, $"{PathOf(activity, id)}/cancel", Body: null, idempotencyKey),
            cancellationToken
        );

    /// <summary>Erases the person's details, and frees the seat if the activity has not begun.</summary>
    public Task EraseAsync(
        string activity,
        string id,
        string? idempotencyKey = null,
        CancellationToken cancellationToken = default
    ) =>
        _transport.SendAsync(
            new(HttpMethod.Delete, PathOf(activity, id), Body: null, idempotencyKey),
            cancellationToken
        );

    private static string PathOf(string activity) => $"/v1/activities/{Urls.Segment(activity)}/registrations";

    private static string PathOf(string activity, string id) => $"{PathOf(activity)}/{Urls.Segment(id)}";
}
