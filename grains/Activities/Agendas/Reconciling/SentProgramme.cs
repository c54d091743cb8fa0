using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>What a sender last said about an item. It has digests instead of texts, so it needs no erasure.</summary>
internal sealed record SentProgramme(ProgrammeSender Sender)
{
    public ImmutableArray<FieldDigest> Digests { get; init; } = [];

    public WantedState? State { get; init; }

    /// <summary>An offering's weekly times. They are compared by their coming dates, which a digest cannot do.</summary>
    public WeeklyTimes? Times { get; init; }

    /// <summary>An offering's single dates, with hashes instead of reasons.</summary>
    public ImmutableArray<WeeklyException> Dates { get; init; } = [];

    /// <summary>The stored exceptions that came from this sender, and that it can therefore take back.</summary>
    public ImmutableArray<WeeklyException> OwnDates { get; init; } = [];

    /// <summary>The languages of an offering's translations.</summary>
    public ImmutableArray<string> Languages { get; init; } = [];

    /// <summary>The days of an activity's sessions; null if it has sent no times.</summary>
    public ImmutableArray<DateOnly>? Days { get; init; }

    /// <summary>Its lines about an offering's single dates.</summary>
    public ImmutableArray<DayDigest> Notes { get; init; } = [];

    /// <summary>The days on which it once sent a session, and no longer does; null for none.</summary>
    public ImmutableArray<DateOnly>? WithdrawnDays { get; init; }

    /// <summary>Its sessions by day; null for none. A day that staff have cancelled keeps the earlier ones.</summary>
    public ImmutableArray<DayDigest>? Sessions { get; init; }

    /// <summary>The last time that it ended an offering from a later day; null if it has not.</summary>
    public SentEnding? Ending { get; init; }

    /// <summary>What a sender has said; nothing if it is not among them.</summary>
    public static SentProgramme Of(ProgrammeSender sender, ImmutableArray<SentProgramme> all) =>
        all.FirstOrDefault(it => it.Sender == sender) ?? new(sender);

    /// <summary>What a sender has said after it has ended an item, for a restore that has lost this.</summary>
    public static SentProgramme AfterEnding(ProgrammeSender sender, ImmutableArray<SentProgramme> all) =>
        Of(sender, all) with
        {
            State = WantedState.Ended,
        };

    /// <summary>Puts this in the place of what the same sender said before.</summary>
    public ImmutableArray<SentProgramme> ReplaceIn(ImmutableArray<SentProgramme> all) =>
        all.RemoveAll(it => it.Sender == Sender).Add(this);

    /// <summary>The fields whose values the sender has not sent last time.</summary>
    public IEnumerable<ProgrammeField> FindChanged(IEnumerable<FieldDigest> digests) =>
        digests.Except(Digests).Select(it => it.Field);

    /// <summary>Remembers the digests of some fields.</summary>
    public SentProgramme WithDigests(IEnumerable<FieldDigest> digests, ImmutableArray<ProgrammeField> fields) =>
        this with
        {
            Digests = [.. digests.Where(it => fields.Contains(it.Field)).UnionBy(Digests, it => it.Field)],
        };
}

/// <summary>An ending from a later day, which its sender can still correct.</summary>
/// <param name="Day">The first day without the offering.</param>
/// <param name="Times">The weekly times that it cut short.</param>
/// <param name="From">Their first day; null for none.</param>
/// <param name="Until">Their own last day; null for none.</param>
internal sealed record SentEnding(DateOnly Day, ImmutableArray<WeeklyTime> Times, DateOnly? From, DateOnly? Until);

/// <summary>The digest of a value that a sender has given a field.</summary>
internal sealed record FieldDigest(ProgrammeField Field, string Digest);

/// <summary>The digest of what a sender has said about one day.</summary>
internal sealed record DayDigest(DateOnly Day, string Digest);
