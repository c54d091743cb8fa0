using NetworkBackend.Offerings;
using NetworkBackend.Weekly;

namespace NetworkBackend.Tests.Offerings;

public class DecidingOnAnOffering
{
    private static readonly DateTimeOffset now = new(2026, 12, 21, 12, 0, 0, TimeSpan.Zero);
    private static readonly Caller editor = TestCaller.Editor(new("sagatun"), new("per-aaaaaaaa"));
    private static readonly Caller stranger = editor with { Organisation = new("kbt") };

    private static readonly OfferingFacts group = new(
        OfferingKind.SelfHelpGroup,
        [new("nb", "Gruppe", "")],
        [],
        [],
        [],
        null,
        WeeklyTimes.None with
        {
            Times = [new([DayOfWeek.Monday], new(18, 0), new(20, 0))],
        },
        OfferingAccess.WalkIn,
        new("Hamar", null, null, []),
        null
    );

    private static readonly Offering published = After(
        Offering.None,
        Offering.None.Create(editor, new("sagatun"), Prepared(group), publish: true, now)
    );

    [Fact]
    public void creating_or_checking_sets_the_checked_date_and_editing_does_not()
    {
        Assert.Equal(new DateOnly(2026, 12, 21), published.Facts!.Checked);
        var changed = After(
            published,
            published.ReplaceFacts(editor, group with { Price = "20 kroner" }, now.AddDays(40))
        );
        Assert.Equal(new DateOnly(2026, 12, 21), changed.Facts!.Checked);
        Assert.Equal(
            new DateOnly(2027, 1, 30),
            After(changed, changed.MarkAsStillCurrent(editor, new(2027, 1, 30))).Facts!.Checked
        );
    }

    [Fact]
    public void repeating_an_edit_publication_or_check_changes_nothing()
    {
        Assert.Empty(published.ReplaceFacts(editor, group, now).Events);
        Assert.Empty(published.ChangeState(editor, OfferingState.Published, now).Events);
        Assert.Empty(published.MarkAsStillCurrent(editor, new(2026, 12, 21)).Events);
    }

    [Theory]
    [InlineData(OfferingState.Paused, null)]
    [InlineData(OfferingState.Ended, null)]
    [InlineData(OfferingState.Draft, "offering.not_from_here")]
    public void a_published_offering_can_be_paused_or_ended_but_not_become_a_draft(OfferingState to, string? refusal) =>
        Assert.Equal(refusal, published.ChangeState(editor, to, now).Refusal?.Code);

    [Fact]
    public void an_ended_offering_cannot_be_published_or_edited()
    {
        var ended = After(published, published.ChangeState(editor, OfferingState.Ended, now));
        Assert.Equal(OfferingRefusals.Ended, ended.ChangeState(editor, OfferingState.Published, now).Refusal);
        Assert.Equal(OfferingRefusals.Ended, ended.ReplaceFacts(editor, group with { Price = "1" }, now).Refusal);
    }

    [Fact]
    public void an_ended_offering_accepts_corrections_of_its_texts_but_not_of_its_times()
    {
        var ended = After(published, published.ChangeState(editor, OfferingState.Ended, now));
        var right = group with { Price = "1", Texts = [new("nn", "Gruppa", "")] };
        var corrected = After(ended, ended.ChangeSeriesOrCorrectTexts(editor, Prepared(right), now));

        Assert.Equal((OfferingState.Ended, "1"), (corrected.State, corrected.Facts!.Price));
        Assert.Empty(corrected.ChangeSeriesOrCorrectTexts(editor, Prepared(right), now).Events);
        Assert.Equal(
            OfferingRefusals.Ended,
            ended.ChangeSeriesOrCorrectTexts(editor, Prepared(right with { Times = WeeklyTimes.None }), now).Refusal
        );
        Assert.Equal(
            OfferingRefusals.NotAnEditor,
            ended.ChangeSeriesOrCorrectTexts(editor with { Role = Role.Reader }, Prepared(right), now).Refusal
        );
        Assert.Equal(
            OfferingRefusals.NotFound,
            ended.ChangeSeriesOrCorrectTexts(stranger, Prepared(right), now).Refusal
        );
    }

