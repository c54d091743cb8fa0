using NetworkBackend.Agendas;
using NetworkBackend.Centres;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Centres;
using NetworkBackend.Web.Desk.Closings;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Layout;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.OpeningHours;

/// <summary>A centre's opening hours: the week, the days that differ, and whether all of it is still right.</summary>
internal sealed class HoursPages(
    IGrainFactory grains,
    PageRenderer renderer,
    FormEditor editor,
    ClosingAnswers closings,
    ReopeningAnswers reopenings
) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new("hoursPage", "GET", DeskLinks.Routes.Hours, Role.Reader, Show),
            new("saveHours", "POST", DeskLinks.Routes.Hours, Role.Editor, CentreForm.SaveHandler(editor, renderer)),
            new("saveOtherDays", "POST", DeskLinks.Routes.Hours.ExceptionDaysForm, Role.Editor, SaveExceptionDays)
            {
                FindPublicTexts = TextsToPublish.FromExceptionReason,
                ButtonName = "svar",
                AllowedButtonValues = [HoursButtons.Closed, HoursButtons.AsUsual, HoursButtons.OtherTimes],
            },
            new("confirmHours", "POST", DeskLinks.Routes.Hours.ConfirmStillCorrect, Role.Editor, ConfirmStillCorrect),
            new(
                "chooseContact",
                "POST",
                DeskLinks.Routes.Hours.ResolveContactConflict,
                Role.Editor,
                ResolveContactConflict
            ),
        ];

    private Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation) =>
        Show(request, refusal: null, cancellation);

    private async Task<DeskResponse> Show(DeskRequest request, Refusal? refusal, CancellationToken cancellation) =>
        await ProfilePages.LoadCentreModel(request, cancellation) is not { } model
            ? DeskResponse.Redirect(request.Context.HomePath)
            : await renderer.RenderDeskPage<ProfilePage>(
                refusal is null ? request.Context : request.Context.WithError(refusal),
                model with
                {
                    OpeningHoursModel = model.OpeningHoursModel with { OverridableRefusal = refusal },
                }
            );

    /// <summary>
    /// Adds a day or several that differ, or changes some in the list. What colleagues do with other days does not
    /// matter.
    /// </summary>
    private async Task<DeskResponse> SaveExceptionDays(DeskRequest request, CancellationToken cancellation)
    {
        if (request.HasField(OtherDaysForm.Remove))
        {
            return await RemoveException(request, cancellation);
        }

        if (request.HasField(OtherDaysForm.EraseReason) || request.HasField(OtherDaysForm.Widen))
        {
            return await editor.CreateMergeAndSaveHandler<ProfilePage, CentreModel>(
                ProfilePages.LoadCentreModel,
                WidenOrEraseReason
            )(request, cancellation);
        }

        var (exception, error) = OtherDaysForm.ReadNewException(request);
        if (exception is null)
        {
            return await Show(request.WithError(error), cancellation);
        }

        PlannedChange planned = new(
            request.Organisation,
            Added: exception,
            Overlap: request.ReadChoice(OtherDaysForm.Others, Overlap.Ask)
        );
        ClosingScope query = new(exception.Date, exception.Last, exception, planned.Overlap);
        ClosingQuestion closing = new(request.Path, query) { RepeatsHoursForm = true };
        Outcome<ClosingQuestion> loaded = exception.AsUsual
            ? closing
            : await closing.WithProgramme(request, cancellation);
        if (!loaded.Succeeded)
        {
            return await Show(request, loaded.Refusal, cancellation);
        }

        if (request.HasField(ChoiceFields.ShownDay))
        {
            return await closings.Answer(request, loaded.Value, request.Context.Links.Hours, cancellation);
        }

        return loaded.Value.OpenRows.IsEmpty
            ? await AddException(request, planned, cancellation)
            : await closings.Ask(request, loaded.Value, cancellation);
    }

    /// <summary>Saves days on which the centre has nothing to decide. Others may still be using its house.</summary>
    private async Task<DeskResponse> AddException(
        DeskRequest request,
        PlannedChange planned,
        CancellationToken cancellation
    )
    {
        if (await ChangeQuestion.RenderQuestionIfNeeded(renderer, request, planned, cancellation) is { } question)
        {
            return question;
        }

        var exception = planned.Added!;
        var saved = await grains
            .Hours(request.Organisation)
            .AddException(request.CreateCommand(), exception, planned.Overlap, cancellation);
        if (!saved.Succeeded)
        {
            return await Show(request, saved.Refusal, cancellation);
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

    /// <summary>An exception that a colleague has removed meanwhile stays away.</summary>
    private async Task<DeskResponse> RemoveException(DeskRequest request, CancellationToken cancellation)
    {
        var stored = await grains.Hours(request.Organisation).Get(cancellation);
        var week = stored.Value?.Hours.Week ?? WeeklyTimes.None;
        if (OtherDaysForm.FindChosen(request, OtherDaysForm.Remove, week) is not { } exception)
        {
            return DeskResponse.Redirect(request.Context.Links.Hours);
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

    private async Task<Outcome<DeskResponse>> WidenOrEraseReason(
        SubmittedEdit edit,
        CentreModel model,
        CancellationToken cancellation
    )
    {
        var changed = model.OpeningHoursModel.Hours with
        {
            Week = OtherDaysForm.WidenOrEraseChosenReason(edit.MergedRequest, model.OpeningHoursModel.Hours.Week),
            Telephone = null,
            Address = null,
        };
        PlannedChange planned = new(model.Centre.Id, Times: changed.Week);
        if (
            await ChangeQuestion.RenderQuestionIfNeeded(renderer, edit.MergedRequest, planned, cancellation) is
            { } question
        )
        {
            return question;
        }

        var saved = await grains.Hours(model.Centre.Id).SaveHours(edit.Command, changed, cancellation);
        return saved.Select(_ =>
            DeskResponse.Redirect(edit.MergedRequest.Context.Links.Hours, OpeningHoursMessages.HoursSaved)
        );
    }

    /// <summary>Takes the answer to which of two telephone numbers or addresses is right.</summary>
    private async Task<DeskResponse> ResolveContactConflict(DeskRequest request, CancellationToken cancellation)
    {
        ContactChange right = new(
            request.ReadLineOrNull("riktig-telefon", 40),
            request.ReadLineOrNull("riktig-adresse", 300)
        );
        if (request.HasField(PersonalDataQuestion.Correct))
        {
            return DeskResponse.Redirect(request.Context.Links.Hours);
        }

        if (right.Address is { } address && await AskAboutAddressChange(request, address, cancellation) is { } question)
        {
            return question;
        }

        var done = await grains.Hours(request.Organisation).ResolveContactConflict(request.CreateCommand(), right, cancellation);
        return done.Succeeded
            ? DeskResponse.Redirect(
                request.ReadText("side") == ProfilePaths.Segment
                    ? request.Context.Links.CentreProfile
                    : request.Context.Links.Hours,
                OpeningHoursMessages.ContactSaved
            )
            : await Show(request, done.Refusal, cancellation);
    }

    /// <summary>
    /// The page that shows whom another address touches; null if it touches nobody, or was confirmed there.
    /// </summary>
    private async Task<DeskResponse?> AskAboutAddressChange(
        DeskRequest request,
        string address,
        CancellationToken cancellation
    )
    {
        if (request.Context.Site.Centres.FirstOrDefault(it => it.Id == request.Organisation) is not { } centre)
        {
            return null;
        }

        var contact = CentreContact.None with { Address = address };
        PlannedChange planned = new(centre.Id, Profile: centre.Profile with { Contact = contact });
        if (request.HasField(ChangeQuestion.Answer))
        {
            await grains.VenueChangeRelay.MarkAddressCorrection(
                request.By,
                planned,
                ChangeQuestion.IsAnsweredAsCorrection(request),
                cancellation
            );
        }

        return await ChangeQuestion.RenderQuestionIfNeeded(renderer, request, planned, cancellation);
    }

    /// <summary>Confirms with one tap that all of it is still right.</summary>
    private async Task<DeskResponse> ConfirmStillCorrect(DeskRequest request, CancellationToken cancellation)
    {
        var done = await grains.Hours(request.Organisation).ConfirmUpToDate(request.CreateCommand(), cancellation);
        return done.Succeeded
            ? DeskResponse.Redirect(request.Context.Links.Hours, OpeningHoursMessages.HoursConfirmed)
            : await Show(request, done.Refusal, cancellation);
    }
}
