using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace NetworkBackend.Silo.Backups.Copying;

/// <summary>
/// Signs the copy's <c>erased.log</c> and the newest anchor, so that the receiver cannot make the server erase anything.
/// </summary>
/// <remarks>
/// The signature is a line with the number of signed lines, an HMAC and the anchor. It covers only the first lines, so
/// it stays valid if the job is interrupted between the two files, and unsigned lines can be kept at the end.
/// </remarks>
internal sealed class CopySigner(string journalKey)
{
    private readonly byte[] _key = HMACSHA256.HashData(
        Encoding.ASCII.GetBytes(journalKey.ToUpperInvariant()),
        "the copy on another machine"u8
    );

    public string Sign(ImmutableArray<string> lines, string anchor)
    {
        var content = Encoding.UTF8.GetBytes(string.Join('\n', [anchor, .. lines]));
        var digest = Convert.ToHexStringLower(HMACSHA256.HashData(_key, content));
        return FormattableString.Invariant($"{lines.Length} {digest} {anchor}");
    }

    /// <summary>Returns the log with its signed part, or unchanged if its signature is missing or invalid.</summary>
    public ReceivedLog Verify(ReceivedLog log)
    {
        if (log.Signature?.Split(' ', 3) is not [var digits, _, var anchor])
        {
            return log;
        }

        var isNumber = int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var count);
        if (!isNumber || count > log.Lines.Length)
        {
            return log;
        }

        var signed = log.Lines[..count];
        var expected = Encoding.UTF8.GetBytes(Sign(signed, anchor));
        var isValid = CryptographicOperations.FixedTimeEquals(expected, Encoding.UTF8.GetBytes(log.Signature));
        return isValid ? log with { SignedLines = signed, Anchor = anchor } : log;
    }
}