    [Theory]
    [
        InlineData("50 kroner", "Spør oss om prisen", false),
        InlineData("Storgata 1", "50 kroner", false),
        InlineData("Sykdom", "50 kroner", true)
    ]
    public void a_price_or_address_lost_in_a_restore_leaves_the_offering_unchecked_and_not_free(
        string lost,
        string price,
        bool isChecked
    )
    {
        var facts = published.Facts! with
        {
            Price = "50 kroner",
            Place = group.Place with { Address = "Storgata 1" },
            Times = group.Times.With(new(new(2026, 12, 28), null, [], Reason: "Sykdom")),
        };
        var (hashed, left) = (
            OfferingTexts.ReplaceWithHashes(facts),
            OfferingTexts.ToStoredTexts(facts).Where(it => it.Body != lost).ToDictionary(it => it.Hash)
        );

        var restored = OfferingTexts.MarkUncheckedIfTextsLost(
            hashed,
            OfferingTexts.WithTexts(hashed, left.GetValueOrDefault)
        );

        Assert.Equal((price, isChecked), (restored.Price, restored.Checked is not null));
        Assert.True(restored.Times.Exceptions.Single().IsClosing);
    }

    [Fact]
    public void only_editors_of_its_centre_can_create_or_change_an_offering()
    {
        Assert.Equal(
            OfferingRefusals.NotAnEditor,
            published.ReplaceFacts(stranger, group with { Price = "1" }, now).Refusal
        );
        Assert.Equal(
            OfferingRefusals.NotAnEditor,
            Offering.None.Create(stranger, new("sagatun"), Prepared(group), publish: false, now).Refusal
        );
        var draft = After(
            Offering.None,
            Offering.None.Create(editor, new("sagatun"), Prepared(group), publish: false, now)
        );
        Assert.Equal(OfferingRefusals.NotFound, draft.ChangeState(stranger, OfferingState.Published, now).Refusal);
        Assert.False(draft.IsVisibleTo(Caller.Public));
    }

    [Fact]
    public void editors_see_daily_attendance_counts_and_others_only_sums_of_earlier_years()
    {
        Offering Counted(Offering of, DateOnly day, int people) =>
            After(of, of.Count(editor, day, people, new(2027, 2, 1)));
        var counted = Counted(
            Counted(Counted(published, new(2026, 12, 21), 3), new(2026, 12, 28), 2),
            new(2027, 1, 4),
            40
        );
        Assert.Equal(
            "offering.counted_early",
            published.Count(editor, new(2027, 2, 2), 3, new(2027, 2, 1)).Refusal?.Code
        );
        var year = Assert.Single(OfferingCounts.PastYearTotals(counted.Counts, new(2027, 2, 1)));
        Assert.Equal((2026, 5, 2), (year.Year, year.People, year.Days));
        Assert.Empty(OfferingCounts.PastYearTotals(Counted(counted, new(2026, 12, 28), 1).Counts, new(2027, 2, 1)));
        Assert.Empty(OfferingCounts.VisibleTo(stranger, new("sagatun"), counted.Counts));
        Assert.Equal(3, OfferingCounts.VisibleTo(editor, new("sagatun"), counted.Counts).Length);
        Assert.Equal(
            2,
            After(counted, counted.Count(editor, new(2027, 1, 4), people: null, new(2027, 2, 1))).Counts.Length
        );
    }

    [Fact]
    public void another_centre_cannot_record_attendance() =>
        Assert.Equal(
            OfferingRefusals.NotAnEditor,
            published.Count(stranger, new(2026, 12, 21), 3, new(2026, 12, 21)).Refusal
        );

