using System.Buffers;
using System.Security.Cryptography;

namespace NetworkBackend.Files;

/// <summary>Reads the text in a file. Takes bounded time and memory, whatever the file is like.</summary>
/// <param name="mediaType">One of <see cref="FileKind.All"/>.</param>
/// <param name="length">The size of the file in bytes.</param>
/// <param name="send">Writes the file to a stream.</param>
/// <param name="time">What waiting and reading may take. It is used up here.</param>
/// <param name="cancellation">Stops reading.</param>
public delegate Task<FileText> FileTextReading(
    string mediaType,
    long length,
    Func<Stream, CancellationToken, Task> send,
    ReadingTime time,
    CancellationToken cancellation
);

/// <summary>
/// Writes an Office file without the names of its authors. Takes bounded time and memory, whatever the file is like.
/// </summary>
/// <param name="length">The size of the file in bytes.</param>
/// <param name="send">Writes the file to a stream.</param>
/// <param name="receive">Reads the result from a stream.</param>
/// <param name="time">What waiting and working may take. It is used up here.</param>
/// <param name="cancellation">Stops the work.</param>
/// <returns>Why the result must not be used; null if it is complete.</returns>
public delegate Task<FileFault?> AuthorRemoval(
    long length,
    Func<Stream, CancellationToken, Task> send,
    Func<Stream, CancellationToken, Task> receive,
    ReadingTime time,
    CancellationToken cancellation
);

/// <summary>
/// The time that is left to read the files of one request, which is answered within 50 seconds of its last byte:
/// reverse proxies give up after 60.
/// </summary>
public sealed class ReadingTime
{
    /// <summary>At first 40 seconds, and never less than zero.</summary>
    public TimeSpan Left { get; private set; } = TimeSpan.FromSeconds(40);

    /// <summary>Subtracts the time that one file took.</summary>
    public void Use(TimeSpan used) => Left = used < Left ? Left - used : TimeSpan.Zero;
}

/// <summary>Why a file is not taken.</summary>
public enum FileFault
{
    Empty,

    /// <summary>The ending of its name is none of <see cref="FileKind.All"/>.</summary>
    UnknownKind,

    /// <summary>It is not what the ending of its name says, or is a damaged Office file.</summary>
    OtherKind,
    TooLarge,

    /// <summary>The server had no time to remove its authors.</summary>
    Busy,
}

/// <summary>A file that was received and belongs to nothing yet, or why it was not taken.</summary>
/// <param name="Name">The file name, in one line.</param>
/// <param name="Kind">Its type.</param>
/// <param name="Length">In bytes.</param>
/// <param name="Hash">SHA-256 of the bytes, in lower-case hex.</param>
/// <param name="SentHash">As <see cref="FileDraft.SentHash"/>.</param>
/// <param name="Text">The text in it.</param>
/// <param name="Fault">The fault; null if it was taken.</param>
public sealed record ReceivedFile(
    string Name,
    FileKind? Kind,
    long Length,
    string Hash,
    string SentHash,
    FileParts? Parts,
    FileText Text,
    FileFault? Fault = null
)
{
    /// <summary>The request to store it.</summary>
    public FileDraft ToDraft(Members.OrganisationId owner, FileId? replaces) =>
        new(owner, replaces, Name, Kind!.MediaType, Length, Hash, SentHash, Parts!, Text);
}

/// <summary>Receives files in parts, so that none is whole in memory. Thread-safe.</summary>
/// <param name="grains">Store the parts.</param>
/// <param name="read">Reads the text of a complete file.</param>
/// <param name="removeAuthors">Cleans a complete Office file.</param>
public sealed class FileIntake(IGrainFactory grains, FileTextReading read, AuthorRemoval removeAuthors)
{
    /// <summary>The maximum size in bytes. Films are larger, and are links.</summary>
    public const long Largest = 100L * 1024 * 1024;

    /// <summary>The longest name that is kept.</summary>
    public const int LongestName = 200;

    /// <summary>Receives the only file of a request.</summary>
    public Task<ReceivedFile> Receive(
        string name,
        Func<Memory<byte>, CancellationToken, ValueTask<int>> next,
        CancellationToken cancellation
    ) => Receive(name, next, new ReadingTime(), cancellation);

