using NetworkBackend.Files;
using NetworkBackend.Members;

namespace NetworkBackend.Silo.Demo;

/// <summary>
/// Stores the demo network's files. Each has its text beside it, because reading it from the PDF would delay the first
/// start.
/// </summary>
internal sealed class DemoFiles(IGrainFactory grains)
{
    public async Task<ImmutableArray<FileId>> StoreFiles(
        OrganisationId owner,
        IReadOnlyList<string> names,
        string folder,
        CancellationToken cancellation
    )
    {
        if (!Directory.Exists(folder))
        {
            return [];
        }

        var stored = ImmutableArray.CreateBuilder<FileId>();
        foreach (var name in names)
        {
            FileId id = new(
                $"fil-demo{Path.GetFileNameWithoutExtension(name).Replace("-", "", StringComparison.Ordinal)}"
            );
            var path = Path.Combine(folder, name);
            var text = await File.ReadAllTextAsync(Path.ChangeExtension(path, ".txt"), cancellation);
            FileIntake intake = new(
                grains,
                read: (_, _, _, _, _) => Task.FromResult(new FileText(text, FileReading.Everything)),
                removeAuthors: (_, _, _, _, _) => throw new NotSupportedException("The demo has only PDFs.")
            );
            await using var content = File.OpenRead(path);
            var file = await intake.Receive(
                name,
                (buffer, stop) => content.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, stop),
                cancellation
            );
            DemoSteps.ThrowIfRefused(
                await grains
                    .File(id)
                    .Store(DemoSteps.CommandFor("file", id.Value), file.ToDraft(owner, null), cancellation)
            );
            await intake.Discard(file.Parts!); // unless the file has them
            stored.Add(id);
        }

        return stored.ToImmutable();
    }
}
