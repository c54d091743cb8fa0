using NetworkBackend.Agendas;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Weekly;

namespace NetworkBackend.Offerings;

/// <summary>Puts a sender's weekly times and single dates into those of an offering. The past stays. Pure.</summary>
/// <param name="sent">What the same sender said last time.</param>
internal sealed class WantedSchedule(WantedOffering wanted, SentProgramme sent, DateTimeOffset now)
{
    /// <summary>Nobody plans further ahead, and the calendar ends.</summary>
    private const int MaxYearsAhead = 10;

    public bool HasChangedTimes
    {
        get
        {
            if (wanted.Times is null || sent.Times is null)
            {
                return wanted.Times is not null;
            }

            var times = SentTimes;
            return LacksFirstWeek(sent.Times) != LacksFirstWeek(times)
                || !WeeklyChanges.HaveSameDates(sent.Times, times, Today);
        }
    }

    public bool HasChangedDates => HasChangedDatesExcept(waiting: []);

    private DateOnly Today => Oslo.DayOf(now);

    private WeeklyTimes SentTimes => new(wanted.Times ?? [], Exceptions: [], wanted.Period?.From, wanted.Period?.Until);

    private IEnumerable<WeeklyException> ComingDates => (wanted.Dates ?? []).Where(IsComing);

    /// <summary>
    /// A date that the sender repeats is not written again. It keeps its reason, because another would count as a
    /// change, and bring back a cancellation that staff have undone.
    /// </summary>
    public static ImmutableArray<WeeklyException> KeepRepeatedReasons(
        ImmutableArray<WeeklyException> dates,
        SentProgramme earlier
    )
    {
        return [.. dates.Select(it => IsRepeated(it) ? it with { ReasonIsPublic = true } : it)];

        bool IsRepeated(WeeklyException date) => date.ReasonIsPublic is null && earlier.Dates.Contains(KeyOf(date));
    }

    public bool HasChangedDatesExcept(ImmutableArray<WeeklyException> waiting) =>
        wanted.Dates is not null
        && !ComingDates.Except(waiting).Select(KeyOf).ToHashSet().SetEquals(sent.Dates.Where(IsComing));

    /// <summary>The sender's new hours for dates that staff have cancelled.</summary>
    public ImmutableArray<WeeklyException> FindBlockedDates(WeeklyTimes stored) =>
        [
            .. from date in ComingDates
            where !date.Times.IsEmpty && !sent.Dates.Contains(KeyOf(date))
            where stored.Exceptions.Any(it => IsBlockingCancellation(it, date))
            where !stored.Exceptions.Any(it => KeyOf(it) == KeyOf(date))
            select date,
        ];

    /// <summary>What is wrong with the sender's own times and dates, naming their positions.</summary>
    public Refusal? Check(WeeklyTimes stored)
    {
        if (wanted.TimesFrom > Today.AddYears(MaxYearsAhead))
        {
            return WeeklyRefusals.NoDate;
        }

        var week = FillOmittedPeriod(stored) with { Exceptions = wanted.Dates ?? [] };
        return week.Check();
    }

    /// <summary>The stored dates that the wanted times do not have.</summary>
    public ImmutableArray<LostDate> FindLostDates(OfferingFacts stored) =>
        wanted.Times is null ? [] : LostDates.Find(stored, FillOmittedPeriod(stored.Times), now);

    /// <summary>The times of a new offering.</summary>
    public WeeklyTimes ToFirstTimes(WeeklyTimes empty)
    {
        var week = FillOmittedPeriod(empty);
        if (wanted.TimesFrom is not { } first || first <= Today || week.From >= first)
        {
            return week;
        }

        var anchored = week.Times.Select(it => it.Every == 1 ? it : it with { From = it.From ?? week.From });
        return week with { Times = [.. anchored], From = first };
    }

    /// <param name="isDraft">True if it has had no dates, so that there is no past to keep.</param>
    public WeeklyTimes ApplyTimes(WeeklyTimes stored, bool isDraft)
    {
        var week = FillOmittedPeriod(stored);
        var first = FirstDayOfChange(stored, week);
        if (wanted.Times is null || WeeklyChanges.HaveSameDates(stored, week, first))
        {
            return stored;
        }

        // Without any times an offering is by appointment, which times that have ended would hide.
        var becomesByAppointment = week.Times.IsEmpty && !(wanted.TimesFrom > Today);
        var changed = isDraft || becomesByAppointment ? week : WeeklyChanges.ChangeFrom(stored, week, first);
        var disabled = changed.WithOrphanedDatesDisabled(stored, Today).Exceptions;
        var exceptions = changed.Exceptions.Select((it, index) => IsOwn(it) ? it : disabled[index]);
        return changed with { Exceptions = [.. exceptions] };
    }

    /// <summary>
    /// The times of an offering that is ended from a later day. Null if it ends now, or has no times before that day.
    /// </summary>
    public WeeklyTimes? EndLater(WeeklyTimes stored)
    {
        if (wanted is not { State: WantedState.Ended, Times: null, TimesFrom: { } first } || first <= Today)
        {
            return null;
        }

        var ended = EndBefore(WithoutSendersEnding(stored), first);
        return ended.Times.IsEmpty ? null : ended.WithOrphanedDatesDisabled(stored, Today);
    }

