using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Secrets;

/// <summary>
/// A secret of 64 hex digits outside of the database. The database has a check value, which proves that it is the right one. A secret is created only for a
/// database without a check value.
/// </summary>
/// <param name="Name">Its name in the database.</param>
/// <param name="File">The file that contains it.</param>
/// <param name="Given">The secret itself, if it comes from an option.</param>
internal sealed record ProvenSecret(string Name, string File, string? Given)
{
    private const int Size = 32;

    /// <summary>The message if the database has a check value, and the secret is missing.</summary>
    public required string Missing { get; init; }

    /// <summary>The message if it is the wrong secret.</summary>
    public required string Wrong { get; init; }

    /// <summary>The message if it is not 64 hex digits.</summary>
    public required string Malformed { get; init; }

    private string Proof => $"{Name}-check";

    /// <summary>Reads the secret, or creates it for a database without a check value.</summary>
    /// <exception cref="StartRefusedException">It is missing, malformed or the wrong one.</exception>
    public async Task<byte[]> FindOrMake(IDatabase database)
    {
        var secret = await Find(database) ?? MakeOrFind();
        var check = Check(secret);
        var kept = await database.Write(
            async session =>
            {
                await session.Execute(
                    $"INSERT INTO installation (name, value) VALUES ({Proof}, {check}) ON CONFLICT (name) DO NOTHING"
                );
                var value = await session.Query($"SELECT value FROM installation WHERE name = {Proof}", row =>
                    row.Text("value")
                );
                await session.Commit();
                return value[0];
            },
            hasNoTimeLimit: true
        );
        return kept == check ? secret : throw new StartRefusedException(Wrong);
    }

    /// <summary>Reads the secret without creating one; null if neither the secret nor its check value exists.</summary>
    /// <exception cref="StartRefusedException">It is missing, malformed or the wrong one.</exception>
    public async Task<byte[]?> Find(IDatabase database)
    {
        var known = await database.Read(
            Statement.Of($"SELECT value FROM installation WHERE name = {Proof}"),
            row => row.Text("value"),
            CancellationToken.None
        );
        var found = Read();
        return (known, found) switch
        {
            ([_], null) => throw new StartRefusedException(Missing),
            ([var proof], not null) when proof != Check(found) => throw new StartRefusedException(Wrong),
            _ => found,
        };
    }

    /// <summary>Checks that the file still has the secret of this process, and writes a missing file again: the next start needs it.</summary>
    /// <exception cref="IOException">The file cannot be read or written.</exception>
    /// <exception cref="UnauthorizedAccessException">The file cannot be read or written.</exception>
    public KeptSecret Keep(byte[] secret)
    {
        if (Given is not null)
        {
            return KeptSecret.There;
        }

        if (System.IO.File.Exists(File))
        {
            var stored = System.IO.File.ReadAllText(File, Encoding.ASCII).Trim();
            var isSame = string.Equals(stored, Convert.ToHexStringLower(secret), StringComparison.OrdinalIgnoreCase);
            return isSame ? KeptSecret.There : KeptSecret.Another;
        }

        PrivateFile.Write(File, Convert.ToHexStringLower(secret));
        return KeptSecret.WrittenAgain;
    }

    /// <summary>Replaces a lost secret by the one in the file, or by a new one. The returned statement stores its check value.</summary>
    /// <param name="database">The database with the check value.</param>
    /// <param name="needless">The message if the secret is not lost.</param>
    /// <exception cref="StartRefusedException">The right secret is available.</exception>
    public async Task<(byte[] Secret, Statement Proof)> Replace(IDatabase database, string needless)
    {
        var known = await database.Read(
            Statement.Of($"SELECT value FROM installation WHERE name = {Proof}"),
            row => row.Text("value"),
            CancellationToken.None
        );
        var found = Read();
        if (found is not null && known.Contains(Check(found)))
        {
            throw new StartRefusedException(needless);
        }

        var secret = found ?? Make();
        return (
            secret,
            Statement.Of(
                $"INSERT INTO installation (name, value) VALUES ({Proof}, {Check(secret)}) ON CONFLICT (name) DO UPDATE SET value = excluded.value"
            )
        );
    }

    private string Check(byte[] secret) =>
        Convert.ToHexStringLower(HMACSHA256.HashData(secret, Encoding.ASCII.GetBytes($"{Name} check")));

    private byte[]? Read()
    {
        var text = Given
            ?? (System.IO.File.Exists(File) ? System.IO.File.ReadAllText(File, Encoding.ASCII).Trim() : null);
        if (text is null)
        {
            return null;
        }

        return text.Length == Size * 2 && text.All(char.IsAsciiHexDigit)
            ? Convert.FromHexString(text)
            : throw new StartRefusedException(Malformed);
    }

    /// <summary>If several processes start in one folder, one creates the secret and the others read it.</summary>
    private byte[] MakeOrFind()
    {
        try
        {
            return Make();
        }
        catch (IOException) when (System.IO.File.Exists(File))
        {
            return Read()!;
        }
    }

    // Written directly to its final name: of several processes only one can create it, and syncing a new file also syncs its name.
    private byte[] Make()
    {
        var made = RandomNumberGenerator.GetBytes(Size);
        using var stream = PrivateFile.Open(File, FileMode.CreateNew);
        stream.Write(Encoding.ASCII.GetBytes(Convert.ToHexStringLower(made)));
        stream.Flush(flushToDisk: true);
        return made;
    }
}
