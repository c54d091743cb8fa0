using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>The events of an offering. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(OfferingWritten), "offering.written")]
[JsonDerivedType(typeof(OfferingMoved), "offering.moved")]
[JsonDerivedType(typeof(OfferingChecked), "offering.checked")]
[JsonDerivedType(typeof(OfferingCounted), "offering.counted")]
[JsonDerivedType(typeof(OfferingTidied), "offering.tidied")]
[JsonDerivedType(typeof(OfferingNetworkRemoved), "offering.network_removed")]
[JsonDerivedType(typeof(OfferingRemovalSeen), "offering.removal_seen")]
[JsonDerivedType(typeof(OfferingHostNamed), "offering.host_named")]
[JsonDerivedType(typeof(OfferingHostAnswered), "offering.host_answered")]
internal abstract record OfferingEvent;

/// <summary>The published offering begins to name another centre's house, and that centre is told.</summary>
internal sealed record OfferingHostNamed(OrganisationId Centre) : OfferingEvent
{
    /// <summary>What has changed for the host, if it was named before.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public HostChange? Change { get; init; }
}

internal sealed record OfferingHostAnswered(OrganisationId Centre, bool Agrees, DateTimeOffset At) : OfferingEvent;

/// <param name="Owner">The centre that it belongs to.</param>
/// <param name="Facts">All that is said about it, with the hashes of texts that people wrote instead of these texts; see <see cref="OfferingTexts"/>.</param>
/// <param name="At">The current time.</param>
/// <param name="IsErasure">True if placeholders replace texts that were erased.</param>
internal sealed record OfferingWritten(
    OrganisationId Owner,
    OfferingFacts Facts,
    DateTimeOffset At,
    bool? IsErasure = null
) : OfferingEvent;

internal sealed record OfferingMoved(OfferingState To, DateTimeOffset At) : OfferingEvent;

/// <param name="On">The day on which somebody confirmed that all of it is right.</param>
internal sealed record OfferingChecked(DateOnly On) : OfferingEvent;

/// <param name="People">How many came; null if the number was removed.</param>
internal sealed record OfferingCounted(DateOnly Day, int? People) : OfferingEvent;

/// <param name="On">The day on which days that differed long ago were forgotten.</param>
internal sealed record OfferingTidied(DateOnly On) : OfferingEvent;

/// <summary>The state of an offering.</summary>
internal sealed partial record Offering
{
    public static Offering None { get; } = new();

    public OrganisationId Owner { get; init; }

    public OfferingState State { get; init; }

    /// <summary>What is said about it, with hashes instead of texts; null if it does not exist.</summary>
    public OfferingFacts? Facts { get; init; }

    public DateTimeOffset Changed { get; init; }

    /// <summary>How many people came, by day.</summary>
    public ImmutableArray<OfferingCount> Counts { get; init; } = [];

    /// <summary>Dates that feeds have shown, and that it no longer has.</summary>
    public ImmutableArray<DroppedDate> Dropped { get; init; } = [];

    /// <summary>True once everybody could see it, and so subscribe to its calendar.</summary>
    public bool HasBeenPublic { get; init; }

    public Mentions Mentions { get; init; } = Mentions.None;

    /// <summary>The other centre in whose house it is, while it is shown.</summary>
    [JsonIgnore]
    public IEnumerable<NamedOrganisation> Mentioned =>
        IsShown && Facts!.Place.Location?.Centre is { } host && host != Owner ? [new(host, IsHost: true)] : [];

    /// <summary>The centre in whose house it is, if that has said no.</summary>
    [JsonIgnore]
    public OrganisationId? DeclinedHouse =>
        Facts?.Place.Location?.Centre is { } host && Mentions.Declined.Contains(host) ? host : null;

    /// <summary>True if everybody may see it.</summary>
    public bool IsPublic => IsShown && MembersOf.IsEmpty;

    /// <summary>The networks whose members alone see it.</summary>
    public ImmutableArray<NetworkId> MembersOf => Facts?.MembersOf ?? [];

    /// <summary>The networks whose members can read it, or null for everybody; empty for a draft.</summary>
    public IEnumerable<NetworkId?> Readers =>
        !IsShown ? []
        : MembersOf.IsEmpty ? [null]
        : MembersOf.Select(it => (NetworkId?)it);

    private bool IsShown => State is OfferingState.Published or OfferingState.Paused;

    /// <param name="isMember">True if the caller's organisation is in one of its networks.</param>
    public bool IsSeenBy(Caller by, bool isMember = false) =>
        Facts is not null && (IsPublic || by.MayReadFor(Owner) || (IsShown && isMember));

