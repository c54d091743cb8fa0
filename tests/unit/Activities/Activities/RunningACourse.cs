using NetworkBackend.Activities;
using NetworkBackend.Activities.Actions;
using NetworkBackend.Agendas;
using NetworkBackend.Notifications;
using NetworkBackend.Tests.Faults;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>
/// Four Tuesdays and two seats. Number 1 came on the first day, number 2 did not, and number 3 waits.
/// </summary>
public class RunningACourse
{
    private static readonly DateOnly first = new(2026, 9, 15);
    private static readonly DateTimeOffset monday = Starts.AddDays(6);
    private static readonly ScheduleChange same = To(ActivityShape.Physical);

    private static readonly NewActivity plan = Conference with
    {
        Time = new(new(Starts, null), new(Ends.AddDays(21), null), null),
        Programme = [.. new[] { 0, 7, 14, 21 }.Select(Session)],
        Pools = new(new(2, []), null, null),
        Then = ActivityStep.Open,
    };

    private static readonly Activity course = Propose(plan)
        .RegisterEach([1, 2, 3])
        .After(it => it.Attendance.RecordAttendance(Editor(Sagatun), Id(1), Starts));

    [Fact]
    public void leaving_mid_course_keeps_attended_days_and_offers_the_seat_until_the_next_course_day()
    {
        var left = course.After(it => it.Bookings.CancelRegistration(Id(1), true, monday));

        Assert.Equal([first], left.Timeline.DaysAttendedBy(left.Of(1)).ToArray());
        Assert.Null(left.Certification.CheckCanCertify(Id(1)));
        Assert.Equal(1, left.Seats.Physical!.Attended);
        Assert.Equal(Starts.AddDays(7), left.Of(3).OfferUntil);
        Assert.Equal(
            "registration.has_begun",
            OutcomeCode(course.Bookings.CancelRegistration(Id(1), true, Starts.AddDays(21)))
        );
    }

    [Fact]
    public void a_guest_beyond_the_seats_costs_nobody_a_seat_when_days_or_the_place_change()
    {
        var overbooked = course.After(it => it.Attendance.RecordAttendance(Editor(Sagatun), Id(3), Starts));
        Activity[] changed =
        [
            overbooked.Reshaped(same with { Days = [Move(7, null)] }, monday),
            overbooked.Reshaped(same with { Days = [Move(7, 8)] }, monday),
            overbooked.Reshaped(same with { Place = "Elverum" }, monday),
            overbooked.Reshaped(To(ActivityShape.Hybrid), monday),
            overbooked.Reshaped(To(ActivityShape.Postponed), monday).Reshaped(same, monday),
        ];

        Assert.All(changed, it => Assert.Equal(RegistrationState.Registered, it.Of(2).State));
    }

    [Fact]
    public void an_attended_day_is_not_offered_for_cancelling()
    {
        AllowedActivityActions allowed = new(course, new(Editor(Sagatun), [], [], VenueLookup.None), monday);

        Assert.Equal([first.AddDays(7), first.AddDays(14), first.AddDays(21)], allowed.ListCancellableDays().ToArray());
    }

    [Theory]
    [
        InlineData(null, -1, "yes"),
        InlineData(null, 6, "registration.not_open"),
        InlineData(-2, -1, "registration.not_open")
    ]
    [InlineData(6, 6, "yes"), InlineData(6, 7, "registration.not_open"), InlineData(99, 21, "registration.not_open")]
    public void public_sign_up_closes_at_the_start_or_after_the_chosen_last_day(int? lastDay, int today, string word)
    {
        var open = Propose(plan with { SignUpUntil = lastDay is { } days ? first.AddDays(days) : null });

        Assert.Equal(
            word,
            OutcomeCode(open.SignUps.Register(Person(9), Id(9), SeatRequest(), [], Starts.AddDays(today)))
        );
    }

