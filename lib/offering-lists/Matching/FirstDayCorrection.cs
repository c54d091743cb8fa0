using NetworkBackend.Agendas;

namespace NetworkBackend.Lists.Matching;

/// <summary>Lets staff paste a list again, to correct the day from which its times apply.</summary>
/// <remarks>
/// In a list with other new times, the day is about those. Next term's list must not put off a change of this term.
/// </remarks>
internal sealed class FirstDayCorrection
{
    /// <summary>Times that began earlier have become the usual ones.</summary>
    private const int MaxDaysBack = 14;

    private readonly Dictionary<ListMatch, DateOnly> _firstDays;
    private readonly DateOnly _today;
    private readonly DateOnly _chosenDay;

    /// <param name="matches">The whole list.</param>
    /// <param name="chosenDay">The day in the form; null before staff have seen it.</param>
    /// <param name="now">The time in Norway.</param>
    public FirstDayCorrection(IEnumerable<ListMatch> matches, DateOnly? chosenDay, DateTime now)
    {
        var today = DateOnly.FromDateTime(now);
        ListMatch[] groups = [.. matches.Where(it => it is { Group: not null, FirstRow.Date: null })];
        var hasNewTimes = groups.Any(it => WantedGroups.ForExisting(it, chosenDay ?? today).Times is not null);
        var correctable =
            from match in groups
            where !hasNewTimes && match.Rows.All(it => it.HasTimes) && match.Times.From is null
            let firstDay = LatestTimeChanges.FirstDayOf(match.Group!.Facts.Times)
            where firstDay >= today.AddDays(-MaxDaysBack)
            let appliesAlready = LatestTimeChanges.ApplyAlready(match.Group!.Facts.Times, now)
            select KeyValuePair.Create(match, appliesAlready ? today : firstDay!.Value);
        _firstDays = new(correctable, ReferenceEqualityComparer.Instance);
        _today = today;
        _chosenDay = chosenDay ?? CurrentDay ?? today;
    }

    /// <summary>The day from which the list's times apply now; null if it has none to correct.</summary>
    public DateOnly? CurrentDay =>
        _firstDays.Count == 0 ? null : _firstDays.Values.Where(it => it > _today).DefaultIfEmpty(_today).Min();

    /// <summary>Adds the times that a group has with the chosen day, if that is another one.</summary>
    public WantedOffering ApplyTo(ListMatch match, WantedOffering wanted)
    {
        if (_chosenDay == CurrentDay || !_firstDays.TryGetValue(match, out var firstDay))
        {
            return wanted;
        }

        // The form shows one day. A group whose times begin on another has no part in its correction.
        if (firstDay != CurrentDay)
        {
            return wanted;
        }

        var stored = match.Group!.Facts.Times;
        return wanted with
        {
            Times = LatestTimeChanges.MoveTo(stored, _chosenDay),
            Period = new(stored.From, stored.Until),
            TimesFrom = _today,
        };
    }
}
