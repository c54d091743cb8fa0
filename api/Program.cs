using NetworkBackend.Api;
using NetworkBackend.Api.Files.Reading;
using NetworkBackend.Api.Start;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Telemetry;

if (args is [FileTextChildProcess.Name, var mediaType, var length])
{
    return FileTextChildProcess.ExtractStandardInputToOutput(mediaType, length);
}

return await ProcessStartup.Run(args, async (options, gateway) =>
{
    var builder = ProcessStartup.CreateBuilder();
    builder.AddSiloOrClient(options);
    builder.AddProcessServices(options);
    builder.AddNetworkTelemetry(options.Telemetry);
    builder.Services.AddGateway(gateway, options.HasGateway);

    await using var app = builder.Build();
    app.UseRequestSpans(options.Telemetry);
    app.MapGateway(options.HasGateway, connects: !options.HasSilo);
    ProgressBar rebuild = new("events");
    await BackgroundServiceFailures.RunAndRethrowServiceFailure(app, () =>
        options.HasSilo ? NetworkSilo.PrepareAndRunHost(app, Console.WriteLine, rebuild.Show) : app.RunAsync()
    );
});