    [Fact]
    public void a_new_date_moves_only_the_remaining_days_even_after_a_postponement()
    {
        var postponed = course.Reshaped(To(ActivityShape.Postponed), monday);

        Assert.Equal([0, 8, 15, 22], Days(course.Reshaped(same.At(Starts.AddDays(8)), monday)));
        Assert.Equal([0, 50, 57, 64], Days(postponed.Reshaped(same.At(Starts.AddDays(50)), Starts.AddDays(40))));
    }

    [Fact]
    public void single_days_can_be_moved_or_dropped_and_feeds_keep_their_former_dates()
    {
        var changed = course.Reshaped(same with { Days = [Move(7, 9), Move(21, null)] }, monday);

        Assert.Equal([0, 9, 14], Days(changed));
        Assert.Equal(Ends.AddDays(14), changed.Times.Ends);
        Assert.Equal(
            ["act-aaaaaaaa-20260922", "act-aaaaaaaa-20261006"],
            ActivityOccurrences.DroppedDays(Placed(changed), monday).Select(it => it.Id)
        );
    }

    [Theory]
    [
        InlineData(21, -1, 21, -1),
        InlineData(21, 1, 21, 1),
        InlineData(14, 0, 14, 0),
        InlineData(10, 0, 7, 0),
        InlineData(28, 0, 21, 0)
    ]
    public void a_new_end_time_drops_later_days_or_adjusts_the_end_of_the_last_day(
        int day,
        int hours,
        int lastDay,
        int lastHours
    )
    {
        var changed = course.Reshaped(same with { Ends = new(Ends.AddDays(day).AddHours(hours), null) }, monday);

        Assert.Equal(Ends.AddDays(lastDay).AddHours(lastHours), Placed(changed).Ends);
    }

    [Fact]
    public void a_new_end_in_the_past_is_refused() =>
        Assert.Equal(
            "shape.needs_date",
            OutcomeCode(course.Reshape(same with { Ends = new(Ends, null) }, Starts.AddDays(8)))
        );

    [Theory, InlineData(0), InlineData(7), InlineData(21)]
    public void a_dropped_day_stays_as_cancelled_and_all_occurrence_ids_are_kept(int day)
    {
        var changed = Propose(plan).Reshaped(same with { Days = [Move(day, null)] }, Noon);

        var dropped = Assert.Single(ActivityOccurrences.DroppedDays(Placed(changed), Noon));
        Assert.Equal((first.AddDays(day), true), (dropped.Day, dropped.IsCancelled));
        Assert.Equal(
            ActivityOccurrences.Of(Placed(Propose(plan)), Noon).Select(it => (it.Day, it.Id)),
            ActivityOccurrences.Of(Placed(changed), Noon).Append(dropped).Select(it => (it.Day, it.Id)).Order()
        );
    }

    [Fact]
    public void moving_a_later_day_cancels_its_former_date_only_in_calendars()
    {
        var changed = Placed(Propose(plan).Reshaped(same with { Days = [Move(14, 15)] }, Noon));

        var former = Assert.Single(ActivityOccurrences.FormerDays(changed, Noon));
        Assert.Equal(("act-aaaaaaaa-20260929", first.AddDays(14), true), (former.Id, former.Day, former.IsCancelled));
        Assert.Empty(ActivityOccurrences.DroppedDays(changed, Noon));
        Assert.Empty(ActivityOccurrences.FormerDays(changed, Ends.AddDays(14)));
    }

    [Fact]
    public void a_dropped_first_day_that_returns_and_moves_again_is_cancelled_in_calendars()
    {
        var changed = Propose(plan)
            .Reshaped(same.At(Starts.AddDays(14)), Noon)
            .Reshaped(same with { Days = [Move(14, null)] }, Noon)
            .Reshaped(same.At(Starts.AddDays(7)), Noon)
            .Reshaped(same.At(Starts.AddDays(35)), Noon);

        var former = ActivityOccurrences.FormerDays(Placed(changed), Noon);

        Assert.Contains(("act-aaaaaaaa", first.AddDays(14)), former.Select(it => (it.Id, it.Day)));
    }

