using System.Net.Sockets;
using NetworkBackend.Api.Start.Options;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Api.Start;

/// <summary>Checks the address on which the server listens.</summary>
internal static class ListenAddressCheck
{
    /// <summary>
    /// Tries to listen on the address before anything else is done, so that a start that must fail has no effects.
    /// </summary>
    /// <exception cref="SiloRefusedException">The address is not available.</exception>
    public static void EnsureAvailable(StartOptions options)
    {
        try
        {
            using TcpListener probe = new(options.Address, options.Port);
            probe.Start();
        }
        catch (SocketException e)
        {
            throw new SiloRefusedException(DescribeError(options, e.SocketErrorCode), e);
        }
    }

    public static string DescribeError(StartOptions options, SocketError error) =>
        error switch
        {
            SocketError.AddressAlreadyInUse =>
                $"Port {options.Port} on {options.Bind} is in use by another process: stop it, or choose another port with --port.",
            SocketError.AddressNotAvailable =>
                $"This machine does not have the IP address {options.Bind}: choose another with --bind.",
            SocketError.AccessDenied =>
                $"Port {options.Port} is not allowed for this user: choose one from 1024 on with --port.",
            _ => $"The server cannot listen on {options.Bind}, port {options.Port}: {error}.",
        };
}
