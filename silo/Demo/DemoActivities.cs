using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Calendars;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Proceedings;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Silo.Demo;

/// <summary>
/// Creates the demo network's activities: past ones with their history, and examples to come. Only examples have
/// participants; the summary of the others has their number.
/// </summary>
internal sealed class DemoActivities(IGrainFactory grains, TimeProvider clock)
{
    public Task CreatePastActivities(DemoFile demo, CancellationToken cancellation) =>
        Task.WhenAll(
            ActivitiesWithOrganisers(demo)
                .Where(it => it.Period is not null)
                .Select(async activity =>
                {
                    await Propose(demo, activity, cancellation);
                    await ConfirmAndApplyChange(activity, cancellation);
                })
        );

    public Task ProposeUpcoming(DemoFile demo, CancellationToken cancellation) =>
        Task.WhenAll(
            ActivitiesWithOrganisers(demo)
                .Where(it => it.DaysAhead is not null)
                .Select(it => Propose(demo, it, cancellation))
        );

    /// <summary>Confirms those that are more than proposals, which puts them into the feeds.</summary>
    public Task AnnounceUpcoming(DemoFile demo, CancellationToken cancellation) =>
        Task.WhenAll(
            ActivitiesWithOrganisers(demo)
                .Where(it => it is { DaysAhead: not null, State: not ActivityState.Proposed })
                .Select(it => ConfirmAndApplyChange(it, cancellation))
        );

    private static IEnumerable<DemoFile.Activity> ActivitiesWithOrganisers(DemoFile demo) =>
        (demo.Activities ?? []).Where(it => !OrganisersOf(demo, it).IsEmpty);

    private static ActivityId IdOf(DemoFile.Activity activity) => new($"act-{Digest.Of(activity.Id, 20)}");

    private async Task Propose(DemoFile demo, DemoFile.Activity activity, CancellationToken cancellation)
    {
        var organisers = OrganisersOf(demo, activity);
        var grain = grains.Activity(IdOf(activity));
        var format = activity.PlannedFormat ?? activity.Format;
        var seats = new PoolPlan(activity.Seats, []);
        SeatPlan pools = new(
            format == ActivityFormat.Digital ? null : seats,
            format == ActivityFormat.Physical ? null : PoolPlan.Unlimited,
            null
        );
        NewActivity proposal = new(
            organisers[0],
            ProfileOf(demo, activity),
            format,
            TimeOf(activity),
            [],
            [.. organisers[1..], .. DemoSteps.ToOrganisationIds(activity.Invited)],
            pools,
            SeatRules.Usual
        );
        DemoSteps.ThrowIfRefused(
            await grain.Propose(DemoSteps.CommandFor("propose", activity.Id), proposal, cancellation)
        );
        var acceptances = organisers[1..]
            .Select(centre =>
                grain.Accept(DemoSteps.CommandFor("arrange", $"{activity.Id}/{centre}"), centre, cancellation)
            );
        Array.ForEach(await Task.WhenAll(acceptances), DemoSteps.ThrowIfRefused);
    }

    private async Task ConfirmAndApplyChange(DemoFile.Activity activity, CancellationToken cancellation)
    {
        var grain = grains.Activity(IdOf(activity));
        DemoSteps.ThrowIfRefused(await grain.Confirm(DemoSteps.CommandFor("confirm", activity.Id), null, cancellation));
        if (activity.WhyChanged is { } why)
        {
            ShapeChange change = new(
                activity.Format == ActivityFormat.Digital ? ActivityShape.Digital : ActivityShape.Physical,
                Physical: null,
                Digital: null,
                Starts: null,
                Ends: null,
                Unanswered.Keep,
                why
            );
            DemoSteps.ThrowIfRefused(
                await grain.Reshape(
                    DemoSteps.CommandFor("reshape", activity.Id),
                    basedOn: null,
                    change,
                    isDryRun: false,
                    cancellation
                )
            );
        }

        await AdvanceToFinalState(grain, IdOf(activity), activity, cancellation);
    }

