using System.Globalization;
using NetworkBackend.Centres;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.OpeningHours;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Silo.Demo;

/// <summary>
/// Loads a network from a file through the same grains as every other client. Loading it again changes nothing, so an
/// interrupted load is completed by the next one.
/// </summary>
/// <remarks>
/// <para>The demo is also run on public servers, where nobody must mistake an example for a real service. The site has
/// a banner, and the stored text of each example ends with a sentence that says that it is one. Feeds, calendars and
/// letters then carry that sentence. Some calendars hide titles and texts for privacy, so the names of the examples'
/// places begin with "Eksempel" too. Search engines are asked to skip the examples' pages, and their sign-up forms warn
/// people not to enter real details.</para>
/// <para>Rejected alternative: A flag <c>example</c> on every item. Every page and feed would need code to show the
/// flag, and other people's feed readers and calendars would not.</para>
/// <para>The examples' dates are counted from the first start. Activities and deadlines are on working days.</para>
/// <para>An example centre can invite another organisation to co-publish an update only if that organisation has staff,
/// so that somebody can sign in and answer.</para>
/// <para>Eksempelsenteret Midt is open around the clock, also on holidays.</para>
/// </remarks>
internal sealed class DemoNetwork(
    IGrainFactory grains,
    DemoPictures pictures,
    DemoUpdates updates,
    DemoLeader leader,
    DemoConsultations consultations,
    DemoActivities activities,
    DemoOfferings offerings,
    DemoVisits visits,
    IReadModel readModel,
    SiloSettings settings,
    TimeProvider clock
)
{
    public async Task Load(string file, CancellationToken cancellation)
    {
        var demo = await DemoFile.Read(file, settings.DemoLanguage, cancellation);
        var folder = Path.GetDirectoryName(file)!;
        await Task.WhenAll([
            .. demo.Centres.Select(it => Load(demo, it, Path.Combine(folder, "pictures"), cancellation)),
            .. demo.Organisations.Select(it => Load(demo, it, cancellation)),
        ]);
        await Task.WhenAll(demo.Networks.Select(it => Load(it, cancellation)));

        // Only the first has entries in feeds, so the order of the others does not matter.
        await Task.WhenAll(
            CreateAndPublishFeedItems(demo, folder, cancellation),
            activities.CreatePastActivities(demo, cancellation),
            offerings.CreateOfferings(demo, cancellation),
            visits.CountVisits(demo, cancellation),
            leader.RegisterAndGrantRoles(demo, cancellation)
        );
    }

    /// <summary>The demo is loaded only into a new database, so the first event says whether it was.</summary>
    public async Task<bool> WasLoaded(CancellationToken cancellation)
    {
        var demoCommand = $"{DemoSteps.CommandPrefix}%";
        var matches = await readModel.Query(
            $"SELECT command FROM journal WHERE position = 1 AND command LIKE {demoCommand}",
            row => row.Text("command"),
            cancellation
        );
        return matches.Any();
    }

    private async Task CreateAndPublishFeedItems(DemoFile demo, string folder, CancellationToken cancellation)
    {
        await Task.WhenAll(
            updates.DraftUpdates(demo, folder, cancellation),
            consultations.PrepareWithoutPublishing(demo, cancellation),
            activities.ProposeUpcoming(demo, cancellation)
        );

        // Feeds are ordered by when entries joined, so the oldest is published first.
        List<(DateTimeOffset At, Func<Task> Publish)> steps = [];
        foreach (var update in demo.Updates)
        {
            steps.Add(
                (updates.PublicationTimeOf(update), () => updates.PublishWithRecommendations(update, cancellation))
            );
        }

        foreach (var consultation in (demo.Consultations ?? []).Where(it => it.IsSubmitted))
        {
            steps.Add(
                (consultations.SubmissionTimeOf(consultation)!.Value, () =>
                    consultations.Submit(consultation, cancellation)
                )
            );
        }

        foreach (var (_, publish) in steps.OrderBy(it => it.At))
        {
            await publish();
        }

        await activities.ConfirmUpcomingActivities(demo, cancellation);
    }

    private async Task Load(DemoFile demo, DemoFile.Centre centre, string folder, CancellationToken cancellation)
    {
        CentreProfile profile = new(
            Kind: centre.Kind,
            Name: centre.Name,
            Summary: demo.AppendNoticeIfExample(centre.Id, centre.Summary, demo.Language, separator: " "),
            Place: centre.Place,
            Region: centre.Region,
            Site: centre.Site,
            Departments: [.. centre.Departments ?? []],
            Values: [.. centre.Values ?? []],
            Board: null,
            Contact: centre.Contact
        );
        DemoSteps.ThrowIfRefused(
            await grains
                .Centre(new OrganisationId(centre.Id))
                .SaveProfile(DemoSteps.CommandFor("centre", centre.Id), profile, cancellation)
        );
        if (
            await pictures.StorePicture(new OrganisationId(centre.Id), centre.Picture, folder, cancellation) is
            { } picture
        )
        {
            DemoSteps.ThrowIfRefused(
                await grains
                    .Centre(new OrganisationId(centre.Id))
                    .SaveProfile(
                        DemoSteps.CommandFor("centre-picture", centre.Id),
                        profile with
                        {
                            Picture = picture,
                        },
                        cancellation
                    )
            );
        }

        if (centre.Hours is { } hours)
        {
            var today = Oslo.DayOf(clock.GetUtcNow());
            var week = hours.ToWeeklyTimes() with
            {
                Exceptions = centre.Example ? DemoDates.AsUsualAnswersForSeasons(today) : [],
            };
            CentreHours writtenHours = new(week, hours.Visits, FirstVisit: hours.FirstVisit, Checked: today)
            {
                StepFree = hours.StepFree,
            };
            DemoSteps.ThrowIfRefused(
                await grains
                    .Hours(new OrganisationId(centre.Id))
                    .SaveHours(DemoSteps.CommandFor("hours", centre.Id), writtenHours, cancellation)
            );
        }
    }

    private async Task Load(DemoFile demo, DemoFile.Organisation organisation, CancellationToken cancellation) =>
        DemoSteps.ThrowIfRefused(
            await grains
                .Member(new OrganisationId(organisation.Id))
                .SaveProfile(
                    DemoSteps.CommandFor("member", organisation.Id),
                    new MemberProfile(
                        organisation.Kind,
                        organisation.Name,
                        OrganisationNumber: null,
                        Municipality: null,
                        Summary: demo.AppendNoticeIfExample(
                            organisation.Id,
                            organisation.Summary,
                            demo.Language,
                            separator: " "
                        ),
                        RecoveryContacts: organisation.RecoveryContacts
                    ),
                    cancellation
                )
        );

    private async Task Load(DemoFile.Network network, CancellationToken cancellation)
    {
        NetworkId id = new(network.Id);
        var from = ParseDateOrYear(network.From ?? network.Since);
        DemoSteps.ThrowIfRefused(
            await grains
                .Network(id)
                .SaveProfile(
                    DemoSteps.CommandFor("network", network.Id),
                    new NetworkProfile(
                        network.Kind,
                        network.Name,
                        [.. network.Goals ?? []],
                        from,
                        ParseDateOrYear(network.To),
                        network.Purpose,
                        network.Contact,
                        network.MembersPublish
                    ),
                    cancellation
                )
        );
        await Task.WhenAll(
            network.Members.Select(async member =>
            {
                var membership = grains.Membership(id, new OrganisationId(member.Id));
                DemoSteps.ThrowIfRefused(
                    await membership.InviteOrganisation(
                        DemoSteps.CommandFor("invite", $"{network.Id}/{member.Id}"),
                        member.Role,
                        cancellation
                    )
                );
                DemoSteps.ThrowIfRefused(
                    await membership.Accept(
                        DemoSteps.CommandFor("accept", $"{network.Id}/{member.Id}"),
                        from,
                        cancellation
                    )
                );
            })
        );
    }

    /// <summary>A date, or the first day of a year.</summary>
    private static DateOnly? ParseDateOrYear(string? text) =>
        text switch
        {
            null => null,
            { Length: 4 } => new DateOnly(int.Parse(text, CultureInfo.InvariantCulture), 1, 1),
            _ => DateOnly.ParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture),
        };
}