    /// <param name="owner">The centre that it is for.</param>
    /// <param name="facts">What is said about it, with hashes. <see cref="OfferingRules"/> has checked the texts.</param>
    /// <param name="publish">True to publish it at once.</param>
    /// <param name="now">The current time. Who writes an offering has checked it.</param>
    public Decision<OfferingEvent> Create(
        Caller by,
        OrganisationId owner,
        OfferingFacts facts,
        bool publish,
        DateTimeOffset now
    ) =>
        !by.MayEditFor(owner) ? OfferingRefusals.NotAnEditor
        : Facts is not null ? OfferingRefusals.Exists
        : (ImmutableArray<OfferingEvent>)
            [
                new OfferingWritten(owner, facts with { Checked = facts.Checked ?? Oslo.DayOf(now) }, now),
                .. publish ? [new OfferingMoved(OfferingState.Published, now)] : Array.Empty<OfferingEvent>(),
            ];

    /// <summary>Replaces what is said about it. Changing it is not checking it.</summary>
    public Decision<OfferingEvent> Change(Caller by, OfferingFacts facts, DateTimeOffset now)
    {
        var complete = facts with { Checked = facts.Checked ?? Facts?.Checked };
        return (Error(by) ?? CheckNetworks(facts)) is { } refusal ? refusal
            : complete == Facts ? Decision.AlreadySo
            : new OfferingWritten(Owner, complete, now);
    }

    /// <summary>The same where the series may be another, which dates with times of their own follow.</summary>
    public Decision<OfferingEvent> ChangeSeries(Caller by, OfferingFacts facts, DateTimeOffset now) =>
        Change(by, facts with { Times = facts.Times.After(Facts?.Times ?? WeeklyTimes.None, Oslo.DayOf(now)) }, now);

    /// <summary>The same, but an offering that has ended accepts other texts too, if all else stays.</summary>
    public Decision<OfferingEvent> Correct(Caller by, OfferingFacts facts, DateTimeOffset now)
    {
        var complete = facts with { Checked = facts.Checked ?? Facts?.Checked };
        if (
            State != OfferingState.Ended
            || ForEditors(by) is not null
            || WithoutTexts(complete) != WithoutTexts(Facts!)
        )
        {
            return ChangeSeries(by, facts, now);
        }

        return complete == Facts ? Decision.AlreadySo : new OfferingWritten(Owner, complete, now);

        OfferingFacts WithoutTexts(OfferingFacts all) =>
            OfferingFactsFields.All.Map(all with { Texts = [], Times = all.Times.KeptOn(Oslo.DayOf(now)) }, _ => null);
    }

    /// <summary>Moves it to another state. What has ended stays so, because its page has told everybody.</summary>
    public Decision<OfferingEvent> Move(Caller by, OfferingState to, DateTimeOffset now) =>
        State == to && Facts is not null && by.MayEditFor(Owner) ? Decision.AlreadySo
        : Error(by) is { } refusal ? refusal
        : (State, to) switch
        {
            (_, OfferingState.Draft) or (OfferingState.Draft, OfferingState.Paused) => OfferingRefusals.NotFromHere,
            _ => new OfferingMoved(to, now),
        };

    public Decision<OfferingEvent> Check(Caller by, DateOnly today) =>
        Error(by) is { } refusal ? refusal
        : Facts!.Checked == today ? Decision.AlreadySo
        : new OfferingChecked(today);

    /// <summary>Lets a day be as in other weeks again, and forgets how many came.</summary>
    /// <param name="facts">What is said about it, without the exception.</param>
    public Decision<OfferingEvent> Restore(Caller by, OfferingFacts facts, DateOnly day, DateTimeOffset now) =>
        Change(by, facts, now) is var changed && (changed.Refusal is not null || Counts.All(it => it.Day != day))
            ? changed
            : (ImmutableArray<OfferingEvent>)[.. changed.Events, new OfferingCounted(day, null)];

    /// <summary>Notes how many people came, also after it has ended.</summary>
    public Decision<OfferingEvent> Count(Caller by, DateOnly day, int people, DateOnly today) =>
        ForEditors(by) is { } refusal ? refusal
        : day > today ? OfferingRefusals.CountedEarly
        : Counts.FirstOrDefault(it => it.Day == day)?.People == people ? Decision.AlreadySo
        : new OfferingCounted(day, people);

    public Decision<OfferingEvent> Count(Caller by, ImmutableArray<OfferingCount> counts, DateOnly today) =>
        counts.Aggregate(new Decision<OfferingEvent>([], ForEditors(by)), (decided, count) =>
            decided.Then(events => With(events).Count(by, count.Day, count.People, today))
        );

