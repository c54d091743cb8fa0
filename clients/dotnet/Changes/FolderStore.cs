using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace NetworkBackend.ApiClient;

/// <summary>
/// A copy in files: <c>/v1/centres/kbt</c> is <c>{folder}/v1/centres/kbt.json</c>. Use a folder from one process at a
/// time.
/// </summary>
public sealed partial class FolderStore(string folder) : ICopyStore
{
    private const string Extension = ".json";

    private string CursorFile => Path.Join(folder, "cursor");

    public Task PutAsync(string path, JsonElement resource, CancellationToken cancellationToken) =>
        WriteAsync(FileOf(path), resource.GetRawText(), cancellationToken);

    public Task DeleteAsync(string path, CancellationToken cancellationToken)
    {
        if (File.Exists(FileOf(path)))
        {
            File.Delete(FileOf(path));
        }

        return Task.CompletedTask;
    }

    public Task<IReadOnlyList<string>> PathsAsync(CancellationToken cancellationToken)
    {
        var root = Path.Join(folder, "v1");
        var files = Directory.Exists(root)
            ? Directory.GetFiles(root, $"*{Extension}", SearchOption.AllDirectories)
            : [];
        return Task.FromResult<IReadOnlyList<string>>([.. files.Select(PathOf)]);
    }

    public async Task<string?> ReadCursorAsync(CancellationToken cancellationToken) =>
        File.Exists(CursorFile)
            ? await File.ReadAllTextAsync(CursorFile, cancellationToken).ConfigureAwait(false)
            : null;

    public Task WriteCursorAsync(string cursor, CancellationToken cancellationToken) =>
        WriteAsync(CursorFile, cursor, cancellationToken);

    private string FileOf(string path) =>
        ResourcePath().IsMatch(path)
            ? Path.Join(folder, path + Extension)
            : throw new ArgumentException($"{path} is not the path of a resource.", nameof(path));

    private string PathOf(string file) =>
        $"/{Path.GetRelativePath(folder, file)[..^Extension.Length].Replace(Path.DirectorySeparatorChar, '/')}";

    /// <summary>Readers see the old file or the new one, also after a crash.</summary>
    private async Task WriteAsync(string file, string text, CancellationToken cancellationToken)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        var unfinished = Path.Join(folder, ".partial");
        using (var stream = File.Create(unfinished))
        {
            await stream.WriteAsync(Encoding.UTF8.GetBytes(text), cancellationToken).ConfigureAwait(false);
            stream.Flush(flushToDisk: true);
        }

        File.Move(unfinished, file, overwrite: true);
    }

    [GeneratedRegex(@"^/v1(/\w[\w.-]*)+\z")]
    private static partial Regex ResourcePath();
}
