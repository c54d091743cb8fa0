using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Activities;

namespace NetworkBackend.Evaluations;

/// <summary>
/// Lets each participant answer once, without a link between an answer and the person. A code contains its own proof of
/// validity, so codes are not stored. Used codes and registrations are stored separately from the answers, and only
/// until the evaluation closes (docs/design/privacy.md#evaluations).
/// </summary>
/// <remarks>
/// <para>Rejected alternative: Updating the results after every k answers. The last batch usually has fewer than k
/// answers. Omitting it would lose them, and including it could reveal them.</para>
/// <para>Rejected alternative: Adding random noise to the results. With ten participants, the results would be mostly
/// noise.</para>
/// </remarks>
internal sealed class EvaluationTickets(IRegistrationsSecret key, RegistrantPseudonyms pseudonyms, IReadModel readModel)
    : ISingleton
{
    /// <summary>The alphabet of Crockford's Base32, which has no easily confused characters.</summary>
    private const string Letters = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

    private const int Half = 8;

    /// <summary>
    /// The codes created by a command, the same for each repetition: four groups of four characters. The second half
    /// authenticates the first.
    /// </summary>
    public ImmutableArray<string> DeriveCodes(ActivityId activity, Command command, int count) =>
        [
            .. Enumerable
                .Range(0, count)
                .Select(i => KeyedDigest($"evaluation code\n{command.Id}\n{i}")[..Half])
                .Select(it => FormatInGroups(it + CodeSignatureOf(activity, it))),
        ];

    /// <summary>The ticket of a registration, stored once it has answered.</summary>
    public string TicketFor(ActivityId activity, RegistrationId registration) =>
        KeyedDigest($"evaluation turn\n{activity}\n{registration}");

    /// <summary>
    /// The ticket of a code, stored once it is used; null if the code is not valid for this evaluation. Ignores case,
    /// separators and common typos.
    /// </summary>
    public string? TicketFor(ActivityId activity, string code)
    {
        var typed = string.Concat(code.ToUpperInvariant().Where(char.IsLetterOrDigit))
            .Replace('O', '0')
            .Replace('I', '1')
            .Replace('L', '1');
        if (typed.Length != 2 * Half)
        {
            return null;
        }

        var proof = Encoding.UTF8.GetBytes(typed[Half..]);
        var expected = Encoding.UTF8.GetBytes(CodeSignatureOf(activity, typed[..Half]));
        var isValid = CryptographicOperations.FixedTimeEquals(proof, expected);
        return isValid ? KeyedDigest($"evaluation turn\n{activity}\n{typed}") : null;
    }

    /// <summary>
    /// The anonymous form of a command. The journal keeps its fingerprint permanently. A request contains the code and
    /// has few possible answers, so the fingerprint is keyed with a secret to prevent guessing.
    /// </summary>
    public Command AnonymiseCommand(Command command) =>
        pseudonyms.AnonymiseCommand(command) with
        {
            Fingerprint = KeyedDigest($"evaluation answer\n{command.Fingerprint}"),
        };

    /// <summary>Whether the caller may answer, with a code or else with their seat.</summary>
    public async Task<EvaluationAnswerContext> LoadAnswerContext(
        ActivityId activity,
        string? code,
        ActivityAccess access,
        CancellationToken cancellation
    )
    {
        var seatTicket = access.Seat is { } seat ? TicketFor(activity, seat) : null;
        var ticket = code is null ? seatTicket : TicketFor(activity, code);
        return new(HasValidCodeOrSeat: ticket is not null)
        {
            WasCodeSent = code is not null,
            HasAnsweredWithOtherSignUp =
                code is null && await HasAnyAnswered(activity, access.OtherSignUps, cancellation),
            TicketStatements = ticket is null ? [] : [MarkUsedStatement(activity, ticket)],
        };
    }

    /// <summary>True if one of the registrations has answered.</summary>
    private async Task<bool> HasAnyAnswered(
        ActivityId activity,
        ImmutableArray<RegistrationId> registrations,
        CancellationToken cancellation
    )
    {
        if (registrations.IsDefaultOrEmpty)
        {
            return false;
        }

        var query = Statements.WithInList(
            "SELECT ticket FROM evaluation_turn WHERE activity = @p0 AND ticket IN",
            registrations.Select(it => TicketFor(activity, it)),
            activity.Value
        );
        var used = await readModel.Query(query, row => row.Text("ticket"), cancellation);
        return !used.IsEmpty;
    }

    /// <summary>Marks a ticket as used. Fails if it already was.</summary>
    public static Statement MarkUsedStatement(ActivityId activity, string ticket) =>
        Statement.Of(
            $"INSERT INTO evaluation_turn (activity, ticket) VALUES ({activity.Value}, {ticket}) ON CONFLICT (activity, ticket) DO NOTHING",
            "evaluation.answered"
        );

    /// <summary>Erases all tickets of an evaluation.</summary>
    public static Statement EraseAllStatement(ActivityId activity) =>
        Statement.Of($"DELETE FROM evaluation_turn WHERE activity = {activity.Value}") with
        {
            IsErasure = true,
        };

    private string CodeSignatureOf(ActivityId activity, string nonce) =>
        KeyedDigest($"evaluation proof\n{activity}\n{nonce}")[..Half];

    private static string FormatInGroups(string code) => string.Join('-', code.Chunk(4).Select(it => new string(it)));

    private string KeyedDigest(string text) =>
        string.Concat(
            HMACSHA256.HashData(key.RegistrationsSecret, Encoding.UTF8.GetBytes(text)).Select(it => Letters[it & 31])
        );
}