    /// <summary>Replaces the texts of an offering that has ended. Any change erases those of others.</summary>
    public Decision<OfferingEvent> Redact(Caller by, OfferingFacts erased, DateTimeOffset now) =>
        ForEditors(by) is { } refusal ? refusal
        : State != OfferingState.Ended ? OfferingRefusals.NotEnded
        : Erase(erased, now);

    public Decision<OfferingEvent> Erase(OfferingFacts erased, DateTimeOffset now) =>
        erased == Facts ? Decision.AlreadySo : new OfferingWritten(Owner, erased, now, IsErasure: true);

    /// <summary>A host also answers for an offering that only members see.</summary>
    public Decision<OfferingEvent> AnswerAsHost(Caller by, OrganisationId centre, bool agrees, DateTimeOffset now)
    {
        if (!by.MayEditFor(centre) || !Mentions.MayAnswer(centre, Mentioned))
        {
            return IsSeenBy(by) ? OfferingRefusals.NotTheHost : OfferingRefusals.NotFound;
        }

        return Mentions.HasAnswered(centre, agrees)
            ? Decision.AlreadySo
            : new OfferingHostAnswered(centre, agrees, now);
    }

    /// <summary>Tells a centre whose house a decision makes public, or uses at other times.</summary>
    public Decision<OfferingEvent> WithNotice(Decision<OfferingEvent> decision)
    {
        var events = decision.Events;
        if (!events.Any(it => it is OfferingWritten or OfferingMoved))
        {
            return decision;
        }

        var after = With(events);
        var named = Mentions.ToTell(Mentioned, after.Mentioned).Select(it => new OfferingHostNamed(it));
        var changed =
            from host in Mentioned
            let hasLeft = !after.Mentioned.Contains(host)
            let isGivenUp = hasLeft && State == OfferingState.Paused
            let change = Mentions.ChangeFor(
                host.Id,
                DaysFrom(after.Changed),
                after.DaysFrom(after.Changed),
                hasLeft,
                isGivenUp
            )
            where change is not null
            select new OfferingHostNamed(host.Id) { Change = change };

        // The change itself stays last, so that the change log names the resulting version.
        return decision with
        {
            Events = events.InsertRange(events.Length - 1, named.Concat(changed)),
        };
    }

    /// <summary>Forgets days that differed long ago.</summary>
    public Decision<OfferingEvent> Tidy(DateOnly today) =>
        Facts is null || Facts.Times.KeptOn(today) == Facts.Times ? Decision.AlreadySo : new OfferingTidied(today);

    public Offering With(OfferingEvent change) =>
        change switch
        {
            OfferingWritten written => WithHistory(
                this with
                {
                    Owner = written.Owner,
                    Facts = written.Facts,
                    Changed = written.At,
                }
            ),
            OfferingMoved moved => WithHistory(this with { State = moved.To, Changed = moved.At }),
            OfferingChecked offeringChecked => this with { Facts = Facts! with { Checked = offeringChecked.On } },
            OfferingCounted counted => this with
            {
                Counts =
                [
                    .. Counts
                        .Where(one => one.Day != counted.Day)
                        .Concat(counted.People is { } people ? [new(counted.Day, people)] : [])
                        .OrderBy(one => one.Day),
                ],
            },
            OfferingHostNamed named => this with { Mentions = Mentions.Told([named.Centre], named.Change) },
            OfferingHostAnswered answered => this with
            {
                Mentions = Mentions.Answer(answered.Centre, answered.Agrees),
                Changed = Mentions.IsChangedBy(answered.Centre, answered.Agrees) ? answered.At : Changed,
            },
            OfferingTidied tidied => this with { Facts = Facts! with { Times = Facts.Times.KeptOn(tidied.On) } },
            OfferingNetworkRemoved removed => After(removed),
            OfferingRemovalSeen seen => this with { RemovedFrom = RemovedFrom.WithoutReason(seen.Network) },
            _ => this,
        };

    public Offering With(ImmutableArray<OfferingEvent> events) =>
        events.Aggregate(this, (state, change) => state.With(change));

    private ImmutableArray<HostedDay> DaysFrom(DateTimeOffset now) =>
        State == OfferingState.Published ? HostedDays.OfOffering(Facts!.Times, now) : [];

    private Offering WithHistory(Offering after) =>
        after with
        {
            Dropped = DroppedDates.After(this, after, after.Changed),
            HasBeenPublic = HasBeenPublic || after.IsPublic,
        };

    private Refusal? Error(Caller by) =>
        ForEditors(by) ?? (State == OfferingState.Ended ? OfferingRefusals.Ended : null);

    private Refusal? ForEditors(Caller by) =>
        !IsSeenBy(by) ? OfferingRefusals.NotFound
        : !by.MayEditFor(Owner) ? OfferingRefusals.NotAnEditor
        : null;
}
