using NetworkBackend.Centres;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Weekly;

namespace NetworkBackend.OpeningHours;

/// <summary>Reads what the rules and the view of opening hours need to know about their centre.</summary>
internal sealed class HoursLookup(IGrainFactory grains, IReadModel readModel, TimeProvider clock) : ISingleton
{
    private DateOnly Today => Oslo.DayOf(clock.GetUtcNow());

    public async Task<bool> IsCentre(OrganisationId organisation, CancellationToken cancellation)
    {
        var notCentres = await grains.CentreQueries.ListUnknownIds([organisation], cancellation);
        return notCentres.IsEmpty;
    }

    /// <summary>Only a change that closes today needs to know where people have come.</summary>
    public async Task<ClosedDay> LoadToday(
        OrganisationId centre,
        CentreOpeningHours before,
        WeeklyTimes newWeek,
        CancellationToken cancellation
    )
    {
        var today = Today;
        var closesToday = newWeek.IsClosedOn(today) && before.Hours?.Week.IsClosedOn(today) != true;
        var visited = closesToday ? await grains.ProgrammeQueries.ListOfferingsCountedToday(centre, cancellation) : [];
        return new(today, clock.Now(), visited);
    }

    /// <summary>Not from the centre's grain, which may be waiting for that of the hours.</summary>
    public async Task<CentreContact?> LoadProfileContact(OrganisationId centre, CancellationToken cancellation)
    {
        var profiles = await readModel.Query(
            $"SELECT profile FROM centre_row WHERE id = {centre.Value}",
            row => JournalJson.Read<CentreProfile>(row.Text("profile")),
            cancellation
        );
        return profiles.FirstOrDefault()?.Contact;
    }

    /// <param name="hours">The hours with their texts.</param>
    public async Task<HoursView> LoadView(
        OrganisationId centre,
        long version,
        CentreHours hours,
        CancellationToken cancellation
    )
    {
        var profile = await LoadProfileContact(centre, cancellation);
        var shownContact = HoursContact.ShownContact(hours, profile);
        var shownHours = hours with { Telephone = shownContact.Telephone, Address = shownContact.Address };
        return new(
            version,
            shownHours,
            Seasons.FindUnansweredSeasonQuestion(hours, Today),
            OpeningDays.AreHoursDueForCheck(hours, Today),
            HoursContact.ProfileContactWhereHoursDiffer(hours, profile)
        );
    }
}
