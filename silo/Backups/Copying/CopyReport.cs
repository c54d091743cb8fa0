using System.Globalization;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Backups.Copying;

/// <summary>What <c>deploy/debian/copy.sh</c> has found at the receiver.</summary>
/// <param name="Target">The folder with all subfolders, as rsync takes it.</param>
/// <param name="Subfolder">The name of this server's subfolder.</param>
/// <param name="Listing">The files there.</param>
/// <param name="Logs">The <c>erased.log</c> of each subfolder that is signed, or that this machine has written.</param>
internal sealed record CopyReport(
    string Target,
    string Subfolder,
    ReceiverListing Listing,
    ImmutableArray<ReceivedLog> Logs
)
{
    public string Copy => $"{Target}/{Subfolder}";

    /// <inheritdoc cref="CopyEncryption.Key"/>
    public required string Key { get; init; }

    /// <inheritdoc cref="CopyEncryption.SavedKey"/>
    public string? SavedKey { get; init; }

    /// <summary>The anchor from which the job has made the subfolder's name.</summary>
    public string? NamingAnchor { get; init; }

    /// <summary>
    /// Reads lines that begin with <c>target</c>, <c>subfolder</c>, <c>anchor</c>, <c>key</c>, <c>saved-key</c> or
    /// <c>file</c>, and those in which a subfolder's name follows <c>mine</c>, <c>signature</c> or <c>erased</c>.
    /// </summary>
    /// <exception cref="StartRefusedException">They have another form.</exception>
    public static CopyReport Parse(IEnumerable<string> lines)
    {
        var values = GroupByFirstWord(lines);
        var listing = ReceiverListing.Parse(values["file"]);
        return new(DemandOne("target"), DemandOne("subfolder"), listing, [.. ParseLogs(values)])
        {
            Key = DemandOne("key"),
            NamingAnchor = values["anchor"].FirstOrDefault(),
            SavedKey = values["saved-key"].FirstOrDefault(),
        };

        string DemandOne(string word) =>
            values[word].ToList() is [var value]
                ? value
                : throw new StartRefusedException(
                    $"Standard input must name one {word}, as the Debian package's job does."
                );
    }

    public ReceivedCopy CopyIn(string subfolder) => new($"{Target}/{subfolder}", Listing.ListBackups(subfolder));

    /// <summary>
    /// The other subfolders that the machine is behind, latest first. Their names begin with a time in UTC, which is all
    /// that shows a forgotten restore if they are not signed.
    /// </summary>
    /// <param name="ahead">The subfolders whose signed anchor or erasures the machine lacks.</param>
    /// <param name="now">A subfolder that begins after this was named by a wrong clock, and proves nothing.</param>
    public ImmutableArray<ReceivedCopy> ListLaterCopies(IEnumerable<string> ahead, DateTimeOffset now)
    {
        var nextSecond = now.UtcDateTime.AddSeconds(1);
        var firstFutureName = nextSecond.ToString("yyyy-MM-ddTHH-mm-ss", CultureInfo.InvariantCulture);
        var mine = Logs.Where(it => it.IsOfThisMachine).Select(it => it.Subfolder);
        var later = mine.Where(it => IsBefore(Subfolder, it) && IsBefore(it, firstFutureName));
        var others = later.Union(ahead).Where(it => it != Subfolder);
        return [.. others.OrderDescending(StringComparer.Ordinal).Select(CopyIn)];

        static bool IsBefore(string first, string second) => string.CompareOrdinal(first, second) < 0;
    }

    private static IEnumerable<ReceivedLog> ParseLogs(ILookup<string, string> values)
    {
        var mine = values["mine"].ToHashSet();
        var signatures = GroupByFirstWord(values["signature"]);
        var erasures = GroupByFirstWord(values["erased"]);
        foreach (var subfolder in mine.Union(signatures.Select(it => it.Key)))
        {
            var signature = signatures[subfolder].FirstOrDefault();
            yield return new(subfolder, [.. erasures[subfolder]], signature, mine.Contains(subfolder));
        }
    }

    private static ILookup<string, string> GroupByFirstWord(IEnumerable<string> lines)
    {
        var pairs = lines.Select(it => it.Split(' ', 2)).Where(it => it.Length == 2);
        return pairs.ToLookup(it => it[0], it => it[1]);
    }
}
