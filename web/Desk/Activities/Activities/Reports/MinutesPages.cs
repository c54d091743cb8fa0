using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Minutes;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities.Reports;

/// <summary>The model of the edit form for minutes and group work.</summary>
/// <param name="EditedPartId">The id of the text.</param>
/// <param name="StoredPart">The stored text; null for a new one.</param>
/// <param name="GroupWorkParts">All questions and tables.</param>
/// <param name="Form">The form of the text.</param>
public sealed record MinutesFormModel(
    ActivityView Activity,
    PartId EditedPartId,
    PartView? StoredPart,
    ImmutableArray<PartSummary> GroupWorkParts,
    Form<PartText> Form
) : IReportFormModel;

/// <summary>The pages of minutes and group work.</summary>
internal sealed class MinutesPages(IGrainFactory grains, PageRenderer renderer, FormEditor editor, ReportWriter reports)
    : IDeskSection
{
    private const string Minutes = "tekst";

    private static readonly ImmutableArray<string> buttons =
    [
        ActivityButtons.DraftUpdate,
        ActivityButtons.MarkHeld,
        ActivityButtons.SaveCount,
        ActivityButtons.PublishReport,
    ];

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("minutesPage", "GET", ActivityLinks.Route.Minutes, Role.Reader, Show),
        new("notesPage", "GET", ActivityLinks.Route.GroupNotes("{del}"), Role.Reader, Show),
        new("saveNotes", "POST", ActivityLinks.Route.GroupNotes("{del}"), Role.Editor, Save)
            { AllowedButtonValues = buttons },
    ];

    private DeskHandler Show => renderer.CreateShowPageHandler<TextsPage, MinutesFormModel>(LoadFormModel);

    private DeskHandler Save =>
        editor.CreateMergeAndSaveHandler<TextsPage, MinutesFormModel>(LoadFormModel, SaveReportOrText);

    /// <summary>Returns a text's name in URLs, e.g. <c>1-2</c> for the second table of the first question.</summary>
    public static string FormatPartIdForUrl(PartId part) =>
        part switch
        {
            { Table: { } table, Question: { } question } => string.Create(
                CultureInfo.InvariantCulture,
                $"{question}-{table}"
            ),
            { Question: { } question } => question.ToString(CultureInfo.InvariantCulture),
            _ => Minutes,
        };

    /// <summary>Returns the text with a name in a URL.</summary>
    public static PartId ParsePartIdFromUrl(string name)
    {
        if (name == Minutes)
        {
            return PartId.Minutes;
        }

        var id = name.Split('-') is [var question, var table]
            ? $"groupwork/{question}/tables/{table}"
            : $"groupwork/{name}";
        return PartId.TryFrom(id, out var part) ? part : PartId.Minutes;
    }

    private async Task<MinutesFormModel?> LoadFormModel(DeskRequest request, CancellationToken cancellation)
    {
        if (
            request.RouteId<ActivityId>() is not { } id
            || (await grains.Activity(id).GetWithActions(request.By, cancellation)).Value is not { } activity
        )
        {
            return null;
        }

        var part = ParsePartIdFromUrl(request.RouteValues.GetValueOrDefault("del") ?? Minutes);
        var text = (await grains.Minutes(id).GetPart(request.By, part, null, cancellation)).Value;
        var groupWork = await grains.Minutes(id).ListGroupWork(request.By, cancellation);
        var form =
            part == PartId.Minutes
                ? await ReportForm.Load(request, activity, cancellation)
                : BuildGroupWorkForm(activity, part, text, request.Context.Words);
        return new(activity, part, text, groupWork.OrEmpty(), form);
    }

    private static Form<PartText> BuildGroupWorkForm(
        ActivityView activity,
        PartId part,
        PartView? text,
        DeskWords words
    )
    {
        var usualTitle = part.Table is { } table ? $"{words.Table} {table}" : "";
        Form<PartText> form = new(new PartText(text?.Part.Title ?? usualTitle, text?.Text ?? ""))
        {
            StoredVersion = text?.Part.Version ?? 0,
            VersionFieldName = "fra-versjon",
            VersionHistoryKey = new(PartVersions.Name, activity.Id.Value, FormatPartIdForUrl(part)),
            IsPublic = activity.State == ActivityState.Reported,
            AsksAboutPersonNames = true,
            ReportedActivity = activity.Id,
        };
        return form.AddText(PartTextFields.Title, usualTitle.Length > 0 ? words.Title : words.Question, "tittel-tekst")
            .AddText(PartTextFields.Text, words.Text, "tekst-tekst", it =>
                it with
                {
                    Type = InputType.Editor,
                    TextLanguage = activity.Profile.Language,
                }
            );
    }

    private async Task<Outcome<DeskResponse>> SaveReportOrText(
        SubmittedEdit edit,
        MinutesFormModel model,
        CancellationToken cancellation
    )
    {
        var request = edit.MergedRequest;
        var isMinutes = model.EditedPartId == PartId.Minutes;
        var hasCount = isMinutes && model.Activity.Allows(ActivityAction.Report);
        var changesCount = hasCount && HeadCountFields.IsChanged(request, model.Activity);

        // Making an update saves only the text, and a typed head count would be lost.
        if (changesCount && request.PressedButton == ActivityButtons.DraftUpdate)
        {
            return DeskWords.InvalidInputRefusal(request.Context.Words.SaveCountFirst);
        }

        return changesCount || (isMinutes && ReportForm.EndsActivity(request))
            ? await reports.Save(edit, model, cancellation)
            : await SaveAndOptionallyDraftNews(edit, model, cancellation);
    }

    /// <summary>Saves the text, and begins a news item with it if the form asks for that.</summary>
    private async Task<Outcome<DeskResponse>> SaveAndOptionallyDraftNews(
        SubmittedEdit edit,
        MinutesFormModel model,
        CancellationToken cancellation
    )
    {
        var request = edit.MergedRequest;
        var activity = model.Activity.Id;
        var text = ReportForm.ReadText(model.Form, request);
        if (request.PressedButton != ActivityButtons.DraftUpdate)
        {
            var saved = await grains
                .Minutes(activity)
                .WritePart(request.CreateCommand(), model.EditedPartId, (int)edit.ExpectedVersion, text, cancellation);
            return saved.Select(_ => DeskResponse.Redirect(request.Path, ActivityMessages.ProceedingsSaved));
        }

        var drafted = await grains
            .Update(request.DeriveId<UpdateId>("upd"))
            .CreateDraftFromMinutes(
                request.CreateCommand(),
                request.Organisation,
                new PartSource(activity, model.EditedPartId, (int)edit.ExpectedVersion),
                text,
                cancellation
            );
        return drafted.Select(it =>
            DeskResponse.Redirect(request.Context.Links.Update(it.Id), ActivityMessages.UpdateDrafted)
        );
    }
}