    [Fact]
    public void an_imported_calendar_has_exactly_the_days_that_take_place_after_random_changes()
    {
        Random random = new(Trials.Seed);
        for (var round = 0; round < Trials.Size(100, 2000, 10_000); round++)
        {
            var activity = Propose(plan);
            var imported = ActivityOccurrences.Of(Placed(activity), Noon).ToDictionary(it => it.Id);
            for (var step = 0; step < 6; step++)
            {
                activity = AfterRandomChange(activity, random);
                var days = ActivityOccurrences.Of(Placed(activity), Noon).ToArray();
                var former = ActivityOccurrences.FormerDays(Placed(activity), Noon).ToArray();
                foreach (var entry in days.Concat(former))
                {
                    imported[entry.Id] = entry;
                }

                var confirmed = imported.Values.Where(it => !it.IsCancelled);
                Assert.Equal(days.Select(it => it.Day), confirmed.Select(it => it.Day).Order());
                Assert.Empty(former.IntersectBy(days.Select(it => it.Day), it => it.Day));
                Assert.Distinct(days.Concat(former).Select(it => it.Id));
            }
        }
    }

    [Theory]
    [
        InlineData(0, 9, "activity.day_was_held"),
        InlineData(7, 14, "shape.days"),
        InlineData(8, 9, "shape.days"),
        InlineData(7, 2, "shape.needs_date")
    ]
    public void an_invalid_move_of_a_single_day_is_refused(int day, int to, string code) =>
        Assert.Equal(code, OutcomeCode(course.Reshape(same with { Days = [Move(day, to)] }, monday)));

    [Fact]
    public void removing_a_held_day_from_the_programme_is_refused() =>
        Assert.Equal(
            "activity.day_was_held",
            OutcomeCode(
                course.ChangeFactsSeatsAndRules(
                    Editor(Sagatun),
                    null,
                    ActivityChange.None with
                    {
                        Programme = plan.Programme[1..],
                    },
                    ActivityContext.Empty,
                    monday
                )
            )
        );

    [Fact]
    public void going_digital_or_cancelling_keeps_the_place_and_state_of_held_days()
    {
        var online = course.Reshaped(To(ActivityShape.Digital), monday);
        var occurrences = ActivityOccurrences
            .Of(Placed(online.Reshaped(To(ActivityShape.Cancelled), monday)), monday)
            .Take(2);

        Assert.Equal((AttendanceMode.Digital, RegistrationState.Attended), (online.Of(1).Mode, online.Of(1).State));
        Assert.Equal([("Gardermoen", false), (null, true)], occurrences.Select(it => (it.Place.Venue, it.IsCancelled)));
    }

    [Fact]
    public void reducing_the_seats_below_the_number_who_attended_is_refused() =>
        Assert.Equal(
            "shape.attended",
            OutcomeCode(
                course
                    .After(it => it.Attendance.RecordAttendance(Editor(Sagatun), Id(2), Starts))
                    .Reshape(To(ActivityShape.Physical, 1), monday)
            )
        );

    [Theory, InlineData(0, false), InlineData(20, false), InlineData(21, true)]
    public void a_course_is_marked_as_held_only_after_its_last_day_has_begun(int today, bool isHeld)
    {
        var now = Starts.AddDays(today);
        OrganiserCommandChecks checks = new(
            Editor(Sagatun),
            ClosedCentreIds: [],
            NetworksCallerMayName: [],
            VenueLookup.None
        );

        var decision = checks.EnforceAndAddNotifications(
            course,
            course.RecordAsHeld(checks.By, null, now, new(9, null), asksParticipants: true),
            now
        );

        var after = course.After(decision);
        Assert.Equal(isHeld, after.State == ActivityState.Held);
        Assert.Equal(isHeld, after.Reporting.OpensEvaluation);
        Assert.Equal(isHeld, decision.Statements is { IsEmpty: false });
        Assert.Equal(9, after.Reporting.HeadCount!.Physical);
        Assert.Equal("so", OutcomeCode(after.RecordAsHeld(checks.By, null, now, new(9, null))));
    }

