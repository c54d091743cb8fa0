using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Proceedings;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities.Reports;

/// <summary>The model of the edit form for minutes and group work.</summary>
/// <param name="EditedPartId">The id of the text.</param>
/// <param name="StoredPart">The stored text; null for a new one.</param>
/// <param name="GroupWorkParts">All questions and tables.</param>
/// <param name="Form">The form of the text.</param>
public sealed record ProceedingsFormModel(
    ActivityView Activity,
    PartId EditedPartId,
    PartView? StoredPart,
    ImmutableArray<PartSummary> GroupWorkParts,
    Form<PartText> Form
) : IFormModel<PartText>;

/// <summary>The pages of minutes and group work.</summary>
internal sealed class ProceedingsPages(IGrainFactory grains, PageRenderer renderer, FormEditor editor) : IDeskSection
{
    private const string Minutes = "tekst";

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("minutesPage", "GET", ActivityLinks.Route.Minutes, Role.Reader, Show),
        new("notesPage", "GET", ActivityLinks.Route.GroupNotes("{del}"), Role.Reader, Show),
        new("saveNotes", "POST", ActivityLinks.Route.GroupNotes("{del}"), Role.Editor, Save) { AllowedButtonValues = [ActivityButtons.DraftUpdate] },
    ];

    private DeskHandler Show => renderer.CreateShowPageHandler<TextsPage, ProceedingsFormModel>(LoadFormModel);

    private DeskHandler Save =>
        editor.CreateMergeAndSaveHandler<TextsPage, ProceedingsFormModel>(LoadFormModel, SaveAndOptionallyDraftNews);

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

    private async Task<ProceedingsFormModel?> LoadFormModel(DeskRequest request, CancellationToken cancellation)
    {
        if (
            request.RouteId<ActivityId>() is not { } id
            || (await grains.Activity(id).Get(request.By, cancellation)).Value is not { } activity
        )
        {
            return null;
        }

        var part = ParsePartIdFromUrl(request.RouteValues.GetValueOrDefault("del") ?? Minutes);
        var words = request.Context.Words;
        var text = (await grains.Proceedings(id).Get(request.By, part, null, cancellation)).Value;
        var usualTitle = part switch
        {
            { Table: { } table } => $"{words.Table} {table}",
            { Question: null } => words.Minutes,
            _ => "",
        };
        Form<PartText> form = new(new PartText(text?.Part.Title ?? usualTitle, text?.Text ?? ""))
        {
            StoredVersion = text?.Part.Version ?? 0,
            VersionFieldName = "fra-versjon",
            VersionHistoryKey = new(PartVersions.Name, id.Value, FormatPartIdForUrl(part)),
            IsPublic = activity.State == ActivityState.Reported,
            AsksAboutPersonNames = true,
        };
        form.AddText(PartTextFields.Title, usualTitle.Length > 0 ? words.Title : words.Question, "tittel-tekst")
            .AddText(PartTextFields.Text, words.Text, "tekst-tekst", it =>
                it with
                {
                    Type = InputType.Editor,
                    TextLanguage = activity.Profile.Language,
                }
            );
        return new(
            activity,
            part,
            text,
            (await grains.Proceedings(id).GroupWork(request.By, cancellation)).OrEmpty(),
            form
        );
    }

    /// <summary>Saves the text, and begins a news item with it if the form asks for that.</summary>
    private async Task<Outcome<DeskResponse>> SaveAndOptionallyDraftNews(
        SubmittedEdit edit,
        ProceedingsFormModel found,
        CancellationToken cancellation
    )
    {
        var request = edit.MergedRequest;
        var activity = found.Activity.Id;
        var text = found.Form.ApplySubmittedChanges(request) with { ErasesEarlier = request.ErasesEarlierVersions };
        if (request.PressedButton != ActivityButtons.DraftUpdate)
        {
            var saved = await grains
                .Proceedings(activity)
                .Write(request.CreateCommand(), found.EditedPartId, (int)edit.ExpectedVersion, text, cancellation);
            return saved.Select(_ => DeskResponse.Redirect(request.Path, ActivityMessages.ProceedingsSaved));
        }

        var drafted = await grains
            .Update(request.DeriveId<UpdateId>("upd"))
            .DraftFromMinutes(
                request.CreateCommand(),
                request.Organisation,
                new PartSource(activity, found.EditedPartId, (int)edit.ExpectedVersion),
                text,
                cancellation
            );
        return drafted.Select(it =>
            DeskResponse.Redirect(request.Context.Links.Update(it.Id), ActivityMessages.UpdateDrafted)
        );
    }
}
