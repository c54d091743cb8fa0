using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using NetworkBackend.Api.Health;
using NetworkBackend.Api.Start.Options;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Web.Desk.Demo;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Api.Start;

/// <summary>
/// Completes the work of an interrupted earlier start before the first request, loads the demo network into an empty
/// database while requests are served, and then prints the start banner. Hosted services start in the order of their
/// registration: the silo, this one, and finally the web server.
/// </summary>
internal sealed class StartupBanner(
    IServiceProvider services,
    IServer server,
    StartOptions options,
    IHostApplicationLifetime lifetime,
    ServerLifecycleState lifecycle,
    Readiness readiness,
    TimeProvider clock
) : IHostedLifecycleService
{
    private SiloStartSummary? _started;

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if (options.HasSilo)
        {
            var isBeingFilled = await NetworkSilo.ResumePendingWork(services, cancellationToken);
            readiness.IsLoadingDemo = isBeingFilled;
            if (!isBeingFilled)
            {
                _started = await NetworkSilo.FinishStart(services, loadDemo: false, cancellationToken);
            }
        }

        lifetime.ApplicationStarted.Register(() => MarkStartedAndPrintBanner(_started));
        lifetime.ApplicationStopping.Register(lifecycle.MarkStopping);
    }

    /// <summary>
    /// Called when the web server is running. Nobody can write yet, because the first key is issued at the end of this
    /// method.
    /// </summary>
    public async Task StartedAsync(CancellationToken cancellationToken)
    {
        if (readiness.IsLoadingDemo)
        {
            // A missing file refuses the start, with nothing on standard output.
            if (File.Exists(options.Silo.DemoFile))
            {
                Console.WriteLine("Loading the demo network. Its links follow when it is ready.");
            }

            _started = await NetworkSilo.FinishStart(services, loadDemo: true, cancellationToken);
            readiness.IsLoadingDemo = false;
        }
    }

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private void MarkStartedAndPrintBanner(SiloStartSummary? started)
    {
        lifecycle.MarkStarted(clock.GetTimestamp());
        if (started is null)
        {
            Console.WriteLine(
                $"""
                Answers on        {string.Join(", ", server.Features.Get<IServerAddressesFeature>()!.Addresses)}
                Gateway to        {options.Silos}
                """
            );
            return;
        }

        var isEnglishFirst = options is { Empty: false, DemoLanguage: "en" };
        var site = isEnglishFirst
            ? $"{BrowserUrl()}/en  (in Norwegian: {BrowserUrl()}/)"
            : $"{BrowserUrl()}/  (in English: {BrowserUrl()}/en)";
        var feedQuery = isEnglishFirst ? "?lang=en" : "";
        Console.WriteLine(
            $"""
            Answers on        {string.Join(", ", server.Features.Get<IServerAddressesFeature>()!.Addresses)}
            Database          {options.Silo.DatabaseDescription}
            Operator's key    {DescribeOperatorKeyLocation(started.OperatorKeyFile)}
            Demo network      {DescribeDemo(started)}

            Site              {site}
            Joint feed        {BrowserUrl()}/feeds/joint.rss{feedQuery}
            API reference     {BrowserUrl()}/docs
            """
        );
        if (options.Silo.IsRehearsal)
        {
            Console.WriteLine("Rehearsal         offline: no e-mail, webhooks or polls");
        }

        if (started.DemoLinkSecret is { } codes)
        {
            var english = $"In English        {BrowserUrl()}{DemoSignInPages.SignInPathFor(codes, "en")}";
            var norwegian = $"In Norwegian      {BrowserUrl()}{DemoSignInPages.SignInPathFor(codes, "nb")}";
            Console.WriteLine(
                $"""

                Try the desk as the leader of the example centres. Choose one link: it works once, within a day.
                {(isEnglishFirst ? english : norwegian)}
                {(isEnglishFirst ? norwegian : english)}

                Or manage the installation as its operator.
                """
            );
        }

        if (started.OperatorSignInSecret is { } key)
        {
            // Scripts read this line.
            Console.WriteLine($"Sign in           {BrowserUrl()}{DeskLinks.SignIn}?kode={key}");
            var languageHint = isEnglishFirst ? " Its page has a link to English." : "";
            Console.WriteLine($"                  This link works once, within a day.{languageHint}");
        }
    }

    /// <summary>Scripts wait for this line, so every start prints it.</summary>
    private string DescribeDemo(SiloStartSummary started) =>
        started switch
        {
            { HasLoadedDemo: true } => "loaded",
            { BeganAsDemo: true } => "kept from an earlier start",
            _ when options.Empty => "left out (--empty)",
            _ => "left out: the database has other data",
        };

    private string DescribeOperatorKeyLocation(string file)
    {
        if (File.Exists(file))
        {
            return file;
        }

        var isInCluster = options.Advertise is not null;
        return isInCluster
            ? "was written to the data folder of the silo that was ready first"
            : "no longer there (NETWORK_NEW_OPERATOR_KEY=true for one start issues another)";
    }

    /// <summary>
    /// The URL for browsers. On this machine it uses the host name, because browsers refuse passkeys for IP addresses.
    /// </summary>
    private string BrowserUrl()
    {
        if (options.PublicAddress is { } publicAddress)
        {
            return publicAddress.AbsoluteUri.TrimEnd('/');
        }

        Uri bound = new(server.Features.Get<IServerAddressesFeature>()!.Addresses.First());
        return System.Net.IPAddress.IsLoopback(options.Address)
            ? $"{bound.Scheme}://localhost:{bound.Port}"
            : bound.AbsoluteUri.TrimEnd('/');
    }
}
