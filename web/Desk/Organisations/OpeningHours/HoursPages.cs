using NetworkBackend.Agendas;
using NetworkBackend.Centres;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Centres;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.OpeningHours;

/// <summary>A centre's opening hours: the week, the days that differ, and whether all of it is still right.</summary>
internal sealed class HoursPages(
    IGrainFactory grains,
    PageRenderer renderer,
    FormEditor editor,
    ExceptionDayAnswers exceptionDays
) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new("hoursPage", "GET", DeskLinks.Routes.Hours, Role.Reader, Show),
            new("saveHours", "POST", DeskLinks.Routes.Hours, Role.Editor, CentreForm.SaveHandler(editor, renderer)),
            new("saveOtherDays", "POST", DeskLinks.Routes.Hours.ExceptionDaysForm, Role.Editor, exceptionDays.Save)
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

    /// <summary>The page of the hours, with the refusal of a form if there is one.</summary>
    public static async Task<DeskResponse> Render(
        PageRenderer renderer,
        DeskRequest request,
        Refusal? refusal,
        CancellationToken cancellation
    ) =>
        await ProfilePages.LoadCentreModel(request, cancellation) is not { } model
            ? DeskResponse.Redirect(request.Context.HomePath)
            : await renderer.RenderDeskPage<ProfilePage>(
                refusal is null ? request.Context : request.Context.WithError(refusal),
                model with
                {
                    OpeningHoursModel = model.OpeningHoursModel with { OverridableRefusal = refusal },
                }
            );

    private Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation) =>
        Render(renderer, request, refusal: null, cancellation);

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

        var done = await grains
            .Hours(request.Organisation)
            .ResolveContactConflict(request.CreateCommand(), right, cancellation);
        return done.Succeeded
            ? DeskResponse.Redirect(
                request.ReadText("side") == ProfilePaths.Segment
                    ? request.Context.Links.CentreProfile
                    : request.Context.Links.Hours,
                OpeningHoursMessages.ContactSaved
            )
            : await Render(renderer, request, done.Refusal, cancellation);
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
            : await Render(renderer, request, done.Refusal, cancellation);
    }
}
