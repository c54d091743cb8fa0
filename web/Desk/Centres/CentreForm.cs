using NetworkBackend.Agendas;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
using NetworkBackend.Web.Desk.Activities;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Centres;

/// <summary>One form for a centre's profile and its week, which two grains store.</summary>
internal sealed class CentreForm : Form
{
    /// <summary>The hidden field of this form. Those of earlier releases have only the profile, or only the week.</summary>
    public const string IsWhole = "hele-siden";

    public static CentreForm Of(DeskRequest request, Form profile, Form week, bool isAboutHours)
    {
        var words = request.At.Words;
        var ofWeek = week.Fields.ExceptBy(profile.Fields.Select(it => it.Name), it => it.Name).ToArray();
        var hasNewWeek = !request.Text(FormMerge.Base).EndsWith(FormMerge.BaseOf(ofWeek), StringComparison.Ordinal);
        CentreForm form = new()
        {
            Version = isAboutHours ? week.Version : profile.Version,
            Stream = hasNewWeek ? week.Stream : profile.Stream,
            History = profile.History,
            IsPublic = true,
        };
        form.Fields.AddRange(
            profile.Fields.Select(it => isAboutHours ? it with { Fold = it.Fold ?? words.AboutCentre } : it)
        );
        form.Fields.AddRange(ofWeek.Select(it => it with { Fold = it.Fold ?? words.ChangeOpeningHours }));
        return form;
    }

    public static DeskHandler Saves(FormEditor editor, PageRenderer renderer) =>
        editor.Saves<ProfilePage, CentreModel>(ProfilePages.Load, (edit, model, cancellation) =>
            Write(renderer, edit, model, cancellation)
        );

    /// <summary>
    /// Checks the week, saves the profile, then the week, so that a mistake in either part saves neither. If the last
    /// step is interrupted, sending the form again changes nothing twice. A new number moves the version of the hours,
    /// so <see cref="FormEditor"/> then makes a second attempt.
    /// </summary>
    private static async Task<Outcome<DeskResponse>> Write(
        PageRenderer renderer,
        Edit edit,
        CentreModel model,
        CancellationToken cancellation
    )
    {
        var request = edit.Request;
        var today = request.At.Site.Today;
        var hasProfile = model.Form != model.Week;
        var hasWeek = model.Form != model.Profile;
        var stored = model.Hours.Hours;
        var week = hasWeek ? model.Hours.Week(request, today) : stored.Week;
        if (week is null)
        {
            return DeskWords.Unreadable(request.At.Words.NoSuchTime);
        }

        PlannedChange planned = new(
            model.Centre.Id,
            Times: week,
            Profile: hasProfile ? model.Profile.Bind(request) : null
        );
        if (await ChangeQuestion.Ask(renderer, request, planned, cancellation) is { } question)
        {
            return question;
        }

        if (request.Has(ChangeQuestion.Answer))
        {
            await request.At.Grains.HouseWatch.MarkCorrection(
                request.By,
                planned,
                ChangeQuestion.IsCorrection(request),
                cancellation
            );
        }

        var hours = (hasWeek ? model.Week.Bind(request) : stored) with { Week = week };
        var isChanged = stored != hours with { Telephone = stored.Telephone, Address = stored.Address };
        hours = hours with { Checked = today };

        // Staff who save at the address of the hours have seen them, so they count as checked even without a change.
        var savesHours = isChanged || model.IsAboutHours;
        var grain = request.At.Grains.Hours(model.Centre.Id);
        Refusal? refusal = null;
        if (hasProfile)
        {
            hours = hours with { Telephone = null, Address = null };
            refusal = savesHours ? await grain.Validate(request.By, hours, cancellation) : null;
            refusal ??= await WriteProfile(edit, model, cancellation);
        }

        if (refusal is null && savesHours)
        {
            var command = request.Command(":hours", Expected(edit, model.Week));
            refusal = (await grain.Put(command, hours, cancellation)).Refusal;
        }

        return refusal is null ? DeskResponse.To(request.Path, SharedMessages.Saved) : refusal;
    }

    private static async Task<Refusal?> WriteProfile(Edit edit, CentreModel model, CancellationToken cancellation)
    {
        var request = edit.Request;
        if (model.Profile["epost"].IsChangedIn(request) && request.HasImpossibleEmail("epost"))
        {
            return DeskWords.Unreadable(request.At.Words.WriteWholeAddress);
        }

        var profile = model.Profile.Bind(request) with { Picture = edit.Picture ?? new PictureId("") };
        var addresses = request.At.Grains.SignInAddresses;
        if (
            await addresses.CheckContact(request.By, model.Centre.Id, profile.Contact?.Email, cancellation) is
            { } refusal
        )
        {
            return refusal;
        }

        var command = request.Command(expected: Expected(edit, model.Profile));
        var centre = request.At.Grains.Centre(model.Centre.Id);
        return (await centre.Edit(command, profile, edit.PictureAlt, request.ErasesEarlier, cancellation)).Refusal;
    }

    /// <summary>A conflict in either part refuses both.</summary>
    private static long Expected(Edit edit, Form part) =>
        edit.Request.At.Conflicts.IsEmpty ? part.Version : edit.Expected;
}
