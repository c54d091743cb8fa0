using System.Collections.Immutable;
using NetworkBackend.Agendas;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Activities;
using NetworkBackend.Web.Desk.Centres;
using NetworkBackend.Web.Desk.Closings;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.OpenDoors;

/// <summary>A centre's opening hours: the week, the days that differ, and whether all of it is still right.</summary>
internal sealed class HoursPages(IGrainFactory grains, PageRenderer renderer, FormEditor editor) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new("hoursPage", "GET", DeskLinks.Routes.Hours, Role.Reader, Show),
            new("saveHours", "POST", DeskLinks.Routes.Hours, Role.Editor, CentreForm.Saves(editor, renderer)),
            new("saveOtherDays", "POST", DeskLinks.Routes.Hours.OtherDays, Role.Editor, SaveException)
            {
                Publishes = PublicForm.OfReason,
                ButtonName = "svar",
                Buttons = [HoursButtons.Closed, HoursButtons.AsUsual, HoursButtons.OtherTimes],
            },
            new("confirmHours", "POST", DeskLinks.Routes.Hours.Confirm, Role.Editor, Check),
            new("chooseContact", "POST", DeskLinks.Routes.Hours.Contact, Role.Editor, ChooseContact),
        ];

    private Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation) =>
        Show(request, refusal: null, cancellation);

    private async Task<DeskResponse> Show(DeskRequest request, Refusal? refusal, CancellationToken cancellation) =>
        await ProfilePages.Load(request, cancellation) is not { } model
            ? DeskResponse.To(request.At.Home)
            : await renderer.Desk<ProfilePage>(
                refusal is null ? request.At : request.At.With(refusal),
                model with
                {
                    Hours = model.Hours with { Asked = refusal },
                }
            );

    /// <summary>Adds a day or several that differ, or changes some in the list. What colleagues do with other days does not matter.</summary>
    private async Task<DeskResponse> SaveException(DeskRequest request, CancellationToken cancellation)
    {
        if (request.Has(OtherDaysForm.Remove) || request.Has(OtherDaysForm.Widen))
        {
            return await editor.Saves<ProfilePage, CentreModel>(ProfilePages.Load, ChangeException)(
                request,
                cancellation
            );
        }

        var (exception, error) = OtherDaysForm.Read(request);
        if (exception is null)
        {
            return await Show(request.With(error), cancellation);
        }

        PlannedChange planned = new(
            request.Organisation,
            Added: exception,
            Overlap: request.Choice(OtherDaysForm.Others, Overlap.Ask)
        );
        if (await ChangeQuestion.Ask(renderer, request, planned, cancellation) is { } question)
        {
            return question;
        }

        var saved = await grains
            .Hours(request.Organisation)
            .AddException(request.Command(), exception, planned.Overlap, cancellation);
        return saved.Succeeded
            ? await AfterSaving(request, exception, cancellation)
            : await Show(request, saved.Refusal, cancellation);
    }

    /// <summary>Leads to the page that names what the days affect, if they affect anything.</summary>
    private async Task<DeskResponse> AfterSaving(
        DeskRequest request,
        WeeklyException saved,
        CancellationToken cancellation
    )
    {
        var affected = await ShownClosing.Read(grains, request, saved.Date, saved.Last, cancellation);
        var matters = saved.IsClosing ? !affected.IsEmpty : affected.Dates.Any(ShownClosing.IsAffected);
        return DeskResponse.To(
            matters ? ShownClosing.AddressOf(request.At, saved.Date, saved.Last) : request.At.Links.Hours,
            saved.IsClosing ? OpenDoorsMessages.Closed : SharedMessages.Saved
        );
    }

    private async Task<Outcome<DeskResponse>> ChangeException(
        Edit edit,
        CentreModel model,
        CancellationToken cancellation
    )
    {
        var changed = model.Hours.Hours with
        {
            Week = OtherDaysForm.Changed(edit.Request, model.Hours.Hours.Week),
            Telephone = null,
            Address = null,
        };
        PlannedChange planned = new(model.Centre.Id, Times: changed.Week);
        if (await ChangeQuestion.Ask(renderer, edit.Request, planned, cancellation) is { } question)
        {
            return question;
        }

        var saved = await grains.Hours(model.Centre.Id).Put(edit.Command, changed, cancellation);
        return saved.Select(_ => DeskResponse.To(edit.Request.At.Links.Hours, SharedMessages.Saved));
    }

    /// <summary>Takes the answer to which of two telephone numbers or addresses is right.</summary>
    private async Task<DeskResponse> ChooseContact(DeskRequest request, CancellationToken cancellation)
    {
        ContactChange right = new(request.LineOrNull("riktig-telefon", 40), request.LineOrNull("riktig-adresse", 300));
        if (request.Has(PersonalDataQuestion.Correct))
        {
            return DeskResponse.To(request.At.Links.Hours);
        }

        if (right.Address is { } address && await AskAboutAddress(request, address, cancellation) is { } question)
        {
            return question;
        }

        var done = await grains.Hours(request.Organisation).SettleContact(request.Command(), right, cancellation);
        return done.Succeeded
            ? DeskResponse.To(
                request.Text("side") == ProfilePaths.Segment ? request.At.Links.CentreProfile : request.At.Links.Hours,
                SharedMessages.Saved
            )
            : await Show(request, done.Refusal, cancellation);
    }

    /// <summary>The page that shows whom another address touches; null if it touches nobody, or was confirmed there.</summary>
    private async Task<DeskResponse?> AskAboutAddress(
        DeskRequest request,
        string address,
        CancellationToken cancellation
    )
    {
        if (request.At.Site.Centres.FirstOrDefault(it => it.Id == request.Organisation) is not { } centre)
        {
            return null;
        }

        var contact = CentreContact.None with { Address = address };
        PlannedChange planned = new(centre.Id, Profile: centre.Profile with { Contact = contact });
        if (request.Has(ChangeQuestion.Answer))
        {
            await grains.HouseWatch.MarkCorrection(
                request.By,
                planned,
                ChangeQuestion.IsCorrection(request),
                cancellation
            );
        }

        return await ChangeQuestion.Ask(renderer, request, planned, cancellation);
    }

    /// <summary>Confirms with one tap that all of it is still right.</summary>
    private async Task<DeskResponse> Check(DeskRequest request, CancellationToken cancellation)
    {
        var done = await grains.Hours(request.Organisation).Check(request.Command(), cancellation);
        return done.Succeeded
            ? DeskResponse.To(request.At.Links.Hours, SharedMessages.Saved)
            : await Show(request, done.Refusal, cancellation);
    }
}
