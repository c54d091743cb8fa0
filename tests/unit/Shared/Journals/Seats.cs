using System.Text.Json.Serialization;
using Microsoft.Extensions.Logging.Abstractions;

namespace NetworkBackend.Tests.Journals;

[JsonDerivedType(typeof(SeatTaken), "seats.taken")]
internal abstract record SeatEvent;

internal sealed record SeatTaken(string Who) : SeatEvent;

/// <summary>The smallest concept with a rule: a row of two seats, each taken by somebody once.</summary>
internal sealed record Seats(ImmutableArray<string> Taken)
{
    public static readonly Refusal Full = new(RefusalKind.Conflict, "seats.full", "Both seats are taken.");

    public Decision<SeatEvent> Take(string who)
    {
        if (Taken.Contains(who))
        {
            return Decision.AlreadySo;
        }

        return Taken.Length >= 2 ? Full : new SeatTaken(who);
    }
}

internal sealed class SeatsConcept(int form = 1) : IAggregateDefinition<Seats, SeatEvent>
{
    public string GrainTypeName => "seats";

    public char KeyPrefix => 's';

    public Seats InitialState { get; } = new([]);

    public ImmutableArray<string> ReadModelTableNames => [];

    public int SnapshotFormatVersion => form;

    public bool HasOutbox => true;

    public Seats With(Seats state, SeatEvent change) =>
        change is SeatTaken taken ? new(state.Taken.Add(taken.Who)) : state;

    public ImmutableArray<Statement> ReadModelRows(AppliedEvent<Seats, SeatEvent> applied) => [];

    public string AuditSentence(string id, SeatEvent change) => "took a seat";

    public IEnumerable<OrganisationId> AffectedOrganisations(AppliedEvent<Seats, SeatEvent> applied) => [];

    public string? OutboxMessageFor(Seats before, Seats after) => after.Taken[^1];
}

/// <summary>One activation's journal of a row of seats, and how to ask it.</summary>
internal sealed class SeatsGrain(
    HeldStore store,
    KeptSnapshot? snapshots = null,
    int form = 1,
    string stream = SeatsGrain.Stream
)
{
    private static readonly Diagnostics diagnostics = new();

    public const string Stream = "seats/s:1";

    public Journal<Seats, SeatEvent> Journal { get; } =
        new(
            stream,
            store,
            new SeatsConcept(form),
            snapshots ?? new(),
            new(TestClock.Provider, NullLoggerFactory.Instance, diagnostics)
        );

    public Task<Outcome<Versioned<Seats>>> Take(
        string who,
        string? command = null,
        long? expected = null,
        string fingerprint = ""
    ) =>
        HeldStore.Turn(() =>
            Journal.Record(
                new(Caller.System, command ?? $"take-{who}", fingerprint, expected),
                it => it.Take(who),
                CommandOptions.None,
                CancellationToken.None
            )
        );
}
