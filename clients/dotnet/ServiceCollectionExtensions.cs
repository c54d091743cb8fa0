using Microsoft.Extensions.DependencyInjection;

namespace NetworkBackend.ApiClient;

public static class ServiceCollectionExtensions
{
    /// <summary>Registers <see cref="NetworkClient"/> as a typed client of <see cref="IHttpClientFactory"/>.</summary>
    /// <returns>The builder, for your own handlers. Add none that retries: the client does that.</returns>
    public static IHttpClientBuilder AddNetworkClient(this IServiceCollection services, NetworkClientOptions options) =>
        services
            .AddHttpClient(nameof(NetworkClient), http => http.Timeout = Timeout.InfiniteTimeSpan)
            .ConfigurePrimaryHttpMessageHandler(NetworkClient.CreateHandler)
            .AddTypedClient(http => new NetworkClient(options, http));
}
