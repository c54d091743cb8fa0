using System.Security.Cryptography;
using NetworkBackend.Callers;
using NetworkBackend.Keys;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Hosting;

/// <summary>
/// Issues an operator key if no valid one exists, or if the start asks for one, and writes it to a file that only its
/// owner can read. Other starts change nothing.
/// </summary>
internal sealed class FirstOperatorKey(
    IGrainFactory grains,
    IKeySecrets secrets,
    IReadModel readModel,
    TimeProvider clock,
    SiloSettings settings
)
{
    private static readonly KeyId first = new("key-firstoperator");

    /// <summary>
    /// The key of an attempt whose outcome is unknown. The next one repeats it, so that no key is left valid that is
    /// not in the file.
    /// </summary>
    private KeyId? _unfinished;

    public string KeyFilePath => Path.Combine(Path.GetFullPath(settings.DataFolder), DataFiles.OperatorKey);

    /// <summary>True after the first start has completed.</summary>
    public async Task<bool> HasBeenIssued(CancellationToken cancellation) =>
        (await ReadOperatorKeys(cancellation)).Any(it => it.Id == first);

    public async Task EnsureIssued(CancellationToken cancellation)
    {
        var keys = await ReadOperatorKeys(cancellation);
        if (keys.Any(IsUsableOperatorKey) && !settings.IssuesNewOperatorKey)
        {
            return; // the file is not written again after somebody has moved it to a safe place
        }

        var id = _unfinished ??= keys.All(it => it.Id != first)
            ? first
            : new($"key-operator{RandomNumberGenerator.GetString("abcdefghijklmnopqrstuvwxyz234567", 16)}");
        Command command = new(Caller.System, $"operator-key:{id}", "");

        // Written first: a key that was issued but not written would be lost.
        PrivateFile.Write(KeyFilePath, secrets.DeriveKeySecret(id, command.Id));
        var issued = await grains
            .ApiKey(id)
            .Issue(
                command,
                new KeyRequest(
                    id == first ? "First operator" : "Operator, issued by a start",
                    Organisation: null,
                    Role.Operator,
                    Person: null,
                    Scopes: [],
                    Expires: null
                ),
                cancellation
            );
        StartRetry.ThrowIfCommandInProgress(issued.Refusal);
        _unfinished = null;
        if (!issued.Succeeded)
        {
            throw new SiloRefusedException($"The operator's key could not be issued: {issued.Refusal.Detail}");
        }
    }

    /// <summary>The secret of a link that signs the operator in at the desk, once and within a day.</summary>
    public async Task<string> IssueSignInLink(CancellationToken cancellation)
    {
        // The id is no secret, and is short so that the printed link fits a terminal line.
        KeyId id = new($"key-link{RandomNumberGenerator.GetString("abcdefghijklmnopqrstuvwxyz234567", 14)}");
        KeyRequest request = new(
            "Sign-in link of a start",
            Organisation: null,
            Role.Operator,
            Person: null,
            Scopes: [],
            clock.GetUtcNow().AddDays(1)
        )
        {
            Purpose = KeyPurpose.SignInLink,
        };
        var issued = await grains
            .ApiKey(id)
            .Issue(new Command(Caller.System, $"sign-in-link:{id}", ""), request, cancellation);
        return issued.Succeeded
            ? issued.Value.Secret!
            : throw new SiloRefusedException(
                $"The operator's sign-in link could not be created: {issued.Refusal.Detail}"
            );
    }

    private bool IsUsableOperatorKey((KeyId Id, KeyRequest Request, DateTimeOffset? Revoked) key) =>
        key.Revoked is null
        && key.Request.Purpose is null
        && key.Request.Scopes.IsDefaultOrEmpty
        && !(key.Request.Expires <= clock.GetUtcNow());

    private async Task<ImmutableArray<(KeyId Id, KeyRequest Request, DateTimeOffset? Revoked)>> ReadOperatorKeys(
        CancellationToken cancellation
    ) =>
        await readModel.Query(
            $"SELECT id, request, revoked FROM key_row WHERE organisation IS NULL",
            row =>
                (
                    new KeyId(row.Text("id")),
                    JournalJson.Read<KeyRequest>(row.Text("request")),
                    row.TimeOrNull("revoked")
                ),
            cancellation
        );
}
