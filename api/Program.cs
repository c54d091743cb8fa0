using NetworkBackend.Api;
using NetworkBackend.Api.Start;
using NetworkBackend.Api.Start.Options;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Telemetry;

try
{
    // --help, --version and commands such as --backup-to do their work without a server.
    if (ProcessStartup.RunCommandWithoutOptions(args) is { } exitCode)
    {
        return exitCode;
    }

    NativeAllocator.LimitUnusedMemory();
    var (options, gatewayOptions) = ProcessStartup.ReadOptions(args);
    if (MaintenanceCommand.FindRequested(options) is { } command)
    {
        return await command() ? 0 : 1;
    }

    ListenAddressCheck.EnsureAvailable(options);
    using var dataFolderLock = options.HasSilo ? DataFolderLock.AcquireLock(options) : null;
    while (await RunServer(options, gatewayOptions))
    {
        options = options.WithoutOneTimeOptions();
    }

    return 0;
}
catch (OperationCanceledException)
{
    // Stopped during the start, or not all requests finished in time. Acknowledged writes are durable in both cases.
    return 0;
}
catch (Exception error)
{
    await Console.Error.WriteLineAsync(ProcessStartup.DescribeError(error, args));
    return 1;
}

// Returns true if the server has to start again, as it does after the machine has gone back in time.
static async Task<bool> RunServer(StartOptions options, GatewayOptions gatewayOptions)
{
    // By default, one process is both the silo and the gateway. --role makes it only one of them.
    var builder = ProcessStartup.CreateBuilder(options);
    if (options.HasSilo)
    {
        builder.AddNetworkSilo(options.Silo);
    }
    else
    {
        builder.AddClientOfSilos(options);
    }

    builder.AddProcessServices(options);
    builder.AddNetworkTelemetry(options.Telemetry);
    builder.Services.AddGateway(gatewayOptions, options.HasGateway);

    await using var app = builder.Build();
    app.UseRequestSpans(options.Telemetry);
    app.MapGateway(options.HasGateway, connects: !options.HasSilo);
    return await app.RunUntilStopped(options);
}