    [Theory, InlineData(8), InlineData(22)]
    public void a_past_day_can_be_moved_unless_attendance_was_counted(int today)
    {
        var now = Starts.AddDays(today);
        var change = same with { Days = [Move(7, 28)] };
        var counted = course.After(course.RecordAsHeld(Editor(Sagatun), null, Ends.AddDays(7), new(2, null)));

        var moved = course.Reshaped(change, now);

        Assert.Equal([0, 14, 21, 28], Days(moved));
        Assert.DoesNotContain(moved.CourseHistory?.Held ?? [], it => it.Starts == Starts.AddDays(7));
        Assert.Equal("activity.day_was_held", OutcomeCode(counted.Reshape(change, now)));
    }

    [Theory]
    [InlineData(-3, -2, 28, 25), InlineData(-3, -20, -7, -10), InlineData(-3, -8, -7, -8)]
    [InlineData(-9, -2, 1, -9), InlineData(6, 1, 8, 6), InlineData(6, -1, 50, 56)]
    public void the_sign_up_deadline_moves_with_the_start_until_the_course_has_begun(
        int lastDay,
        int today,
        int starts,
        int expected
    )
    {
        var open = Propose(plan with { SignUpUntil = first.AddDays(lastDay) });

        var moved = open.Reshaped(same.At(Starts.AddDays(starts)), Starts.AddDays(today));

        Assert.Equal(first.AddDays(expected), moved.Facts!.SignUpUntil);
    }

    [Fact]
    public void the_sign_up_deadline_follows_a_rescheduled_course_or_draft_but_not_a_single_moved_day()
    {
        var open = Propose(plan with { SignUpUntil = first });
        var draft = Propose(Conference with { SignUpUntil = first });
        var edit = ActivityChange.None with { Time = new(Session(30).Starts, Session(30).Ends, Period: null) };

        Assert.Equal(first.AddDays(30), open.Halted().Reshaped(same.At(Starts.AddDays(30)), monday).Facts!.SignUpUntil);
        Assert.Equal(first.AddDays(30), draft.After(draft.Change(edit)).Facts!.SignUpUntil);
        Assert.Equal(
            first.AddDays(2),
            draft.After(draft.Change(edit with { SignUpUntil = first.AddDays(2) })).Facts!.SignUpUntil
        );
        Assert.Equal(first, open.Reshaped(same with { Days = [Move(0, 1)] }).Facts!.SignUpUntil);
    }

    [Fact]
    public void the_mail_subject_names_only_the_changed_days()
    {
        var moved = same with { Days = [Move(14, 15)] };
        var dropped = same with { Days = [Move(7, null)] };
        var cancelled = To(ActivityShape.Cancelled);

        Assert.Equal("Avlyst: alle dager fra 22.9.2026", Subject(cancelled));
        Assert.Equal("Utsatt: alle dager fra 22.9.2026", Subject(To(ActivityShape.Postponed)));
        Assert.Equal("Utgår: avtale 22.9.2026", Subject(dropped));
        Assert.Equal("Endret: avtale 29.9.2026 (tid)", Subject(moved));
        Assert.Equal("Endret: avtale 29.9.2026 (tid)", Subject(moved, same with { Days = [Move(15, 16)] }));
        Assert.Equal("Endret: avtale 22.9.2026, 29.9.2026 (tid)", Subject(dropped, moved));
        Assert.Equal("Endret: alle dager fra 22.9.2026 (tid)", Subject(same.At(Starts.AddDays(8))));
        Assert.Equal("Endret: alle dager fra 22.9.2026 (tid, sted)", Subject(moved with { Place = "Elverum" }));
        Assert.Equal("Blir noe av likevel: alle dager fra 22.9.2026", Subject(cancelled, same));
    }

