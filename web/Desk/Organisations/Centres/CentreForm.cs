using NetworkBackend.Agendas;
using NetworkBackend.Pictures;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Centres;

/// <summary>One form for a centre's profile and its week, which two grains store.</summary>
internal sealed class CentreForm : Form
{
    public static CentreForm CombineProfileAndHours(DeskRequest request, Form profile, Form week, bool isAboutHours)
    {
        var words = request.Context.Words;
        var ofWeek = week.Fields.ExceptBy(profile.Fields.Select(it => it.Name), it => it.Name).ToArray();
        var hasNewWeek = !request
            .ReadText(FormMerge.Base)
            .EndsWith(FormMerge.BaseDigestsOf(ofWeek), StringComparison.Ordinal);
        CentreForm form = new()
        {
            StoredVersion = isAboutHours ? week.StoredVersion : profile.StoredVersion,
            EventStreamKey = hasNewWeek ? week.EventStreamKey : profile.EventStreamKey,
            VersionHistoryKey = profile.VersionHistoryKey,
            IsPublic = true,
        };
        form.Fields.AddRange(
            profile.Fields.Select(it => isAboutHours ? it with { FoldTitle = it.FoldTitle ?? words.AboutCentre } : it)
        );
        form.Fields.AddRange(ofWeek.Select(it => it with { FoldTitle = it.FoldTitle ?? words.ChangeOpeningHours }));
        return form;
    }

    public static DeskHandler SaveHandler(FormEditor editor, PageRenderer renderer) =>
        editor.CreateMergeAndSaveHandler<ProfilePage, CentreModel>(
            ProfilePages.LoadCentreModel,
            (edit, model, cancellation) => SaveProfileAndHours(renderer, edit, model, cancellation)
        );

    /// <summary>
    /// Checks the week, saves the profile, then the week, so that a mistake in either part saves neither. If the last
    /// step is interrupted, sending the form again changes nothing twice. A new number moves the version of the hours,
    /// so <see cref="FormEditor"/> then makes a second attempt.
    /// </summary>
    private static async Task<Outcome<DeskResponse>> SaveProfileAndHours(
        PageRenderer renderer,
        SubmittedEdit edit,
        CentreModel model,
        CancellationToken cancellation
    )
    {
        var request = edit.MergedRequest;
        var today = request.Context.Site.Today;
        var storedHours = model.OpeningHoursModel.Hours;
        var week = model.OpeningHoursModel.ReadWeek(request, today);
        if (week is null)
        {
            return DeskWords.InvalidInputRefusal(request.Context.Words.NoSuchTime);
        }

        PlannedChange planned = new(
            model.Centre.Id,
            Times: week,
            Profile: model.ProfileForm.ApplySubmittedChanges(request)
        );
        if (await ChangeQuestion.RenderQuestionIfNeeded(renderer, request, planned, cancellation) is { } question)
        {
            return question;
        }

        if (request.HasField(ChangeQuestion.Answer))
        {
            await request.Context.Grains.VenueChangeRelay.MarkAddressCorrection(
                request.By,
                planned,
                ChangeQuestion.IsAnsweredAsCorrection(request),
                cancellation
            );
        }

        var hours = model.WeekForm.ApplySubmittedChanges(request) with { Week = week };
        var isChanged = storedHours != hours with { Telephone = storedHours.Telephone, Address = storedHours.Address };
        hours = hours with { Checked = today, Telephone = null, Address = null };

        // Staff who save at the address of the hours have seen them, so they count as checked even without a change.
        var savesHours = isChanged || model.ShowsHoursFirst;
        var grain = request.Context.Grains.Hours(model.Centre.Id);
        var refusal = savesHours ? await grain.PreviewSaveHours(request.By, hours, cancellation) : null;
        refusal ??= await SaveProfile(edit, model, cancellation);

        if (refusal is null && savesHours)
        {
            var command = request.CreateCommand(":hours", ExpectedVersion(edit, model.WeekForm));
            refusal = (await grain.SaveHours(command, hours, cancellation)).Refusal;
        }

        var message = model.ShowsHoursFirst ? OpeningHoursMessages.HoursSaved : ProfileMessages.DetailsSaved;
        return refusal is null ? DeskResponse.Redirect(request.Path, message) : refusal;
    }

    private static async Task<Refusal?> SaveProfile(
        SubmittedEdit edit,
        CentreModel model,
        CancellationToken cancellation
    )
    {
        var request = edit.MergedRequest;
        if (model.ProfileForm["epost"].IsChangedIn(request) && request.HasInvalidEmail("epost"))
        {
            return DeskWords.InvalidInputRefusal(request.Context.Words.WriteWholeAddress);
        }

        var profile = model.ProfileForm.ApplySubmittedChanges(request) with
        {
            Picture = edit.Picture ?? new PictureId(""),
        };
        var addresses = request.Context.Grains.SignInAddresses;
        if (
            await addresses.PreviewContactRefusal(request.By, model.Centre.Id, profile.Contact?.Email, cancellation) is
            { } refusal
        )
        {
            return refusal;
        }

        var command = request.CreateCommand(expected: ExpectedVersion(edit, model.ProfileForm));
        var centre = request.Context.Grains.Centre(model.Centre.Id);
        return (
            await centre.EditProfileAndContact(
                command,
                profile,
                edit.PictureAltText,
                request.ErasesEarlierVersions,
                cancellation
            )
        ).Refusal;
    }

    /// <summary>A conflict in either part refuses both.</summary>
    private static long ExpectedVersion(SubmittedEdit edit, Form part) =>
        edit.MergedRequest.Context.MergeConflicts.IsEmpty ? part.StoredVersion : edit.ExpectedVersion;
}
