using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Journals;
using NetworkBackend.Web.Desk.Activities;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>Shows a <see cref="ClosingQuestion"/>, carries out its answer, and leads on to the calls.</summary>
internal sealed class ClosingAnswers(IGrainFactory grains, PageRenderer renderer) : ISingleton
{
    public async Task<DeskResponse> Ask(
        DeskRequest request,
        ClosingQuestion question,
        CancellationToken cancellation
    ) =>
        await renderer.RenderDeskPage<ClosingPage>(
            question.RepeatsHoursForm ? ChangeQuestion.ContextWithFormNonce(request) : request.Context,
            await question.WithPeopleAndGuests(request, cancellation)
        );

    /// <param name="returnPath">Where to go if nobody has to be called.</param>
    public async Task<DeskResponse> Answer(
        DeskRequest request,
        ClosingQuestion question,
        string returnPath,
        CancellationToken cancellation
    )
    {
        var reason = request.ReadLine("grunn", maxLength: 200);
        if (DescribeMissingInput(request, question, reason) is { } missing)
        {
            return await Ask(request.WithError(missing), question, cancellation);
        }

        ClosingSteps steps = new(request, grains, reason);
        if (await DescribeFailure(request, () => steps.Run(question, cancellation)) is { } failure)
        {
            var words = request.Context.Words;
            var notClosed = question.Query.Planned is null ? "" : $" {words.HoursAreNotChangedYet}";
            var current = await question.WithProgramme(request, cancellation);
            return await Ask(
                request.WithError($"{failure}{notClosed} {words.SendAgainForTheRest}"),
                current.Value ?? question,
                cancellation
            );
        }

        var message = question switch
        {
            { OnlyRow: not null } => ClosingMessages.RowCancelled,
            { Query.Planned.IsClosing: true } => OpenDoorsMessages.Closed,
            { Query.Planned: not null } => OpenDoorsMessages.HoursSaved,
            _ => ClosingMessages.ChoicesSaved,
        };
        var activities = ProgrammeRow
            .GroupEntries(question.Entries.Where(it => it.IsOwn))
            .SelectMany(it => it.Activities);
        return await RedirectToCalls(request, activities, returnPath, message, cancellation);
    }

    /// <summary>Runs several commands. Returns why one failed, also in an outage; null if all are done.</summary>
    public static async Task<string?> DescribeFailure(DeskRequest request, Func<Task<Refusal?>> run)
    {
        var words = request.Context.Words;
        try
        {
            return await run() is { } refusal ? $"{words.NotAllWasDone} {words.RefusalMessageFor(refusal)}" : null;
        }
        catch (Exception e) when (e is StorageException or TimeoutException or OrleansException)
        {
            return words.NotAllWasDone;
        }
    }

    /// <summary>Opens the list of calls. If several activities have one, the first page has a task for each.</summary>
    public async Task<DeskResponse> RedirectToCalls(
        DeskRequest request,
        IEnumerable<ActivityView> activities,
        string returnPath,
        DeskMessage message,
        CancellationToken cancellation
    )
    {
        await DependentItems.CatchUp(grains);
        await grains.Mailer.LookNow(cancellation);
        var hasMail = (await grains.Attention.Mail(request.By, request.Organisation, cancellation)).IsAvailable;
        List<ActivityId> withCalls = [];
        List<ActivityId> withOptionalCalls = [];
        foreach (var activity in activities)
        {
            var followUps = await grains
                .Activity(activity.Id)
                .ListParticipantsToContact(request.By, hasMail, cancellation);
            var calls = followUps.Where(it => it.Kind == FollowUpKind.Change).ToArray();
            if (calls.Any(it => !it.IsOptional))
            {
                withCalls.Add(activity.Id);
            }
            else if (calls.Length > 0)
            {
                withOptionalCalls.Add(activity.Id);
            }
        }

        var path = withCalls switch
        {
            [] when withOptionalCalls is [var only] => request.Context.Links.Activity(only).AttendanceList,
            [] => returnPath,
            [var only] => request.Context.Links.Activity(only).AttendanceList,
            _ => request.Context.HomePath,
        };
        return DeskResponse.Redirect(path, message);
    }

    /// <summary>A row can have appeared since the page was opened.</summary>
    private static string? DescribeMissingInput(DeskRequest request, ClosingQuestion question, string reason)
    {
        var at = request.Context;
        var byChoice = question.OpenRows.ToLookup(it => request.ReadText(ClosingQuestion.FieldOf(it)));
        var unanswered = byChoice
            .Where(it => it.Key is not (ClosingQuestion.Cancel or ClosingQuestion.GoAhead))
            .SelectMany(it => it)
            .ToArray();
        if (unanswered.Length > 0)
        {
            return at.Words.ChooseForRows([.. unanswered.Select(it => ProgrammeRow.TitleOf(it.First, at).Text)]);
        }

        var needsReason = byChoice[ClosingQuestion.Cancel].Any(it => it.Activities.Any());
        return needsReason && reason.Length == 0 ? at.Words.CancellationNeedsReason : null;
    }
}
