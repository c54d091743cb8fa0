using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Simulation;

/// <summary>Something that a caller asks of an update: whose, and the real decision.</summary>
internal sealed record Op(string Name, Caller By, Func<Update, DateTimeOffset, Decision<UpdateEvent>> Decide)
{
    private static readonly UpdateContent content = new([new("nb", "Nytt", "")], [], [], []);
    private static readonly UpdateContext nothingMissing = new([], []);

    public static Op Draft(
        Caller by,
        OrganisationId owner,
        ImmutableArray<OrganisationId> invite,
        ContentHashes hashes
    ) =>
        new($"draft inviting {string.Join(',', invite)}", by, (it, now) =>
            it.CreateDraft(by, new(owner, content, invite), hashes, nothingMissing, now)
        );

    public static Op Revise(Caller by, ContentHashes hashes, ImmutableArray<OrganisationId>? invite) =>
        new(
            $"revise {string.Join(',', hashes.Topics)} {string.Join(',', hashes.Tags)} inviting {string.Join(',', invite ?? [])}",
            by,
            (update, now) =>
                update.Revise(
                    by,
                    new(null, hashes.Topics, hashes.Tags, null, invite),
                    update.Hashes with
                    {
                        Topics = hashes.Topics,
                        Tags = hashes.Tags,
                    },
                    content,
                    nothingMissing,
                    now
                )
        );

    public static Op Rewrite(Caller by, string hash) =>
        new($"rewrite to {hash}", by, (update, now) =>
            update.Revise(
                by,
                new(content.Texts, null, null, null, null),
                update.Hashes with
                {
                    Texts = [new("nb", hash)],
                },
                content,
                nothingMissing,
                now
            )
        );

    public static Op TakeBack(Caller by, OrganisationId centre) =>
        new($"take back from {centre}", by, (it, now) => it.RevokeInvitation(by, centre, now));

    public static Op AskAgain(Caller by, OrganisationId centre) =>
        new($"ask {centre} again", by, (it, _) => it.ReinviteCoPublisher(by, centre, closed: []));

    public static Op Remove(Caller by, OrganisationId centre) =>
        new($"remove {centre}", by, (it, now) => it.RemoveCoPublisher(by, centre, now));

    public static Op Publish(Caller by) => new("publish", by, (it, now) => it.Publish(by, nothingMissing, now));

    public static Op Withdraw(Caller by) => new("withdraw", by, (it, now) => it.Withdraw(by, "feil", now));

    public static Op Answer(Caller by, OrganisationId centre, ConsentAnswer answer) =>
        new($"{answer} for {centre}", by, (it, now) =>
            it.AnswerInvitation(
                by,
                new(centre, answer),
                new(ReadWritingNumber: null, Comment: null, AnsweringCentreIfClosedDown: []),
                now
            )
        );
}

/// <summary>What a caller is answered.</summary>
internal sealed record Answer(Refusal? Refusal, Versioned<Update>? Of, long Position, bool Replayed)
{
    public override string ToString() =>
        Refusal is { } no
            ? $"no: {no.Code} {no.CurrentVersion}"
            : $"v{Of!.Version} @{Position}{(Replayed ? " again" : "")}";
}