    [Fact]
    public void the_mail_says_that_a_day_goes_ahead_only_if_it_returns_as_it_was()
    {
        var dropped = same with { Days = [Move(7, null)] };
        var addedAgain = same with { AddedDay = Session(7) };

        Assert.Equal("Blir noe av likevel: avtale 22.9.2026", Subject(dropped, addedAgain));
        Assert.Equal("Utgår: avtale 22.9.2026", Subject(dropped, addedAgain, dropped));
        Assert.All(
            [
                Subject(
                    dropped,
                    same with
                    {
                        AddedDay = Session(7) with { Starts = new(Starts.AddDays(7).AddHours(1), null) },
                    }
                ),
                Subject(dropped, addedAgain with { Place = "Elverum" }),
                Subject(dropped, same with { Days = [Move(14, 15)] }, addedAgain),
                Subject(same with { AddedDay = Session(8) }),
            ],
            subject => Assert.StartsWith("Endret", subject, StringComparison.Ordinal)
        );
    }

    [Theory, InlineData(7, -4, false), InlineData(7, -3, true), InlineData(21, -4, false), InlineData(21, 1, true)]
    public void an_added_person_is_ticked_only_from_three_hours_before_a_days_start(int day, int hours, bool isTicked)
    {
        AllowedRegistrationActions allowed = new(
            course,
            Editor(Sagatun),
            day: null,
            Starts.AddDays(day).AddHours(hours)
        );

        Assert.Equal(isTicked, allowed.ChecksInAddedPeople);
    }

    [Fact]
    public void the_mail_about_a_move_by_one_week_names_the_next_day_first() =>
        Assert.Equal(
            "Endret: avtale 22.9.2026 (tid). Neste gang: 29.9.2026 kl. 9.00–16.00. Utgår: 22.9.2026. "
                + "Siste gang er nå 13.10.2026 kl. 9.00–16.00. Se hva som gjelder nå:",
            Headline(same.At(Starts.AddDays(14))).FirstLine
        );

    [Fact]
    public void each_change_is_mailed_with_the_next_day_and_the_difference()
    {
        const string Next = "Neste gang: 22.9.2026 kl. 9.00–16.00.";
        (ScheduleChange Change, string Words)[] examples =
        [
            (same.At(monday.AddHours(2)), "Neste gang: 21.9.2026 kl. 11.00–18.00. Flere dager er endret."),
            (same with { Days = [Move(14, 15)] }, $"{Next} Utgår: 29.9.2026. Nytt i planen: 30.9.2026 kl. 9.00–16.00."),
            (same with { Days = [Move(7, null)] }, "Utgår: avtale 22.9.2026. Neste gang: 29.9.2026 kl. 9.00–16.00."),
            (
                same with
                {
                    Ends = new(Ends.AddDays(21).AddHours(1), null),
                },
                "Siste gang er nå 6.10.2026 kl. 9.00–17.00."
            ),
            (same with { AddedDay = Session(28) }, $"{Next} Siste gang er nå 13.10.2026"),
            (same with { Place = "Elverum" }, $"(sted). {Next} Se"),
        ];

        Assert.All(examples, it => Assert.Contains(it.Words, Headline(it.Change).FirstLine, StringComparison.Ordinal));
    }

    [Fact]
    public void an_attended_day_under_way_can_end_later()
    {
        var longer = Move(0, 0) with { Ends = new(Ends.AddHours(1), null) };

        var changed = course.Reshaped(same with { Days = [longer] }, Starts.AddHours(1));

        Assert.Equal(Ends.AddHours(1), changed.Schedule.MeetingDays[0].Ends);
    }

