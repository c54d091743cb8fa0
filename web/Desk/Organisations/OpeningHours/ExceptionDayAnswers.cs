using System.Diagnostics;
using NetworkBackend.Agendas;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Centres;
using NetworkBackend.Web.Desk.Closings;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.OpeningHours;

/// <summary>
/// Answers the forms for days that differ from other weeks. What colleagues do with other days does not matter.
/// </summary>
internal sealed class ExceptionDayAnswers(
    IGrainFactory grains,
    PageRenderer renderer,
    FormEditor editor,
    ClosingAnswers closings,
    ReopeningAnswers reopenings
) : ISingleton
{
    public Task<DeskResponse> Save(DeskRequest request, CancellationToken cancellation) =>
        OtherDaysForm.ReadAction(request) switch
        {
            OtherDaysAction.Add => AddException(request, cancellation),
            OtherDaysAction.Remove => RemoveException(request, cancellation),
            OtherDaysAction.EraseReason => EditWeek(request, OtherDaysForm.EraseChosenReason, cancellation),
            OtherDaysAction.Widen => EditWeek(request, OtherDaysForm.WidenChosenException, cancellation),
            var action => throw new UnreachableException($"no answer to {action}"),
        };

    /// <summary>Asks first what becomes of the programme on those days, if there is any.</summary>
    private async Task<DeskResponse> AddException(DeskRequest request, CancellationToken cancellation)
    {
        var (exception, error) = OtherDaysForm.ReadNewException(request);
        if (exception is null)
        {
            return await HoursPages.Render(renderer, request.WithError(error), refusal: null, cancellation);
        }

        var overlap = request.ReadChoice(OtherDaysForm.Others, Overlap.Ask);
        var question = await LoadClosingQuestion(request, exception, overlap, cancellation);
        if (!question.Succeeded)
        {
            return await HoursPages.Render(renderer, request, question.Refusal, cancellation);
        }

        var answersQuestion = request.HasField(ChoiceFields.ShownDay);
        if (answersQuestion)
        {
            return await closings.Answer(request, question.Value, request.Context.Links.Hours, cancellation);
        }

        PlannedChange planned = new(request.Organisation, Added: exception, Overlap: overlap);
        return question.Value.OpenRows.IsEmpty
            ? await SaveAddedException(request, planned, cancellation)
            : await closings.Ask(request, question.Value, cancellation);
    }

    /// <summary>Days that are open as usual close nothing, so their question has no programme.</summary>
    private static async Task<Outcome<ClosingQuestion>> LoadClosingQuestion(
        DeskRequest request,
        WeeklyException exception,
        Overlap overlap,
        CancellationToken cancellation
    )
    {
        ClosingScope scope = new(exception.Date, exception.Last, exception, overlap);
        ClosingQuestion question = new(request.Path, scope) { RepeatsHoursForm = true };
        return exception.AsUsual ? question : await question.WithProgramme(request, cancellation);
    }

    /// <summary>Saves days on which the centre has nothing to decide. Others may still be using its house.</summary>
    private async Task<DeskResponse> SaveAddedException(
        DeskRequest request,
        PlannedChange planned,
        CancellationToken cancellation
    )
    {
        if (await ChangeQuestion.RenderQuestionIfNeeded(renderer, request, planned, cancellation) is { } question)
        {
            return question;
        }

        var exception = planned.Added! with { ReasonIsPublic = true };
        var saved = await grains
            .Hours(request.Organisation)
            .AddException(request.CreateCommand(), exception, planned.Overlap, cancellation);
        if (!saved.Succeeded)
        {
            return await HoursPages.Render(renderer, request, saved.Refusal, cancellation);
        }

        var links = request.Context.Links;
        if (!exception.IsClosing)
        {
            return DeskResponse.Redirect(links.Hours, OpeningHoursMessages.HoursSaved);
        }

        var guests = await HostedEntry.Load(request, exception.Date, exception.Last, cancellation);
        return DeskResponse
            .Redirect(
                guests.IsEmpty ? links.Hours.Path : links.Closing(exception.Date, exception.Last),
                OpeningHoursMessages.Closed
            )
            .WithShareOffer(exception.Date, exception.Last);
    }

    /// <summary>An exception that a colleague has removed meanwhile stays away, and a newer one stays.</summary>
    private async Task<DeskResponse> RemoveException(DeskRequest request, CancellationToken cancellation)
    {
        var stored = await grains.Hours(request.Organisation).Get(cancellation);
        var week = stored.Value?.Hours.Week ?? WeeklyTimes.None;
        if (OtherDaysForm.FindChosen(request, OtherDaysForm.Remove, week) is not { } exception)
        {
            return DeskResponse.Redirect(request.Context.Links.Hours);
        }

        if (!OtherDaysForm.IsAsShown(request, OtherDaysForm.Remove, exception))
        {
            var overtaken = request.WithError(request.Context.Words.OtherDaysWereChanged);
            return await HoursPages.Render(renderer, overtaken, refusal: null, cancellation);
        }

        ReopeningQuestion removal = new(
            request.Path,
            new(exception.Date, exception.Last),
            House: new(exception.Date, exception.Last, RemovesException: true)
        );
        var question = await removal.WithProgramme(request, cancellation);
        if (!request.HasField(ChoiceFields.ShownDay))
        {
            if (question.Rows.Any(ReopeningQuestion.CanReturn))
            {
                return await reopenings.Ask(request, question);
            }

            PlannedChange planned = new(request.Organisation, Times: week.Without(exception.Date, exception.Until));
            if (await ChangeQuestion.RenderQuestionIfNeeded(renderer, request, planned, cancellation) is { } affected)
            {
                return affected;
            }
        }

        return await reopenings.Answer(request, question, request.Context.Links.Hours, cancellation);
    }

    /// <summary>Changes the week as it is stored now, so that the changes of colleagues stay.</summary>
    private Task<DeskResponse> EditWeek(
        DeskRequest request,
        Func<DeskRequest, WeeklyTimes, WeeklyTimes> change,
        CancellationToken cancellation
    )
    {
        var save = editor.CreateMergeAndSaveHandler<ProfilePage, CentreModel>(
            ProfilePages.LoadCentreModel,
            (edit, model, token) =>
                SaveWeek(edit, model, change(edit.MergedRequest, model.OpeningHoursModel.Hours.Week), token)
        );
        return save(request, cancellation);
    }

    private async Task<Outcome<DeskResponse>> SaveWeek(
        SubmittedEdit edit,
        CentreModel model,
        WeeklyTimes week,
        CancellationToken cancellation
    )
    {
        var request = edit.MergedRequest;
        PlannedChange planned = new(model.Centre.Id, Times: week);
        if (await ChangeQuestion.RenderQuestionIfNeeded(renderer, request, planned, cancellation) is { } question)
        {
            return question;
        }

        var hours = model.OpeningHoursModel.Hours with { Week = week, Telephone = null, Address = null };
        var saved = await grains.Hours(model.Centre.Id).SaveHours(edit.Command, hours, cancellation);
        return saved.Select(_ => DeskResponse.Redirect(request.Context.Links.Hours, OpeningHoursMessages.HoursSaved));
    }
}
