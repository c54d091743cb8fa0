using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;
using NetworkBackend.Api.Files.Reading;
using NetworkBackend.Api.Site.Outages;
using NetworkBackend.Api.Start.Options;
using NetworkBackend.Api.Start.Tls;
using NetworkBackend.Api.Start.Warming;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Api.Start;

/// <summary>The steps of <c>Program.cs</c>.</summary>
internal static class ProcessStartup
{
    /// <summary>Runs a command that needs no options, and returns its exit code; null if none is requested.</summary>
    public static int? RunCommandWithoutOptions(string[] arguments)
    {
        // The server starts itself as a child process to read the text of an uploaded file.
        if (arguments is [FileTextChildProcess.Name, var mediaType, var length])
        {
            return FileTextChildProcess.ExtractStandardInputToOutput(mediaType, length);
        }

        if (arguments is [FileTextChildProcess.AuthorRemovalName, var officeLength])
        {
            return FileTextChildProcess.CopyStandardInputWithoutAuthors(officeLength);
        }

        if (arguments.Contains("--help"))
        {
            Console.Write(OptionsDocument.ToHelpText());
            return 0;
        }

        if (arguments.Contains("--version"))
        {
            Console.WriteLine(typeof(ProcessStartup).Assembly.GetName().Version!.ToString(3));
            return 0;
        }

        return null;
    }

    /// <exception cref="SiloRefusedException">An option is invalid, or the machine lacks a package.</exception>
    public static (StartOptions Start, GatewayOptions Gateway) ReadOptions(string[] arguments)
    {
        SystemPackages.EnsureInstalled();
        var (options, gateway) = OptionReader.Read(arguments, Environment.GetEnvironmentVariables());

        // Describing the database refuses an invalid connection string.
        _ = options.HasSilo ? options.Silo.DatabaseDescription : null;
        return (options, gateway);
    }

    /// <summary>Connects to the silos of other processes.</summary>
    public static void AddClientOfSilos(this WebApplicationBuilder builder, StartOptions options)
    {
        builder.AddNetworkClient(SiloHostAndPort.ParseList(options.Silos!)!.Value);

        // The gateway serves requests immediately, and reports if no silo is available yet.
        builder.Services.Configure<HostOptions>(host => host.ServicesStartConcurrently = true);
    }

    /// <summary>Adds the services of the process besides the silo and the gateway.</summary>
    public static void AddProcessServices(this WebApplicationBuilder builder, StartOptions options)
    {
        var certificate = ServerCertificate.LoadIfConfigured(options);
        builder.WebHost.ConfigureKestrel(kestrel =>
            kestrel.Listen(options.Address, options.Port, listen => certificate?.EnableTls(listen))
        );
        if (certificate is not null)
        {
            builder.Services.AddSingleton(certificate).AddHostedService<CertificateWatch>();
        }

        builder.Services.Configure<HostOptions>(host =>
            host.ShutdownTimeout = TimeSpan.FromSeconds(options.DrainSeconds)
        );
        builder.Services.AddSingleton(options).AddSingleton(new SiteMode(options.Sandbox));
        builder.Services.AddSingleton<IHostLifetime, StopSignals>();
        builder.Services.AddHostedService<StartupBanner>();
        if (options.HasSilo)
        {
            builder.Services.AddHostedService<UrgentTroubleRecorder>();
            builder.Services.AddSingleton<CopiedErasuresWatch>();
            builder.Services.AddHostedService(it => it.GetRequiredService<CopiedErasuresWatch>());
        }

        if (options is { HasSilo: true, Silo: { HoldPath: not null, Cluster: null } silo })
        {
            builder.Services.AddSingleton(new DataHold(() => silo.IsHeldBack));
        }

        if (options.ImportWordpress is not null)
        {
            builder.Services.AddHostedService<WordPressImporter>();
        }

        if (options.HasGateway && !WarmUp.IsSkipped)
        {
            WarmUp.AddTo(builder.Services);
        }

        builder.ConfigureLogging(options);
    }

    /// <summary>Creates a builder that ignores the machine's configuration. Only the options apply.</summary>
    public static WebApplicationBuilder CreateBuilder(StartOptions options)
    {
        if (options.Sandbox)
        {
            // The machine's collector belongs to the real installation.
            Environment.SetEnvironmentVariable("OTEL_EXPORTER_OTLP_ENDPOINT", null);
        }

        // Always Production, because the developer exception page shows stack traces.
        var builder = WebApplication.CreateSlimBuilder(
            new WebApplicationOptions
            {
                ContentRootPath = AppContext.BaseDirectory,
                EnvironmentName = Environments.Production,
            }
        );
        builder.WebHost.UseSetting(WebHostDefaults.ServerUrlsKey, null);

        // Microsoft's base image sets ASPNETCORE_HTTP_PORTS, and Kestrel would warn that --port overrides it.
        builder.WebHost.UseSetting(WebHostDefaults.HttpPortsKey, "");
        builder.WebHost.UseSetting(WebHostDefaults.HttpsPortsKey, "");
        return builder;
    }

    /// <summary>Runs the host. A silo first migrates its database. Throws if a background service fails.</summary>
    /// <returns>True if the server has to start again.</returns>
    public static async Task<bool> RunUntilStopped(this WebApplication app, StartOptions options)
    {
        var erasures = app.Services.GetService<CopiedErasuresWatch>();
        ProgressBar rebuild = new("events");
        try
        {
            await BackgroundServiceFailures.RunAndRethrowServiceFailure(app, () =>
                options.HasSilo ? NetworkSilo.PrepareAndRunHost(app, Console.WriteLine, rebuild.Show) : app.RunAsync()
            );
            return erasures is { IsRestartDue: true };
        }
        catch (IOException e) when (e.InnerException is AddressInUseException)
        {
            throw new SiloRefusedException(
                ListenAddressCheck.DescribeError(options, SocketError.AddressAlreadyInUse),
                e
            );
        }
    }

    /// <summary>One line for the operator, without a stack trace.</summary>
    public static string DescribeError(Exception error, string[] arguments)
    {
        var message =
            error is SiloRefusedException
                ? error.Message
                : $"The server stopped with an error: {error.Message.ReplaceLineEndings(" ")}";

        // Under systemd and in a container, the operator sets variables and never sees a command line.
        return arguments is [] ? SettingNames.AsVariables(message) : message;
    }
}