    /// <summary>What to remember about <see cref="EndLater"/>.</summary>
    public SentEnding ToEnding(WeeklyTimes stored)
    {
        var unended = WithoutSendersEnding(stored);
        return new(wanted.TimesFrom!.Value, unended.Times, unended.From, unended.Until);
    }

    public WeeklyTimes ApplyDates(WeeklyTimes stored)
    {
        if (wanted.Dates is null)
        {
            return stored;
        }

        var listed = ComingDates.Select(KeyOf).ToHashSet();
        var kept = stored.Exceptions.RemoveAll(it => IsComing(it) && IsOwn(it) && !listed.Contains(KeyOf(it)));
        var added = ComingDates.Where(date =>
            !sent.Dates.Contains(KeyOf(date))
            && !kept.Any(it => KeyOf(it) == KeyOf(date) || IsBlockingCancellation(it, date))
        );
        return added.Aggregate(stored with { Exceptions = kept }, (week, date) => week.With(date));
    }

    /// <param name="before">The offering's times before the fields were applied.</param>
    /// <param name="after">The same afterwards.</param>
    public SentProgramme Remember(ReconciliationPlan plan, WeeklyTimes before, WeeklyTimes after)
    {
        var fields = plan.Settled;
        var withTimes = fields.Contains(ProgrammeField.Times) ? sent with { Times = SentTimes } : sent;
        if (!fields.Contains(ProgrammeField.Dates))
        {
            return withTimes;
        }

        var earlier = before.Exceptions.Select(KeyOf).ToArray();
        var later = after.Exceptions.Select(KeyOf).ToArray();

        // A cancellation that has moved to a new weekday is new too, but belongs to staff.
        var added = later.Except(earlier).Intersect(ComingDates.Select(KeyOf));
        var own = sent.OwnDates.Except(earlier.Except(later)).Union(added);
        var settled = ComingDates.Except(plan.WaitingDates);
        return withTimes with { Dates = [.. settled.Select(KeyOf)], OwnDates = [.. own.Where(IsComing)] };
    }

    /// <summary>A sender can put off its own ending, but not a last day that anybody else has given.</summary>
    private WeeklyTimes WithoutSendersEnding(WeeklyTimes stored)
    {
        if (sent.Ending is not { } ending)
        {
            return stored;
        }

        var unended = stored with { Times = ending.Times, From = ending.From, Until = ending.Until };
        return WeeklyChanges.HaveSameDates(EndBefore(unended, ending.Day), stored, Today) ? unended : stored;
    }

    private static WeeklyTimes EndBefore(WeeklyTimes week, DateOnly day) =>
        WeeklyChanges.ChangeFrom(week, week with { Times = [], Until = day.AddDays(-1) }, day);

    /// <summary>The wanted times with the stored period and rhythm, as far as the sender says nothing about them.</summary>
    private WeeklyTimes FillOmittedPeriod(WeeklyTimes stored)
    {
        var hasSeasonEnded = stored.Until < Today || stored.Until < wanted.TimesFrom;
        var period = wanted.Period ?? new(stored.From, hasSeasonEnded ? null : stored.Until);
        var rhythm = stored.NotEndedOn(Today).LastOrDefault(it => it.Every > 1)?.From;
        var times = (wanted.Times ?? []).Select(it =>
            it is { Every: > 1, From: null } && wanted.Period?.From is null ? it with { From = rhythm } : it
        );
        return stored with { Times = [.. times], From = period.From, Until = period.Until };
    }

    /// <summary>A list that is pasted again does not bring forward the change that it has planned.</summary>
    private DateOnly FirstDayOfChange(WeeklyTimes stored, WeeklyTimes week)
    {
        var soonest = WeeklyChanges.FirstDayToChange(stored, week, now);
        var isRepeatedList = sent.Sender == ProgrammeSender.List && !HasChangedTimes;
        var planned = isRepeatedList ? stored.Times.Max(it => it.From) : null;
        var chosen = wanted.TimesFrom ?? planned;
        return chosen > soonest && chosen <= Today.AddYears(MaxYearsAhead) ? chosen.Value : soonest;
    }

    /// <summary>True if a stored exception is a cancellation by staff that a sender's date would undo or own.</summary>
    private bool IsBlockingCancellation(WeeklyException stored, WeeklyException date)
    {
        var isCancellation = stored.IsClosing || stored.Cancelled is not null;
        if (!isCancellation || IsOwn(stored) || stored.Date > date.Last || date.Date > stored.Last)
        {
            return false;
        }

        var storedLength = stored.Last.DayNumber - stored.Date.DayNumber;
        return date.IsClosing
            ? stored.IsClosing && (stored.Date, stored.Last) == (date.Date, date.Last)
            : storedLength >= date.Last.DayNumber - date.Date.DayNumber;
    }

    private bool IsOwn(WeeklyException stored) => sent.OwnDates.Contains(KeyOf(stored));

    private bool IsComing(WeeklyException exception) => exception.Last >= Today;

    /// <summary>Every second week without a first one cannot be told from every week by its dates.</summary>
    private static bool LacksFirstWeek(WeeklyTimes week) =>
        week.From is null && week.Times.Any(it => it is { Every: > 1, From: null });

    private static WeeklyException KeyOf(WeeklyException exception) =>
        OfferingTexts.ReplaceWithHashes(
            new WeeklyException(exception.Date, exception.Last, exception.Times, exception.AsUsual, exception.Reason)
            {
                Cancelled = exception.Cancelled,
                DespiteClosing = exception.DespiteClosing,
            }
        );
}
