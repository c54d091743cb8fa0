using NetworkBackend.Api.Start.Options;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.WordPress;

namespace NetworkBackend.Api.Start;

/// <summary>Imports a WordPress site while the server runs, and reports the progress and the result.</summary>
internal sealed class WordPressImporter(
    IServiceProvider services,
    StartOptions options,
    IHostApplicationLifetime lifetime
) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        TaskCompletionSource started = new();
        await using var whenStarted = lifetime.ApplicationStarted.Register(started.SetResult);
        await started.Task.WaitAsync(stoppingToken);
        try
        {
            ProgressBar bar = new("posts and pages");
            var report = await NetworkSilo.ImportWordPress(
                services,
                new WordPressImportSource(
                    options.ImportWordpress!,
                    options.ImportUploads,
                    options.ImportOwner,
                    options.PublicAddress
                ),
                bar.Show,
                stoppingToken
            );
            var file = Path.Combine(options.Data, DataFiles.WordPressReport);
            PrivateFile.Write(file, string.Join('\n', report.SkippedItemLines)); // it says which texts were not public
            Console.WriteLine(
                $"WordPress         {report.ImportedPostCount} posts, {report.ImportedPageCount} pages, {report.ImportedPictureCount} pictures and {report.ImportedDocumentCount} documents imported, {report.AlreadyImportedCount} imported before, {report.SkippedItemLines.Length} not imported: see {file}"
            );
            if (report.WrongPictureCount > 0)
            {
                Console.WriteLine(
                    $"                  {report.WrongPictureCount} pictures of an earlier import may have to be erased: "
                        + "see the first lines of that file"
                );
            }

            if (report.WronglyPublicTextCount > 0)
            {
                Console.WriteLine(
                    $"                  {report.WronglyPublicTextCount} of them are still public here, and may have to be withdrawn: see the first lines of that file"
                );
            }
        }
        catch (SiloRefusedException refused)
        {
            Console.WriteLine($"WordPress         not imported: {refused.Message}");
        }
    }
}