    private async Task AdvanceToFinalState(
        IActivityGrain grain,
        ActivityId id,
        DemoFile.Activity activity,
        CancellationToken cancellation
    )
    {
        if (activity.State == ActivityState.Open)
        {
            DemoSteps.ThrowIfRefused(
                await grain.Open(DemoSteps.CommandFor("open-activity", activity.Id), null, cancellation)
            );
            await SignUpParticipants(grain, activity, cancellation);
            await DemoSteps.DeliverOutbox(grain, clock, cancellation);
        }
        else if (activity.State is ActivityState.Held or ActivityState.Reported)
        {
            DemoSteps.ThrowIfRefused(await grain.Hold(DemoSteps.CommandFor("hold", activity.Id), null, cancellation));
        }

        foreach (var (i, question) in (activity.GroupWork ?? []).Index())
        {
            PartText text = new(question.Asked, $"{question.Answers} svar.");
            DemoSteps.ThrowIfRefused(
                await grains
                    .Proceedings(id)
                    .Write(
                        DemoSteps.CommandFor("ask", $"{activity.Id}/{i}"),
                        PartId.OfQuestion(i + 1),
                        0,
                        text,
                        cancellation
                    )
            );
        }

        if (activity.State == ActivityState.Reported)
        {
            DemoSteps.ThrowIfRefused(
                await grain.Report(DemoSteps.CommandFor("report", activity.Id), null, cancellation)
            );
        }
    }

    /// <summary>
    /// Nobody has an e-mail address, so nothing is sent, and a seat that becomes free is a task: somebody has to ring.
    /// </summary>
    private static async Task SignUpParticipants(
        IActivityGrain grain,
        DemoFile.Activity activity,
        CancellationToken cancellation
    )
    {
        List<RegistrationId> entered = [];
        foreach (var number in Enumerable.Range(1, activity.SignUps))
        {
            RegistrantDetails label = new(
                $"Eksempeldeltaker {number}",
                Email: null,
                Phone: $"00 00 00 {number:00}",
                Note: null,
                ExternalId: null
            );
            NewRegistration registration = new(
                AttendanceMode.Physical,
                Party: 1,
                ShareOf: null,
                Organisation: null,
                Person: null,
                label
            );
            var outcome = await grain.Enter(
                DemoSteps.CommandFor("enter", $"{activity.Id}/{number}"),
                registration,
                cancellation
            );
            DemoSteps.ThrowIfRefused(outcome);
            entered.Add(outcome.Value!.Id);
        }

        foreach (var (index, id) in entered.Take(activity.Cancellations).Index())
        {
            DemoSteps.ThrowIfRefused(
                await grain.Cancel(DemoSteps.CommandFor("cancel", $"{activity.Id}/{index}"), id, cancellation)
            );
        }
    }

    private static ImmutableArray<OrganisationId> OrganisersOf(DemoFile demo, DemoFile.Activity activity) =>
        [
            .. (
                activity.Organisers
                ?? demo.Activities!.TakeWhile(other => other != activity)
                    .LastOrDefault(other =>
                        other.Organisers is not null && activity.Series is not null && other.Series == activity.Series
                    )
                    ?.Organisers
                ?? []
            ).Select(centre => new OrganisationId(centre)),
        ];

    private static ActivityProfile ProfileOf(DemoFile demo, DemoFile.Activity activity)
    {
        string?[] sentences =
        [
            activity.Summary,
            activity.Interested is { } interested ? $"{interested} meldte interesse." : null,
            activity.Participants is { } participants ? $"{participants} deltok." : null,
            activity.ParticipatingCentres is { } centres
                ? $"Disse sentrene deltok: {string.Join(", ", demo.Centres.Where(centre => centres.Contains(centre.Id)).Select(centre => centre.Name))}."
                : null,
        ];
        var summary = string.Join(" ", sentences.OfType<string>());
        return new(
            Kind: activity.Kind,
            Title: demo.MarkTitleIfExample(OrganisersOf(demo, activity)[0].Value, activity.Title),
            Language: "nb",
            Summary: summary.Length == 0 ? null : summary,
            Series: activity.Series,
            Network: activity.Network is { } network ? new NetworkId(network) : null,
            Place: activity.Place,
            Url: null,
            Funding: activity.Funding,
            Topics: [.. activity.Topics ?? []],
            Partners:
            [
                .. (activity.Partners ?? []).Select(partner => new ActivityPartner(
                    new OrganisationId(partner.Id),
                    partner.Role
                )),
            ],
            Location: activity.Place is null ? null : Location.Elsewhere,
            Access: OfferingAccess.SignUp
        );
    }

    /// <summary>From 9:00 to 16:00 on a future working day, or the known period of a past activity.</summary>
    private ActivityTime TimeOf(DemoFile.Activity activity)
    {
        if (activity.DaysAhead is not { } days)
        {
            return new(Starts: null, Ends: null, activity.Period);
        }

        var day = DemoDates.WorkingDayAhead(clock.GetUtcNow(), days);
        return new(
            new Moment(null, day.ToDateTime(new TimeOnly(9, 0))),
            new Moment(null, day.ToDateTime(new TimeOnly(16, 0))),
            null
        );
    }
}
