using System.Globalization;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Backups.Copying;

/// <summary>What <c>deploy/debian/copy.sh</c> has found at the receiver.</summary>
/// <param name="Target">The folder with all subfolders, as rsync takes it.</param>
/// <param name="Subfolder">The name of this server's subfolder.</param>
/// <param name="Listing">The files there.</param>
/// <param name="Erasures">The lines of this machine's <c>erased.log</c> there.</param>
internal sealed record CopyReport(
    string Target,
    string Subfolder,
    ReceiverListing Listing,
    ImmutableArray<string> Erasures
)
{
    public string Copy => $"{Target}/{Subfolder}";

    /// <summary>The names of all subfolders that this machine has written. They begin with a time in UTC.</summary>
    public ImmutableArray<string> MachineSubfolders { get; init; } = [];

    /// <summary>
    /// Reads lines that begin with <c>target</c>, <c>subfolder</c>, <c>file</c>, <c>erased</c> or <c>mine</c>.
    /// </summary>
    /// <exception cref="StartRefusedException">They have another form.</exception>
    public static CopyReport Parse(IEnumerable<string> lines)
    {
        var pairs = lines.Select(it => it.Split(' ', 2)).Where(it => it.Length == 2);
        var values = pairs.ToLookup(it => it[0], it => it[1]);
        if (values["target"].ToList() is not [var target] || values["subfolder"].ToList() is not [var subfolder])
        {
            throw new StartRefusedException(
                "Standard input must name one target and one subfolder, as the Debian package's job does."
            );
        }

        return new(target, subfolder, ReceiverListing.Parse(values["file"]), [.. values["erased"]])
        {
            MachineSubfolders = [.. values["mine"]],
        };
    }

    /// <summary>The subfolders of restores that the machine has forgotten, latest first.</summary>
    /// <param name="now">A subfolder that begins after this was named by a wrong clock, and proves nothing.</param>
    public ImmutableArray<ReceivedCopy> ListLaterCopies(DateTimeOffset now)
    {
        var nextSecond = now.UtcDateTime.AddSeconds(1);
        var firstFutureName = nextSecond.ToString("yyyy-MM-ddTHH-mm-ss", CultureInfo.InvariantCulture);
        var later = MachineSubfolders.Where(it => IsBefore(Subfolder, it) && IsBefore(it, firstFutureName));
        var latestFirst = later.OrderDescending(StringComparer.Ordinal);
        return [.. latestFirst.Select(it => new ReceivedCopy($"{Target}/{it}", Listing.ListBackups(it)))];

        static bool IsBefore(string first, string second) => string.CompareOrdinal(first, second) < 0;
    }
}