    /// <summary>A text may name somebody, and nothing can be erased from the event log.</summary>
    [Fact]
    public void written_texts_are_kept_out_of_the_event_log()
    {
        const string Name = "Kari Nordmann";
        var written = group with
        {
            Texts = [new("nb", Name, Name)],
            Price = Name,
            FirstTime = Name,
            Tags = [Name],
            Place = group.Place with { Venue = Name, Address = Name },
            Times = group.Times.With(new(new(2026, 12, 28), null, [], Reason: Name)),
        };
        Assert.DoesNotContain(
            Name,
            JournalJson.Write(OfferingTexts.ReplaceWithHashes(written)),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void free_tags_go_with_their_stored_texts_and_tags_inside_an_event_are_still_read()
    {
        var facts = group with { Tags = ["Kari", "Pårørande", "tur"] };
        var hashed = OfferingTexts.ReplaceWithHashes(facts);
        var stored = OfferingTexts.ToStoredTexts(facts).ToDictionary(it => it.Hash);

        Assert.Equal("Kari,Pårørande,tur", Join(OfferingTexts.WithTexts(hashed, stored.GetValueOrDefault)));
        Assert.Equal("Pårørande", Join(OfferingTexts.WithTexts(hashed, _ => null)));
        Assert.Equal("Kari,Pårørande,tur", Join(OfferingTexts.WithTexts(facts, _ => null)));

        static string Join(OfferingFacts read) => string.Join(',', OfferingFactsFields.Tags.Values(read).ToList());
    }

    [Fact]
    public void a_cancelled_date_and_its_reason_are_removed_a_month_later()
    {
        var times = group.Times.With(new(new(2026, 12, 28), null, [], Reason: "hash"));
        var cancelled = After(published, published.ReplaceFacts(editor, group with { Times = times }, now));
        Assert.Equal(new DateTimeOffset(2027, 1, 27, 23, 0, 0, TimeSpan.Zero), times.NextExpiryTime);
        Assert.Empty(cancelled.RemoveOldExceptions(new(2027, 1, 27)).Events);
        var tidied = After(cancelled, cancelled.RemoveOldExceptions(new(2027, 1, 28)));
        Assert.Empty(tidied.Facts!.Times.Exceptions);
        Assert.Empty(tidied.RemoveOldExceptions(new(2027, 1, 28)).Events);
    }

    [Fact]
    public void a_members_only_offering_is_hidden_from_non_members()
    {
        var inner = After(
            Offering.None,
            Offering.None.Create(
                editor,
                new("sagatun"),
                Prepared(group with { MembersOf = [new("recovery")] }),
                publish: true,
                now
            )
        );
        Assert.False(inner.IsVisibleTo(stranger));
        Assert.True(inner.IsVisibleTo(stranger, isMember: true));
        Assert.False(inner.IsPublic);
        Assert.Equal("offering.no_network", (group with { MembersOf = [] }).CheckValid(new(2026, 12, 21))?.Code);
    }

    [Fact]
    public void an_offering_with_invalid_texts_topics_place_or_times_is_refused()
    {
        static string? Code(OfferingFacts facts) => facts.CheckValid(new(2026, 12, 21))?.Code;
        Assert.Null(Code(group));
        Assert.Equal("offering.no_text", Code(group with { Texts = [] }));
        Assert.Equal("offering.language_twice", Code(group with { Texts = [new("nb", "A", ""), new("nb", "B", "")] }));
        Assert.Equal("offering.not_one_line", Code(group with { Texts = [new("nb", "To\nlinjer", "")] }));
        Assert.Equal("offering.unknown_topic", Code(group with { Topics = ["luck"] }));
        Assert.Equal("offering.no_such_place", Code(group with { Place = group.Place with { Town = "Atlantis" } }));
        Assert.Equal("offering.checked_later", Code(group with { Checked = new(2027, 1, 1) }));
        Assert.Equal(
            "weekly.ends",
            Code(group with { Times = group.Times with { Times = [new([DayOfWeek.Monday], new(20, 0), new(18, 0))] } })
        );
    }

    private static Offering After(Offering before, Decision<OfferingEvent> decision) =>
        decision.Refusal is null
            ? decision.Events.Aggregate(before, (state, change) => state.With(change))
            : throw new InvalidOperationException(decision.Refusal.Code);

    private static PreparedOffering Prepared(OfferingFacts facts) => new(facts, HashedFacts: facts, StoredFacts: null);
}
