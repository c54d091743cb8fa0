using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Secrets;

/// <summary>
/// A secret of 64 hex digits outside of the database. The database has a check value, which proves that it is the right
/// one. A secret is created only for a database without a check value.
/// </summary>
/// <param name="FilePath">The file that contains it.</param>
/// <param name="ConfiguredValue">The secret itself, if it comes from an option.</param>
internal sealed record VerifiedSecret(string NameInDatabase, string FilePath, string? ConfiguredValue)
{
    private const int Size = 32;

    /// <summary>The message if the database has a check value, and the secret is missing.</summary>
    public required string MissingMessage { get; init; }

    /// <summary>The message if it is the wrong secret.</summary>
    public required string WrongSecretMessage { get; init; }

    /// <summary>The message if it is not 64 hex digits.</summary>
    public required string MalformedMessage { get; init; }

    private string CheckValueName => $"{NameInDatabase}-check";

    /// <summary>Reads the secret, or creates it for a database without a check value.</summary>
    /// <exception cref="StartRefusedException">It is missing, malformed or the wrong one.</exception>
    public async Task<byte[]> FindOrCreate(IDatabase database)
    {
        var secret = await ReadAndVerify(database) ?? CreateOrReadFile();
        var check = ComputeCheckValue(secret);
        var kept = await database.RunInTransaction(
            async session =>
            {
                await session.Execute(
                    $"INSERT INTO installation (name, value) VALUES ({CheckValueName}, {check}) ON CONFLICT (name) DO NOTHING"
                );
                var value = await session.Query($"SELECT value FROM installation WHERE name = {CheckValueName}", row =>
                    row.Text("value")
                );
                await session.Commit();
                return value[0];
            },
            hasNoTimeLimit: true
        );
        return kept == check ? secret : throw new StartRefusedException(WrongSecretMessage);
    }

    /// <summary>Reads the secret without creating one; null if neither the secret nor its check value exists.</summary>
    /// <exception cref="StartRefusedException">It is missing, malformed or the wrong one.</exception>
    public async Task<byte[]?> ReadAndVerify(IDatabase database)
    {
        var known = await database.Read(
            Statement.Of($"SELECT value FROM installation WHERE name = {CheckValueName}"),
            row => row.Text("value"),
            CancellationToken.None
        );
        var found = ReadConfiguredOrFile();
        return (known, found) switch
        {
            ([_], null) => throw new StartRefusedException(MissingMessage),
            ([var proof], not null) when proof != ComputeCheckValue(found) => throw new StartRefusedException(
                WrongSecretMessage
            ),
            _ => found,
        };
    }

    /// <summary>
    /// Checks that the file still has the secret of this process, and writes a missing file again: the next start needs
    /// it.
    /// </summary>
    /// <exception cref="IOException">The file cannot be read or written.</exception>
    /// <exception cref="UnauthorizedAccessException">The file cannot be read or written.</exception>
    public SecretFileState VerifyOrRestoreFile(byte[] secret)
    {
        if (ConfiguredValue is not null)
        {
            return SecretFileState.There;
        }

        if (System.IO.File.Exists(FilePath))
        {
            var stored = System.IO.File.ReadAllText(FilePath, Encoding.ASCII).Trim();
            var isSame = string.Equals(stored, Convert.ToHexStringLower(secret), StringComparison.OrdinalIgnoreCase);
            return isSame ? SecretFileState.There : SecretFileState.Another;
        }

        PrivateFile.Write(FilePath, Convert.ToHexStringLower(secret));
        return SecretFileState.WrittenAgain;
    }

    /// <summary>
    /// Replaces a lost secret by the one in the file, or by a new one. The returned statement stores its check value.
    /// </summary>
    /// <param name="database">The database with the check value.</param>
    /// <param name="needless">The message if the secret is not lost.</param>
    /// <exception cref="StartRefusedException">The right secret is available.</exception>
    public async Task<(byte[] Secret, Statement Proof)> ReplaceLost(IDatabase database, string needless)
    {
        var known = await database.Read(
            Statement.Of($"SELECT value FROM installation WHERE name = {CheckValueName}"),
            row => row.Text("value"),
            CancellationToken.None
        );
        var found = ReadConfiguredOrFile();
        if (found is not null && known.Contains(ComputeCheckValue(found)))
        {
            throw new StartRefusedException(needless);
        }

        var secret = found ?? CreateFile();
        return (
            secret,
            Statement.Of(
                $"INSERT INTO installation (name, value) VALUES ({CheckValueName}, {ComputeCheckValue(secret)}) ON CONFLICT (name) DO UPDATE SET value = excluded.value"
            )
        );
    }

    private string ComputeCheckValue(byte[] secret) =>
        Convert.ToHexStringLower(HMACSHA256.HashData(secret, Encoding.ASCII.GetBytes($"{NameInDatabase} check")));

    private byte[]? ReadConfiguredOrFile()
    {
        var text = ConfiguredValue
            ?? (System.IO.File.Exists(FilePath) ? System.IO.File.ReadAllText(FilePath, Encoding.ASCII).Trim() : null);
        if (text is null)
        {
            return null;
        }

        return text.Length == Size * 2 && text.All(char.IsAsciiHexDigit)
            ? Convert.FromHexString(text)
            : throw new StartRefusedException(MalformedMessage);
    }

    /// <summary>If several processes start in one folder, one creates the secret and the others read it.</summary>
    private byte[] CreateOrReadFile()
    {
        try
        {
            return CreateFile();
        }
        catch (IOException) when (System.IO.File.Exists(FilePath))
        {
            return ReadConfiguredOrFile()!;
        }
    }

    // Written directly to its final name: of several processes only one can create it, and syncing a new file also
    // syncs its name.
    private byte[] CreateFile()
    {
        var made = RandomNumberGenerator.GetBytes(Size);
        using var stream = PrivateFile.Open(FilePath, FileMode.CreateNew);
        stream.Write(Encoding.ASCII.GetBytes(Convert.ToHexStringLower(made)));
        stream.Flush(flushToDisk: true);
        return made;
    }
}
