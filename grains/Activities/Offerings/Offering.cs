using System.Text.Json.Serialization;
using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Networks;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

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

    public PartnerConsents Mentions { get; init; } = PartnerConsents.None;

    /// <summary>What each program, list or calendar last said about it.</summary>
    public ImmutableArray<SentProgramme> Sent { get; init; } = [];

    /// <summary>The sender that has ended it, and may bring it back; null for none.</summary>
    public ProgrammeSender? EndedBy { get; init; }

    /// <summary>The state from which it ended; null if it has not, or if its texts were erased since.</summary>
    public OfferingState? StateBeforeEnd { get; init; }

    /// <summary>
    /// The state from which it became a draft, because its calendar entry turned private. It stays if that draft ends.
    /// </summary>
    public OfferingState? StateBeforePrivate { get; init; }

    /// <summary>True while the calendar that it follows does not confirm it.</summary>
    public bool IsUnconfirmed { get; init; }

    /// <summary>True if everybody could see it when it ended, and its texts have not been erased since.</summary>
    [JsonIgnore]
    public bool IsEndPublic =>
        StateBeforeEnd is OfferingState.Published or OfferingState.Paused && HasBeenPublic && MembersOf.IsEmpty;

    [JsonIgnore]
    public bool IsOff => State is OfferingState.Paused or OfferingState.Ended;

    /// <summary>The other centre on whose premises it is, while it is shown.</summary>
    [JsonIgnore]
    public IEnumerable<NamedOrganisation> MentionedOrganisations =>
        IsPublishedOrPaused && Facts!.Place.Location?.Centre is { } host && host != Owner
            ? [new(host, IsHost: true)]
            : [];

    /// <summary>The centre on whose premises it is, if that has declined.</summary>
    [JsonIgnore]
    public OrganisationId? DeclinedHost =>
        Facts?.Place.Location?.Centre is { } host && Mentions.Declined.Contains(host) ? host : null;

    /// <summary>True if everybody may see it.</summary>
    public bool IsPublic => IsPublishedOrPaused && MembersOf.IsEmpty;

    /// <summary>The networks whose members alone see it.</summary>
    public ImmutableArray<NetworkId> MembersOf => Facts?.MembersOf ?? [];

    /// <summary>The networks whose members can read it, or null for everybody; empty for a draft.</summary>
    public IEnumerable<NetworkId?> Readers
    {
        get
        {
            if (!IsPublishedOrPaused)
            {
                return [];
            }

            return MembersOf.IsEmpty ? [null] : MembersOf.Select(it => (NetworkId?)it);
        }
    }

    private bool IsPublishedOrPaused => State is OfferingState.Published or OfferingState.Paused;

    /// <param name="isMember">True if the caller's organisation is in one of its networks.</param>
    public bool IsVisibleTo(Caller by, bool isMember = false) =>
        Facts is not null && (IsPublic || by.MayReadFor(Owner) || (IsPublishedOrPaused && isMember));

    /// <summary>
    /// The first rules of creating and publishing. They also refuse a repeated command, so they precede the decision.
    /// </summary>
    public static Refusal? CheckOwnerIsActiveCentre(OfferingOwnerContext owner) =>
        owner switch
        {
            { IsCentre: false } => CentreRefusals.NotFound,
            { IsClosed: true } => CentreRefusals.Closed,
            _ => null,
        };

    /// <summary>True if the caller may learn how its times have changed, and it has changed since that day.</summary>
    public bool HasChangesToShow(Caller by, DateOnly since) =>
        Facts is not null && by.MayReadFor(Owner) && Oslo.DayOf(Changed) >= since;

    /// <summary>True if a sender has ended it or cancelled this day, also while staff had the day cancelled.</summary>
    public bool IsCancelledBySender(DateOnly day) =>
        EndedBy is not null || Sent.Any(it => new WeeklyTimes(Times: [], it.Dates).IsClosedOn(day));

    /// <summary>The first step of <see cref="Edit"/>: the facts to validate.</summary>
    /// <param name="stored">The current facts with their texts; null if the caller may not see them.</param>
    public Outcome<SentFacts> ToSentFacts(OfferingFacts facts, OfferingFacts? stored, OfferingEditOptions options)
    {
        var keepsDates = options.HasFlag(OfferingEditOptions.KeepsDates);
        if (Facts is null || (keepsDates && stored is null))
        {
            return OfferingRefusals.NotFound;
        }

        var times = keepsDates ? facts.Times with { Exceptions = stored!.Times.Exceptions } : facts.Times;
        return new SentFacts(Owner, facts with { Times = times }, stored);
    }

    /// <summary>
    /// Checks the networks and the place, fills in what was omitted, and moves cancellations to new weekdays. It follows
    /// <see cref="OfferingRules"/>. Both also refuse a repeated command, so they precede the decision.
    /// </summary>
    public static Outcome<PreparedOffering> ValidateAndCompleteFacts(
        OfferingFacts facts,
        OfferingContext context,
        DateOnly today
    )
    {
        if (!context.MayNameNetworks)
        {
            return OfferingRefusals.NotAMember;
        }

        var storedFacts = context.StoredFacts;
        var sentPlace = facts.Place with { Location = facts.Place.Location ?? storedFacts?.Place.Location };
        var place = OfferingPlaces.ResolvePlaceToStore(sentPlace, storedFacts?.Place, context.VenueCentre);
        if (!place.Succeeded)
        {
            return place.Refusal;
        }

        var shownIn = facts.ShownIn ?? storedFacts?.ShownIn ?? [];
        var storedTimes = storedFacts?.Times ?? WeeklyTimes.None;
        var times = facts.Times.WithCancellationsMoved(storedTimes, today, context.KeepsCancellationOn);
        var placed = facts with { ShownIn = shownIn.IsEmpty ? null : shownIn, Place = place.Value, Times = times };
        var noted = placed with { Notes = facts.Notes.IsEmpty ? storedFacts?.Notes ?? [] : facts.Notes };
        var complete = OfferingFactsFields.All.KeepOmitted(noted, storedFacts).WithoutExpiredDates(today);
        return new PreparedOffering(complete, OfferingTexts.ReplaceWithHashes(complete), storedFacts);
    }

    /// <summary>
    /// Creates the offering, after <see cref="CheckOwnerIsActiveCentre"/> and <see cref="ValidateAndCompleteFacts"/>.
    /// It counts as checked today.
    /// </summary>
    public Decision<OfferingEvent> Create(
        Caller by,
        OrganisationId owner,
        PreparedOffering prepared,
        bool publish,
        DateTimeOffset now
    )
    {
        if (!by.MayEditFor(owner))
        {
            return OfferingRefusals.NotAnEditor;
        }

        if (Facts is not null)
        {
            return OfferingRefusals.Exists;
        }

        if (prepared.CheckTextLimits() is { } tooLong)
        {
            return tooLong;
        }

        var facts = prepared.HashedFacts with { Checked = prepared.HashedFacts.Checked ?? Oslo.DayOf(now) };
        var written = ReplacingTexts(new OfferingWritten(owner, facts, now), prepared.Texts);
        return publish ? written.Then(_ => new OfferingMoved(OfferingState.Published, now)) : written;
    }

    /// <summary>Replaces the facts, given with hashes. A change does not count as a check.</summary>
    public Decision<OfferingEvent> ReplaceFacts(Caller by, OfferingFacts facts, DateTimeOffset now)
    {
        var refusal = CheckEditable(by) ?? CheckNotRemovedFromNetworks(facts);
        if (refusal is not null)
        {
            return refusal;
        }

        return WriteIfChanged(facts with { Checked = facts.Checked ?? Facts?.Checked }, now);
    }

    /// <summary>Takes the new town and address of the centre on whose premises it is.</summary>
    /// <param name="moved">The facts with their texts and the new place.</param>
    public Decision<OfferingEvent> FollowVenue(Caller by, OfferingFacts moved, DateTimeOffset now)
    {
        var decision = ReplaceFacts(by, OfferingTexts.ReplaceWithHashes(moved), now);
        return ReplacingTexts(decision, OfferingTexts.ToStoredTexts(moved));
    }

    /// <summary>Changes one date, after <see cref="ValidateAndCompleteFacts"/>.</summary>
    public Decision<OfferingEvent> ChangeSingleDate(Caller by, PreparedOffering prepared, DateTimeOffset now)
    {
        var decision = ReplaceFacts(by, prepared.HashedFacts, now).WithFallbackRefusal(prepared.CheckTextLimits());
        return ReplacingTexts(decision, prepared.Texts);
    }

    /// <summary>
    /// Changes any facts, after <see cref="ValidateAndCompleteFacts"/>. Dates with times of their own follow a changed
    /// series.
    /// </summary>
    public Decision<OfferingEvent> ChangeSeries(Caller by, PreparedOffering prepared, DateTimeOffset now)
    {
        var stored = Facts?.Times ?? WeeklyTimes.None;
        var times = prepared
            .HashedFacts.Times.WithCancelledTimesOf(stored)
            .WithOrphanedDatesDisabled(stored, Oslo.DayOf(now));
        var decision = ReplaceFacts(by, prepared.HashedFacts with { Times = times }, now)
            .WithFallbackRefusal(prepared.CheckTextLimits());
        return ReplacingTexts(decision, prepared.Texts);
    }

    /// <summary>Changes any facts, after <see cref="ToSentFacts"/> and <see cref="ValidateAndCompleteFacts"/>.</summary>
    public Decision<OfferingEvent> Edit(
        Caller by,
        PreparedOffering prepared,
        OfferingEditOptions options,
        DateTimeOffset now
    ) =>
        options.HasFlag(OfferingEditOptions.CorrectsTextsAfterEnd)
            ? ChangeSeriesOrCorrectTexts(by, prepared, now)
            : ChangeSeries(by, prepared, now);

    /// <summary>
    /// Changes and publishes, after <see cref="CheckOwnerIsActiveCentre"/> and <see cref="ValidateAndCompleteFacts"/>.
    /// </summary>
    public Decision<OfferingEvent> ChangeAndPublish(Caller by, PreparedOffering prepared, DateTimeOffset now) =>
        ChangeSeries(by, prepared, now).Then(events => With(events).ChangeState(by, OfferingState.Published, now));

    /// <summary>
    /// Like <see cref="ChangeSeries"/>, but an offering that has ended accepts other texts too, if all else stays.
    /// </summary>
    public Decision<OfferingEvent> ChangeSeriesOrCorrectTexts(Caller by, PreparedOffering prepared, DateTimeOffset now)
    {
        var complete = prepared.HashedFacts with { Checked = prepared.HashedFacts.Checked ?? Facts?.Checked };
        var editsEndedOffering = State == OfferingState.Ended && CheckIsEditor(by) is null;
        if (!editsEndedOffering || WithoutTexts(complete) != WithoutTexts(Facts!))
        {
            return ChangeSeries(by, prepared, now);
        }

        if (prepared.CheckTextLimits() is { } tooLong)
        {
            return tooLong;
        }

        return ReplacingTexts(WriteIfChanged(complete, now), prepared.Texts);

        OfferingFacts WithoutTexts(OfferingFacts all) =>
            OfferingFactsFields.All.Map(
                all with
                {
                    Texts = [],
                    Notes = [],
                    Times = all.Times.WithoutExpiredExceptions(Oslo.DayOf(now)),
                },
                _ => null
            );
    }

    /// <summary>
    /// Moves it to another state. What has ended stays so, because its page has announced that to everybody. Only a
    /// sender can bring it back, see <see cref="OfferingReconciler"/>.
    /// </summary>
    /// <remarks><see cref="CheckOwnerIsActiveCentre"/> comes before publishing.</remarks>
    public Decision<OfferingEvent> ChangeState(Caller by, OfferingState to, DateTimeOffset now)
    {
        if (State == to && Facts is not null && by.MayEditFor(Owner))
        {
            return Decision.AlreadySo;
        }

        if (CheckEditable(by) is { } refusal)
        {
            return refusal;
        }

        return (State, to) switch
        {
            (_, OfferingState.Draft) or (OfferingState.Draft, OfferingState.Paused) => OfferingRefusals.NotFromHere,
            _ => new OfferingMoved(to, now),
        };
    }

    /// <summary>A calendar brings back only what it has made a draft itself.</summary>
    public Decision<OfferingEvent> SetPrivate(Caller by, bool isPrivate, DateTimeOffset now)
    {
        if (CheckIsEditor(by) is { } refusal)
        {
            return refusal;
        }

        var target = State switch
        {
            OfferingState.Published or OfferingState.Paused when isPrivate => OfferingState.Draft,
            OfferingState.Draft when !isPrivate => StateBeforePrivate,
            _ => null,
        };
        return target is { } state
            ? new OfferingMoved(state, now) { Sender = ProgrammeSender.Calendar }
            : Decision.AlreadySo;
    }

    public Decision<OfferingEvent> MarkAsStillCurrent(Caller by, DateOnly today)
    {
        if (CheckEditable(by) is { } refusal)
        {
            return refusal;
        }

        return Facts!.Checked == today ? Decision.AlreadySo : new OfferingChecked(today);
    }

    /// <summary>Notes how many people came, also after it has ended. Null removes the count.</summary>
    public Decision<OfferingEvent> Count(Caller by, DateOnly day, int? people, DateOnly today) =>
        CheckIsEditor(by) switch
        {
            { } refusal => refusal,
            _ when day > today && people is not null => OfferingRefusals.CountedEarly,
            _ when Counts.FirstOrDefault(it => it.Day == day)?.People == people => Decision.AlreadySo,
            _ => new OfferingCounted(day, people),
        };

    public Decision<OfferingEvent> Count(Caller by, ImmutableArray<OfferingCountChange> counts, DateOnly today) =>
        counts.Aggregate(new Decision<OfferingEvent>([], CheckIsEditor(by)), (decided, count) =>
            decided.Then(events => With(events).Count(by, count.Day, count.People, today))
        );

    /// <summary>Replaces the texts of an offering that has ended. Any change erases those of others.</summary>
    /// <param name="stored">The current facts with their texts.</param>
    public Decision<OfferingEvent> RedactTextsAfterEnd(
        Caller by,
        OfferingId id,
        OfferingFacts stored,
        string reason,
        DateTimeOffset now
    )
    {
        var stateRefusal = State == OfferingState.Ended ? null : OfferingRefusals.NotEnded;
        var refusal = CheckIsEditor(by) ?? stateRefusal ?? CommandTextFields.RedactionReason.Check(reason);
        if (refusal is not null)
        {
            return refusal;
        }

        var erased = OfferingFactsFields.All.Erase(stored) with { Texts = [new("nb", ErasedTexts.Untitled, reason)] };
        return EraseTexts(erased, now).Writing(ExternalItems.EraseStatement(id.Value));
    }

    /// <summary>Fills the gaps after a restore has deleted texts.</summary>
    /// <param name="left">The facts with the texts that are left.</param>
    public Decision<OfferingEvent> ReplaceMissingTexts(OfferingFacts left, DateTimeOffset now) =>
        EraseTexts(OfferingTexts.MarkUncheckedIfTextsLost(Facts!, left), now);

    /// <summary>A host also answers for an offering that only members see.</summary>
    public Decision<OfferingEvent> AnswerAsHost(Caller by, OrganisationId centre, bool agrees, DateTimeOffset now)
    {
        if (!by.MayEditFor(centre) || !Mentions.IsNamedOrFormerHost(centre, MentionedOrganisations))
        {
            return IsVisibleTo(by) ? OfferingRefusals.NotTheHost : OfferingRefusals.NotFound;
        }

        return Mentions.HasGivenSameAnswer(centre, agrees)
            ? Decision.AlreadySo
            : new OfferingHostAnswered(centre, agrees, now);
    }

    /// <summary>Notifies a centre whose premises a decision makes public, or uses at other times.</summary>
    public Decision<OfferingEvent> WithHostNotice(Decision<OfferingEvent> decision)
    {
        var events = decision.Events;
        if (!events.Any(it => it is OfferingWritten or OfferingMoved))
        {
            return decision;
        }

        var after = With(events);
        var named = Mentions
            .OrganisationsToNotify(MentionedOrganisations, after.MentionedOrganisations)
            .Select(it => new OfferingHostNamed(it));
        var changed =
            from host in MentionedOrganisations
            let hasLeft = !after.MentionedOrganisations.Contains(host)
            let isGivenUp = hasLeft && State == OfferingState.Paused
            let change = Mentions.HostChangeToNotify(
                host.Id,
                HostedDaysFrom(after.Changed),
                after.HostedDaysFrom(after.Changed),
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

    /// <summary>Forgets days that differed long ago, with their reasons.</summary>
    public Decision<OfferingEvent> RemoveOldExceptions(DateOnly today)
    {
        if (Facts is null)
        {
            return Decision.AlreadySo;
        }

        var left = Facts.WithoutExpiredDates(today);
        Decision<OfferingEvent> decision = left == Facts ? Decision.AlreadySo : new OfferingTidied(today);
        return DeletingOtherTexts(decision, OfferingTexts.HashesIn(left));
    }

    public Offering With(OfferingEvent change) =>
        change switch
        {
            OfferingWritten written => WithDroppedDatesAndPublicHistory(
                this with
                {
                    Owner = written.Owner,
                    Facts = written.Facts,
                    Changed = written.At,
                    EndedBy = written.IsErasure == true ? null : EndedBy,
                    StateBeforeEnd = written.IsErasure == true ? null : StateBeforeEnd,
                }
            ),
            OfferingMoved moved => WithDroppedDatesAndPublicHistory(
                this with
                {
                    State = moved.To,
                    Changed = moved.At,
                    EndedBy = moved.To == OfferingState.Ended ? moved.Sender : null,
                    StateBeforeEnd = moved.To == OfferingState.Ended ? State : null,
                    StateBeforePrivate = StateBeforePrivateAfter(moved),
                }
            ),
            OfferingSent sent => this with { Sent = sent.Sent.ReplaceIn(Sent) },
            OfferingDoubted doubted => this with { IsUnconfirmed = doubted.IsUnconfirmed, Changed = doubted.At },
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
            OfferingHostNamed named => this with { Mentions = Mentions.WithNotified([named.Centre], named.Change) },
            OfferingHostAnswered answered => this with
            {
                Mentions = Mentions.WithAnswer(answered.Centre, answered.Agrees),
                Changed = Mentions.IsVisiblyChangedBy(answered.Centre, answered.Agrees) ? answered.At : Changed,
            },
            OfferingTidied tidied => this with { Facts = Facts!.WithoutExpiredDates(tidied.On) },
            OfferingNetworkRemoved removed => ApplyEvent(removed),
            OfferingRemovalSeen seen => this with { RemovedFrom = RemovedFrom.WithReasonErasedFor(seen.Network) },
            _ => this,
        };

    public Offering With(ImmutableArray<OfferingEvent> events) =>
        events.Aggregate(this, (state, change) => state.With(change));

    /// <summary>Only <see cref="SetPrivate"/> makes a draft of what is published or paused.</summary>
    private OfferingState? StateBeforePrivateAfter(OfferingMoved moved) =>
        moved.To switch
        {
            OfferingState.Draft when IsPublishedOrPaused => State,
            OfferingState.Draft or OfferingState.Ended => StateBeforePrivate,
            _ => null,
        };

    private Decision<OfferingEvent> WriteIfChanged(OfferingFacts hashed, DateTimeOffset now) =>
        hashed == Facts ? Decision.AlreadySo : new OfferingWritten(Owner, hashed, now);

    /// <param name="left">The facts with the texts that stay.</param>
    private Decision<OfferingEvent> EraseTexts(OfferingFacts left, DateTimeOffset now)
    {
        var hashed = OfferingTexts.ReplaceWithHashes(left);
        Decision<OfferingEvent> decision =
            hashed == Facts ? Decision.AlreadySo : new OfferingWritten(Owner, hashed, now, IsErasure: true);
        return ReplacingTexts(decision, OfferingTexts.ToStoredTexts(left));
    }

    /// <summary>An offering keeps no earlier texts, because they may name somebody.</summary>
    private Decision<OfferingEvent> ReplacingTexts(
        Decision<OfferingEvent> decision,
        ImmutableArray<StoredText> texts
    ) => DeletingOtherTexts(decision.Storing(texts), texts.Select(it => it.Hash));

    /// <summary>The reasons of coordinators stay too, until the owner has read them.</summary>
    private Decision<OfferingEvent> DeletingOtherTexts(
        Decision<OfferingEvent> decision,
        IEnumerable<string> keptHashes
    ) => decision.DeletingAllExcept([.. keptHashes, .. RemovedFrom.ReasonHashes()]);

    private ImmutableArray<HostedDay> HostedDaysFrom(DateTimeOffset now) =>
        State == OfferingState.Published ? HostedDays.OfOffering(Facts!.Times, now) : [];

    private Offering WithDroppedDatesAndPublicHistory(Offering after) =>
        after with
        {
            Dropped = DroppedDates.RecalculateAfterChange(this, after, after.Changed),
            HasBeenPublic = HasBeenPublic || after.IsPublic,
        };

    private Refusal? CheckEditable(Caller by) =>
        CheckIsEditor(by) ?? (State == OfferingState.Ended ? OfferingRefusals.Ended : null);

    private Refusal? CheckIsEditor(Caller by)
    {
        if (!IsVisibleTo(by))
        {
            return OfferingRefusals.NotFound;
        }

        return by.MayEditFor(Owner) ? null : OfferingRefusals.NotAnEditor;
    }
}
