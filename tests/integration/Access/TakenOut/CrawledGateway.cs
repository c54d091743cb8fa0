using NetworkBackend.Api;

namespace NetworkBackend.Tests.Access.TakenOut;

/// <summary>One visitor reads thousands of addresses here within seconds.</summary>
public sealed class CrawledGateway : RunningGateway
{
    internal override GatewayOptions Options => base.Options with { ReadsPerMinute = 0 };
}
