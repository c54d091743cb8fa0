using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Secrets;

namespace NetworkBackend.Silo.Hosting;

/// <summary>
/// Checks every minute that the secrets are still in the data folder, and writes missing ones again. This process has
/// them in memory and could continue without the files, but no other process could start afterwards.
/// </summary>
internal sealed partial class SecretsWatch(
    SiloSettings settings,
    StorageStart start,
    JournalKey journal,
    KeySecrets secrets,
    TimeProvider clock,
    ILogger<SecretsWatch> log
) : BackgroundService
{
    private static readonly TimeSpan between = TimeSpan.FromMinutes(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await start.WhenReady.WaitAsync(stoppingToken);
        using PeriodicTimer timer = new(between, clock);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            VerifyOrRestoreSecretFile(DataFiles.JournalKey, journal.EnsureKeyFile);
            VerifyOrRestoreSecretFile(DataFiles.KeysSecret, secrets.EnsureSecretFile);
        }
    }

    private void VerifyOrRestoreSecretFile(string name, Func<SecretFileState> keep)
    {
        var file = Path.Combine(settings.DataFolder, name);
        try
        {
            switch (keep())
            {
                case SecretFileState.WrittenAgain:
                    WrittenAgain(file);
                    break;
                case SecretFileState.Another:
                    Another(file);
                    break;
                default:
                    break;
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            NotKept(error, file);
        }
    }

    [LoggerMessage(
        LogLevel.Error,
        "The file '{File}' was missing, and this server has written it again. Back it up: without it no server can start"
    )]
    private partial void WrittenAgain(string file);

    [LoggerMessage(
        LogLevel.Error,
        "The secret in '{File}' is not the one that this server uses, and the next start will fail. Move that file away: this server then writes the right one within a minute"
    )]
    private partial void Another(string file);

    [LoggerMessage(
        LogLevel.Error,
        "The file '{File}' cannot be read, or is missing and cannot be written. Do not stop this server before that is solved: only its memory has the secret"
    )]
    private partial void NotKept(Exception error, string file);
}
