using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Updates;

/// <summary>
/// One update in each state, and those who might do something with it: kbt owns it, varres is invited, bikuben is not.
/// </summary>
internal static class Example
{
    public static readonly OrganisationId Kbt = new("kbt");
    public static readonly OrganisationId Varres = new("varres");
    public static readonly OrganisationId Bikuben = new("bikuben");
    public static readonly DateTimeOffset Noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    public static readonly UpdateContent Content = new(
        [new("nb", "Åpen dag", "Velkommen!")],
        ["hope"],
        ["åpent"],
        [new("knutepunkt")]
    );
    public static readonly UpdateDraft Written = new(Kbt, Content, []);
    public static readonly UpdateContext NothingMissing = UpdateContext.None;
    public static readonly UpdateChange NoChange = new(
        Texts: null,
        Topics: null,
        Tags: null,
        Networks: null,
        Invite: null
    );

    public static readonly Update Draft = Update.None.After(
        Update.None.CreateDraft(Editor(Kbt), Written, HashesOf(Content), NothingMissing, Noon)
    );
    public static readonly Update Inviting = Update.None.After(
        Update.None.CreateDraft(
            Editor(Kbt),
            Written with
            {
                Invite = [Varres],
            },
            HashesOf(Content),
            NothingMissing,
            Noon
        )
    );
    public static readonly Update Published = Inviting.After(Inviting.Publish(Editor(Kbt), NothingMissing, Noon));
    public static readonly Update Accepted = Published.After(
        Published.AnswerInvitation(Editor(Varres), Varres, ConsentAnswer.Accept)
    );
    public static readonly Update Withdrawn = Published.After(Published.Withdraw(Editor(Kbt), "Feil", Noon));

    /// <summary>Withdrawn before it ever came out.</summary>
    public static readonly Update Dropped = Inviting.After(Inviting.Withdraw(Editor(Kbt), "Feil", Noon));

    public static Caller Reader(OrganisationId organisation) => TestCaller.Reader(organisation);

    public static Caller Editor(OrganisationId organisation) => TestCaller.Editor(organisation);

    public static Caller Leader(OrganisationId organisation) => TestCaller.Leader(organisation);

    public static ContentHashes HashesOf(UpdateContent content) => UpdateTexts.ToHashesAndTexts(content).Said;

    public static Update After(this Update update, Decision<UpdateEvent> decision) =>
        decision.Refusal is { } refusal
            ? throw new InvalidOperationException(refusal.Code)
            : decision.Events.Aggregate(update, (it, change) => it.With(change));

    public static Decision<UpdateEvent> Revise(
        this Update update,
        Caller by,
        UpdateChange change,
        DateTimeOffset? now = null
    )
    {
        UpdateContent content = new(
            change.Texts ?? Content.Texts,
            change.Topics ?? Content.Topics,
            change.Tags ?? Content.Tags,
            change.Networks ?? Content.Networks
        );
        return update.Revise(
            by,
            change,
            UpdateTexts.ApplyChange(update.Hashes, change),
            content,
            NothingMissing,
            now ?? Noon
        );
    }

    public static Decision<UpdateEvent> AnswerInvitation(
        this Update update,
        UpdateViewer who,
        OrganisationId centre,
        ConsentAnswer answer,
        int? read = null,
        string? comment = null
    ) =>
        update.AnswerInvitation(
            who,
            new InvitationAnswer(centre, answer),
            new ConsentContext(
                read,
                comment is null ? null : new(Hash: comment, "", "", comment),
                AnsweringCentreIfClosedDown: []
            ),
            Noon
        );

    public static Decision<UpdateEvent> RedactRevision(
        this Update update,
        Caller by,
        RedactionRequest redaction,
        ImmutableArray<TextHash> texts,
        DateTimeOffset now
    ) => update.RedactRevision(by, redaction, new RedactionContext(texts, update.WriteCount), now);

    /// <summary>The update in a state, by its name in a table.</summary>
    public static Update In(string state) =>
        state switch
        {
            "unknown" => Update.None,
            "draft" => Draft,
            "inviting" => Inviting,
            "published" => Published,
            "withdrawn" => Withdrawn,
            "dropped" => Dropped,
            _ => throw new ArgumentOutOfRangeException(nameof(state)),
        };

    /// <summary>Somebody, by a name in a table.</summary>
    public static Caller As(string caller) =>
        caller switch
        {
            "owner's editor" => Editor(Kbt),
            "owner's leader" => Leader(Kbt),
            "owner's reader" => Reader(Kbt),
            "invited editor" => Editor(Varres),
            "invited reader" => Reader(Varres),
            "other editor" => Editor(Bikuben),
            "other reader" => Reader(Bikuben),
            "public" => Caller.Public,
            "operator" => Caller.System,
            _ => throw new ArgumentOutOfRangeException(nameof(caller)),
        };

    /// <summary>
    /// What came of a decision, as it stands in a table: the refusal's code, <c>so</c> for nothing to do, or
    /// <c>yes</c>.
    /// </summary>
    public static string OutcomeCode(Decision<UpdateEvent> decision) =>
        decision.Refusal?.Code ?? (decision.Events.IsEmpty ? "so" : "yes");

    public static string OutcomeCode(Refusal? refusal) => refusal?.Code ?? "yes";
}
