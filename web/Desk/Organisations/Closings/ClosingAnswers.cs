using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Web.Desk.Activities;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>Shows a <see cref="ClosingQuestion"/>, sends its answer, and leads on to the calls.</summary>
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
        DayClosing closing = new(
            question.Query,
            ChoiceFields.ReadChoices(request),
            request.ReadLineOrNull("grunn"),
            ChoiceFields.ReadVersion(request)
        )
        {
            ReasonIsPublic = true,
        };
        var outcome = await grains
            .Closings(request.Organisation)
            .CloseDays(request.CreateCommand(), closing, cancellation);
        if (DescribeFailure(request, outcome) is { } failure)
        {
            var current = await question.WithProgramme(request, cancellation);
            var again = (current.Value ?? question) with { IsOvertaken = outcome.Refusal?.Kind == RefusalKind.Stale };
            return await Ask(request.WithError(failure), again, cancellation);
        }

        var message = question switch
        {
            { OnlyRow: not null } => ClosingMessages.RowCancelled,
            { Query.Planned.IsClosing: true } => OpeningHoursMessages.Closed,
            { Query.Planned: not null } => OpeningHoursMessages.HoursSaved,
            _ => ClosingMessages.ChoicesSaved,
        };
        var redirect = await RedirectToCalls(request, outcome.Value!, returnPath, message, cancellation);
        return outcome.Value!.IsFinished
            ? redirect.WithShareOffer(question.Query.From, question.Query.Until)
            : redirect;
    }

    /// <summary>Returns why the question must be shown again; null if it is answered.</summary>
    public static string? DescribeFailure(DeskRequest request, Outcome<ClosingResult> outcome)
    {
        var words = request.Context.Words;
        if (!outcome.Succeeded)
        {
            return words.RefusalMessageFor(outcome.Refusal);
        }

        return outcome.Value.Skipped is { } skipped
            ? $"{words.NotAllWasDone} {words.RefusalMessageFor(skipped)}"
            : null;
    }

    /// <summary>Opens the list of calls. If several activities have one, the first page has a task for each.</summary>
    public async Task<DeskResponse> RedirectToCalls(
        DeskRequest request,
        ClosingResult result,
        string returnPath,
        DeskMessage message,
        CancellationToken cancellation
    )
    {
        if (!result.IsFinished)
        {
            return DeskResponse.Redirect(request.Context.HomePath, ClosingMessages.FinishesByItself);
        }

        await grains.Mailer.SendQueuedMail(cancellation);
        var hasMail = (
            await grains.NotificationSettings.GetMailPreferences(request.By, request.Organisation, cancellation)
        ).IsAvailable;
        List<ActivityId> withCalls = [];
        List<ActivityId> withOptionalCalls = [];
        foreach (var activity in ProgrammeRow.GroupEntries(result.Chosen).SelectMany(it => it.Activities))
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
}
