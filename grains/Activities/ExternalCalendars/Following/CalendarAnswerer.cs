using NetworkBackend.Agendas;

namespace NetworkBackend.ExternalCalendars;

/// <summary>Carries out what staff have answered in a preview.</summary>
internal sealed class CalendarAnswerer(CalendarSender sender, CentrePlaces places, CalendarAnswers answers)
{
    /// <summary>
    /// The entries that are left unticked afterwards. Those that are no longer offered are forgotten.
    /// </summary>
    public IEnumerable<string> DeclinedKeys(IEnumerable<CalendarProposal> proposals) =>
        from proposal in proposals
        where proposal.IsOffer && !IsTicked(proposal) && (proposal.Row.IsDeclined || WasShown(proposal))
        from key in proposal.Keys
        select key;

    /// <summary>The readings whose items the answers concern. What cannot be read waits for the calendar.</summary>
    public IEnumerable<LinkReading> ReadingsToAnswer(CalendarProposal proposal)
    {
        var isAnswerable = proposal.Row.Kind is not (CalendarRowKind.Unchanged or CalendarRowKind.Unreadable);
        var isDeclined = WasShown(proposal) && !proposal.IsOffer && !proposal.Row.WaitsUntilTicked;
        return isAnswerable && (IsTicked(proposal) || isDeclined) ? proposal.Readings : [];
    }

    /// <summary>Returns the item's link afterwards.</summary>
    public async Task<Outcome<CalendarLink>> Answer(CalendarProposal proposal, LinkReading reading)
    {
        var row = proposal.Row;
        var isTicked = IsTicked(proposal);
        var answered = reading.Answered(isTicked);
        if (row.Kind is CalendarRowKind.Missing or CalendarRowKind.Private)
        {
            var sent = isTicked
                ? await sender.End(answered.Link)
                : await sender.SetUnconfirmed(answered.Link, isUnconfirmed: false);
            return sent.Select(_ => answered.Link);
        }

        if (!isTicked)
        {
            var declined = await sender.Answer(answered, ticked: [], TickedTexts.None);
            return declined.Select(_ => answered.Link);
        }

        return await Publish(row, row.Kind == CalendarRowKind.New ? CalendarSender.WithNewItem(answered) : answered);
    }

    private async Task<Outcome<CalendarLink>> Publish(CalendarRow row, LinkReading reading)
    {
        var isNew = row.Kind == CalendarRowKind.New;
        var needsPlace = isNew || row.Fields.Contains(ProgrammeField.Place);
        var place = needsPlace ? places.Resolve(reading.Place, answers.Places) : null;
        if (needsPlace && place is null)
        {
            return ExternalCalendarRefusals.PlaceUnanswered;
        }

        var title = isNew || row.Fields.Contains(ProgrammeField.Title) ? reading.Title : null;
        var published = await sender.Answer(reading, row.Fields, new TickedTexts(title, place));
        return published.Select(_ => reading.Link);
    }

    private bool IsTicked(CalendarProposal proposal) => answers.Ticked.Contains(proposal.Row.Id);

    private bool WasShown(CalendarProposal proposal) => answers.Shown.Contains(proposal.Row.Id);
}