    /// <summary>Receives a file. Nothing stays of one with a fault, or if the sender stops.</summary>
    /// <param name="name">Its name, which says its type.</param>
    /// <param name="next">
    /// Fills a buffer with the next bytes, and returns how many there were: fewer than its length only at the end.
    /// </param>
    /// <param name="time">Shared by the files of one request.</param>
    /// <param name="cancellation">Stops receiving.</param>
    public async Task<ReceivedFile> Receive(
        string name,
        Func<Memory<byte>, CancellationToken, ValueTask<int>> next,
        ReadingTime time,
        CancellationToken cancellation
    )
    {
        name = CleanFileName(name);
        if (FileKind.Of(name) is not { } kind)
        {
            return RefusedFile(name, FileFault.UnknownKind);
        }

        var sentParts = CreateParts();
        var cleanedParts = kind.IsOffice ? CreateParts() : sentParts;
        HashSet<FileParts> unused = [sentParts, cleanedParts];
        try
        {
            var sent = await WriteParts(kind, sentParts, next, cancellation);
            var file = await NeedsCleaning(kind, sent, cancellation)
                ? await WriteWithoutAuthors(kind, sent, cleanedParts, time, cancellation)
                : sent;
            if (file.Fault is { } fault)
            {
                return RefusedFile(name, fault);
            }

            var text = await read(
                kind.MediaType,
                file.Length,
                (to, stop) => CopyToStream(file, to, stop),
                time,
                cancellation
            );
            unused.Remove(file.Parts);
            return new(name, kind, file.Length, file.Hash, sent.Hash, file.Parts, text);
        }
        finally
        {
            await Task.WhenAll(unused.Select(Discard));
        }
    }

    /// <summary>Deletes a received file that was not stored.</summary>
    public Task Discard(FileParts parts) => grains.FileQueries.DiscardUpload(parts, CancellationToken.None);

    private static FileParts CreateParts() =>
        new(Guid.CreateVersion7().ToString("N"), Convert.ToBase64String(RandomNumberGenerator.GetBytes(32)));

    /// <summary>A submitted letter keeps its bytes, because readers verify it by their hash.</summary>
    private async Task<bool> NeedsCleaning(FileKind kind, WrittenFile sent, CancellationToken cancellation)
    {
        if (!kind.IsOffice || sent.Fault is not null)
        {
            return false;
        }

        var submission = await grains.ConsultationQueries.GetIdBySubmittedFile(new(sent.Hash), cancellation);
        return !submission.Succeeded;
    }

    private async Task<WrittenFile> WriteWithoutAuthors(
        FileKind kind,
        WrittenFile sent,
        FileParts parts,
        ReadingTime time,
        CancellationToken cancellation
    )
    {
        WrittenFile? cleaned = null;
        var fault = await removeAuthors(
            sent.Length,
            (to, stop) => CopyToStream(sent, to, stop),
            WriteCleaned,
            time,
            cancellation
        );
        return fault is null ? cleaned! : sent with { Fault = fault };

        async Task WriteCleaned(Stream source, CancellationToken stop) =>
            cleaned = await WriteParts(
                kind,
                parts,
                (buffer, reading) => source.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, reading),
                stop
            );
    }

    private async Task<WrittenFile> WriteParts(
        FileKind kind,
        FileParts parts,
        Func<Memory<byte>, CancellationToken, ValueTask<int>> next,
        CancellationToken cancellation
    )
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var buffer = ArrayPool<byte>.Shared.Rent(FileParts.Size);
        try
        {
            long length = 0;
            for (var number = 0; ; number++)
            {
                var count = await next(buffer.AsMemory(..FileParts.Size), cancellation);
                length += count;
                FileFault? fault = length switch
                {
                    0 => FileFault.Empty,
                    _ when length > Largest => FileFault.TooLarge,
                    _ when number == 0 && !kind.Fits(buffer.AsSpan(..count)) => FileFault.OtherKind,
                    _ => null,
                };
                if (fault is not null || count == 0)
                {
                    return new(parts, length, Convert.ToHexStringLower(hash.GetHashAndReset()), fault);
                }

                hash.AppendData(buffer, 0, count);
                await grains.FileQueries.WriteUploadPart(
                    parts,
                    number,
                    ImmutableArray.Create(buffer, 0, count),
                    cancellation
                );
                if (count < FileParts.Size)
                {
                    return new(parts, length, Convert.ToHexStringLower(hash.GetHashAndReset()), Fault: null);
                }
            }
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    private async Task CopyToStream(WrittenFile file, Stream to, CancellationToken cancellation)
    {
        for (var number = 0; (long)number * FileParts.Size < file.Length; number++)
        {
            await to.WriteAsync(
                (await grains.FileQueries.GetUploadPart(file.Parts, number, cancellation)).AsMemory(),
                cancellation
            );
        }
    }

    /// <summary>The name without a folder, which some browsers send, and in one line.</summary>
    private static string CleanFileName(string name)
    {
        var last = string.Concat(name.Split('/', '\\')[^1].Select(it => char.IsControl(it) ? ' ' : it)).Trim();
        var ending = Path.GetExtension(last);
        return last.Length <= LongestName || ending.Length > LongestName
            ? last
            : $"{last[..(LongestName - ending.Length)].TrimEnd()}{ending}";
    }

    private static ReceivedFile RefusedFile(string name, FileFault fault) =>
        new(name, Kind: null, 0, Hash: "", SentHash: "", Parts: null, FileText.None, fault);

    private sealed record WrittenFile(FileParts Parts, long Length, string Hash, FileFault? Fault);
}
