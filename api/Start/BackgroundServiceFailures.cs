namespace NetworkBackend.Api.Start;

/// <summary>
/// A host stops when a background service fails, but as if it had been asked to. A supervisor would then see exit
/// code 0.
/// </summary>
internal static class BackgroundServiceFailures
{
    /// <summary>
    /// Runs the host, and throws the exception of the background service that stopped it, if one did.
    /// </summary>
    public static async Task RunAndRethrowServiceFailure(IHost host, Func<Task> run)
    {
        var lifetime = host.Services.GetRequiredService<IHostApplicationLifetime>();
        BackgroundService[] services = [];
        TaskCompletionSource<Task?> cause = new(TaskCreationOptions.RunContinuationsAsynchronously);
        using var onStart = lifetime.ApplicationStarted.Register(() =>
            services = [.. host.Services.GetServices<IHostedService>().OfType<BackgroundService>()]
        );

        // A service that fails later, while it is being stopped, is not the cause.
        using var onStop = lifetime.ApplicationStopping.Register(() =>
            cause.SetResult(services.Select(it => it.ExecuteTask).FirstOrDefault(it => it is { IsFaulted: true }))
        );
        await run();
        if (lifetime.ApplicationStopping.IsCancellationRequested && await cause.Task is { } failed)
        {
            await failed;
        }
    }
}
