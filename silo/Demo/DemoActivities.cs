using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Deadlines;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Members;
using NetworkBackend.Minutes;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;

namespace NetworkBackend.Silo.Demo;

/// <summary>
/// Creates the demo network's activities: past ones with their history, and examples to come. Only examples have
/// participants; the others have a head count.
/// </summary>
internal sealed class DemoActivities(IGrainFactory grains, TimeProvider clock)
{
    public Task CreatePastActivities(DemoFile demo, CancellationToken cancellation) =>
        Task.WhenAll(
            ActivitiesWithOrganisers(demo)
                .Where(it => it.Period is not null || it.DaysAgo is not null)
                .Select(async activity =>
                {
                    await Propose(demo, activity, cancellation);
                    await ConfirmAndAdvanceToFinalState(demo, activity, cancellation);
                })
        );

    public Task ProposeUpcoming(DemoFile demo, CancellationToken cancellation) =>
        Task.WhenAll(
            ActivitiesWithOrganisers(demo)
                .Where(it => it.DaysAhead is not null)
                .Select(it => Propose(demo, it, cancellation))
        );

    /// <summary>Confirms those that are more than proposals, which puts them into the feeds.</summary>
    public Task ConfirmUpcomingActivities(DemoFile demo, CancellationToken cancellation) =>
        Task.WhenAll(
            ActivitiesWithOrganisers(demo)
                .Where(it => it is { DaysAhead: not null, State: not ActivityState.Proposed })
                .Select(it => ConfirmAndAdvanceToFinalState(demo, it, cancellation))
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
            ProgrammeOf(activity),
            [.. organisers[1..], .. DemoSteps.ToOrganisationIds(activity.Invited)],
            pools,
            SeatRules.Usual
        );
        DemoSteps.ThrowIfRefused(
            await grain.Propose(DemoSteps.CommandFor("propose", activity.Id), proposal, cancellation)
        );
        var acceptances = organisers[1..]
            .Select(centre =>
                grain.AnswerInvitation(
                    DemoSteps.CommandFor("arrange", $"{activity.Id}/{centre}"),
                    centre,
                    accepts: true,
                    cancellation
                )
            );
        Array.ForEach(await Task.WhenAll(acceptances), DemoSteps.ThrowIfRefused);
    }

    private async Task ConfirmAndAdvanceToFinalState(
        DemoFile demo,
        DemoFile.Activity activity,
        CancellationToken cancellation
    )
    {
        var grain = grains.Activity(IdOf(activity));
        DemoSteps.ThrowIfRefused(
            await grain.ConfirmAndPublish(
                DemoSteps.CommandFor("confirm", activity.Id),
                new ActivityConfirmation(BasedOn: null),
                cancellation
            )
        );
        if (activity.WhyChanged is { } why)
        {
            ScheduleChange change = new(
                activity.Format == ActivityFormat.Digital ? ActivityShape.Digital : ActivityShape.Physical,
                Physical: null,
                Digital: null,
                Starts: null,
                Ends: null,
                Unanswered.Keep,
                why
            )
            {
                ReasonIsPublic = true,
            };
            DemoSteps.ThrowIfRefused(
                await grain.ChangeFormatScheduleOrCancel(
                    DemoSteps.CommandFor("reshape", activity.Id),
                    basedOn: null,
                    change,
                    isDryRun: false,
                    cancellation
                )
            );
        }

        await AdvanceToFinalState(demo, activity, cancellation);
    }

    private async Task AdvanceToFinalState(DemoFile demo, DemoFile.Activity activity, CancellationToken cancellation)
    {
        var grain = grains.Activity(IdOf(activity));
        if (activity.State == ActivityState.Open)
        {
            DemoSteps.ThrowIfRefused(
                await grain.OpenRegistration(DemoSteps.CommandFor("open-activity", activity.Id), null, cancellation)
            );
            await SignUpParticipants(grain, activity, cancellation);
            await DemoSteps.DeliverOutbox(grain, clock, cancellation);
        }
        else if (activity.State is ActivityState.Held or ActivityState.Reported)
        {
            await MarkAsHeld(grain, activity, cancellation);
        }

        await WriteProceedings(demo, activity, cancellation);
        if (activity.State == ActivityState.Reported)
        {
            DemoSteps.ThrowIfRefused(
                await grain.MarkAsReported(DemoSteps.CommandFor("report", activity.Id), null, [], cancellation)
            );
        }
    }

    private static async Task MarkAsHeld(
        IActivityGrain grain,
        DemoFile.Activity activity,
        CancellationToken cancellation
    )
    {
        var command = DemoSteps.CommandFor("hold", activity.Id);
        if (activity.Participants is not { } people)
        {
            DemoSteps.ThrowIfRefused(
                await grain.MarkAsHeld(command, new ActivityCompletion(BasedOn: null), cancellation)
            );
            return;
        }

        HeadCount counted =
            activity.Format == ActivityFormat.Digital ? new(Physical: null, people) : new(people, Digital: null);
        DemoSteps.ThrowIfRefused(
            await grain.MarkAsHeld(command, new ActivityCompletion(BasedOn: null, counted), cancellation)
        );
    }

    private async Task WriteProceedings(DemoFile demo, DemoFile.Activity activity, CancellationToken cancellation)
    {
        var grain = grains.Minutes(IdOf(activity));
        var language = activity.Title.Language;
        foreach (var (i, question) in (activity.GroupWork ?? []).Index())
        {
            var count =
                language == "en"
                    ? $"The groups gave {question.Answers} answers."
                    : $"Gruppene ga {question.Answers} svar.";
            PartText text = new(question.Asked, question.Notes ?? count);
            var command = DemoSteps.CommandFor("ask", $"{activity.Id}/{i}");
            DemoSteps.ThrowIfRefused(await grain.WritePart(command, PartId.OfQuestion(i + 1), 0, text, cancellation));
        }

        if (activity.Minutes is { } minutes)
        {
            var owner = OrganisersOf(demo, activity)[0].Value;
            PartText text = new(minutes.Title, demo.AppendNoticeIfExample(owner, minutes.Text, language));
            var command = DemoSteps.CommandFor("minutes", activity.Id);
            DemoSteps.ThrowIfRefused(await grain.WritePart(command, PartId.Minutes, 0, text, cancellation));
        }
    }

    /// <summary>
    /// Nobody has an e-mail address, so nothing is sent, and a seat that becomes free is a task: somebody has to call.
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
                activity.Title.Language == "en" ? $"Example participant {number}" : $"Eksempeldeltaker {number}",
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
            var outcome = await grain.RegisterByName(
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
                await grain.CancelRegistration(
                    DemoSteps.CommandFor("cancel", $"{activity.Id}/{index}"),
                    new RegistrationCancellation(id),
                    cancellation
                )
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
        var owner = OrganisersOf(demo, activity)[0].Value;
        return new(
            Kind: activity.Kind,
            Title: activity.Title.Value,
            Language: activity.Title.Language,
            Summary: demo.AppendNoticeIfExample(owner, activity.Summary, activity.Title.Language),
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

    /// <summary>As long as its programme or else from 9:00 to 16:00, or the known period of a past activity.</summary>
    private ActivityTime TimeOf(DemoFile.Activity activity)
    {
        if (activity is { DaysAhead: null, DaysAgo: null })
        {
            return new(Starts: null, Ends: null, activity.Period);
        }

        var starts = activity.Programme?.Min(it => it.Starts) ?? new TimeOnly(9, 0);
        var ends = activity.Programme?.Max(it => it.Ends) ?? new TimeOnly(16, 0);
        return new(MomentOf(activity, starts), MomentOf(activity, ends), Period: null);
    }

    private ImmutableArray<ProgrammeSession> ProgrammeOf(DemoFile.Activity activity) =>
        [
            .. (activity.Programme ?? []).Select(it => new ProgrammeSession(
                MomentOf(activity, it.Starts),
                MomentOf(activity, it.Ends),
                it.Title,
                Track: null,
                Room: null,
                Speakers: []
            )),
        ];

    private Moment MomentOf(DemoFile.Activity activity, TimeOnly time)
    {
        var now = clock.GetUtcNow();
        var day = activity.DaysAgo is { } ago
            ? DemoDates.WorkingDayAgo(now, ago)
            : DemoDates.WorkingDayAhead(now, activity.DaysAhead ?? 0);
        return new(null, day.ToDateTime(time));
    }
}