    [Theory, InlineData(14, "shape.days"), InlineData(3, "shape.needs_date")]
    public void an_added_day_must_be_on_a_free_future_date(int day, string code) =>
        Assert.Equal(code, OutcomeCode(course.Reshape(same with { AddedDay = Session(day) }, monday)));

    [Theory, InlineData(1, false), InlineData(3, true)]
    public void participants_choose_again_only_if_all_coming_days_move(int days, bool isAsked)
    {
        var moves = Enumerable
            .Range(1, days)
            .Select(it => Move(7 * it, (7 * it) + 1) with { Ends = Session((7 * it) + 1).Ends });

        Assert.Equal(isAsked, course.Reshaped(same with { Days = [.. moves] }, monday).Of(2).ChooseUntil is not null);
    }

    [Fact]
    public void only_a_moved_day_a_new_place_or_going_digital_is_logged_as_a_move_for_a_restore()
    {
        ScheduleChange[] moves =
        [
            same with
            {
                Days = [Move(7, 8)],
            },
            same with
            {
                Place = "Elverum",
            },
            To(ActivityShape.Digital),
        ];
        ScheduleChange[] others =
        [
            same with
            {
                Days = [Move(7, null)],
            },
            To(ActivityShape.Hybrid),
            To(ActivityShape.Cancelled),
        ];

        Assert.Equal(moves, moves.Concat(others).Where(IsLogged));

        static bool IsLogged(ScheduleChange change)
        {
            var decision = course.Reshape(change, monday);
            var steps = new ActivityRemovals().RemovalsIn(
                new(course, decision.Events, course.After(decision), Editor(Sagatun), first)
            );
            return steps.Any(it => it.ErasureLogKey == "moved");
        }
    }

    private static string Subject(params ScheduleChange[] changes) => Headline(changes).Subject;

    /// <summary>The headline of one e-mail about all these changes, which are made on Monday.</summary>
    private static ChangeHeadline Headline(params ScheduleChange[] changes)
    {
        var activity = course;
        var untold = ScheduleDifference.None;
        foreach (var change in changes)
        {
            var changed = activity.Reshaped(change, monday);
            untold = untold.CombineWith(ScheduleComparison.Compare(Placed(activity), Placed(changed), monday));
            activity = changed;
        }

        MailedSchedule schedule = new([.. ActivityOccurrences.Of(Placed(activity), monday)], monday)
        {
            UnmailedChanges = untold,
        };
        return ChangeHeadline.Of(schedule, new("nb"))!;
    }

    /// <summary>Few dates are drawn, so that days often move to where another one was.</summary>
    private static Activity AfterRandomChange(Activity activity, Random random)
    {
        var days = Placed(activity).MeetingDays.Select(it => it.Day.DayNumber - first.DayNumber).ToArray();
        var day = days[random.Next(days.Length)];
        var target = 7 * random.Next(6);
        var change = random.Next(4) switch
        {
            0 => same.At(Starts.AddDays(target)),
            1 => same with { Days = [Move(day, null)] },
            2 => same with { Days = [Move(day, target), Move(days[random.Next(days.Length)], null)] },
            _ => same with { Days = [Move(day, target)] },
        };
        return activity.Reshape(change, Noon).Refusal is null ? activity.Reshaped(change, Noon) : activity;
    }

    private static ProgrammeSession Session(int day) =>
        new(new(Starts.AddDays(day), null), new(Ends.AddDays(day), null), "Kveld", null, null, []);

    private static DayMove Move(int day, int? to) =>
        new(first.AddDays(day), to is { } days ? new(Starts.AddDays(days), null) : null);

    private static IEnumerable<int> Days(Activity activity) =>
        activity.Timeline.DaysIfMultiDay.Select(it => it.DayNumber - first.DayNumber);

    private static PlacedActivity Placed(Activity activity) =>
        VenueLookup.None.ResolvePlace(ActivityViews.Of(new("act-aaaaaaaa"), activity, null, Reader(Sagatun)));
}
