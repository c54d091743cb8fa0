using System.Net.Sockets;

namespace NetworkBackend.Tests.Start;

/// <summary>
/// Sends requests directly to a server that may be killed, and reports every failed connection as an
/// <see cref="HttpRequestException"/>. .NET throws a bare <see cref="SocketException"/> if the server dies between
/// accepting a connection and the client's lookup of its address.
/// </summary>
internal sealed class ConnectionErrorHandler()
    : DelegatingHandler(new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false })
{
    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await base.SendAsync(request, cancellationToken);
        }
        catch (SocketException error)
        {
            throw new HttpRequestException(HttpRequestError.ConnectionError, error.Message, error);
        }
    }
}
