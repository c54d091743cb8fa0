namespace NetworkBackend.ApiClient;

/// <summary>Submitted responses to consultations, which <see cref="FeedsClient.ResponsesAsync"/> lists.</summary>
public sealed class ResponsesClient
{
    private readonly Transport _transport;

    internal ResponsesClient(Transport transport) => _transport = transport;

    public Task<Submission> GetAsync(string consultation, CancellationToken cancellationToken = default) =>
        _transport.GetAsync<Submission>(PathOf(consultation), cancellationToken);

    public async Task<Letter> LetterAsync(string consultation, CancellationToken cancellationToken = default)
    {
        ApiRequest request = new(HttpMethod.Get, $"{PathOf(consultation)}/file");
        var response = await _transport.SendAsync(request, cancellationToken).ConfigureAwait(false);
        var name = response.ContentHeaders?.ContentDisposition?.FileName?.Trim('"');
        return new(name ?? consultation, response.ContentHeaders?.ContentType?.MediaType, response.Body);
    }

    private static string PathOf(string consultation) => $"/v1/consultations/{Urls.Segment(consultation)}/submission";
}
