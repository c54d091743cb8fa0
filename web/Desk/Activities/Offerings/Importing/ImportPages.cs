using Microsoft.AspNetCore.Http;
using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Activities;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Offerings.Previews;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.UnsavedTexts;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Offerings.Importing;

/// <summary>
/// Updates a centre's programme from the list that it has in Excel or Word. The list travels with the form; nothing is
/// stored before somebody says so.
/// </summary>
internal sealed class ImportPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    /// <summary>The query parameter that opens the first page although a list is unfinished.</summary>
    public const string AnotherListParameter = "annen";

    public static DeskMenuEntry MenuEntry { get; } =
        new(6, links => links.ImportOfferings, at => at.Words.FromAList)
        {
            HelpTopics = words => words.HelpWithLists,
            Part = MenuPart.More,
            IsVisibleTo = at => at.IsCentre && at.MayEdit,
        };

    public ImmutableArray<DeskPage> Pages =>
        [
            new("offeringListPage", "GET", DeskLinks.Routes.ImportOfferings, Role.Editor, Show),
            new("importOfferings", "POST", DeskLinks.Routes.ImportOfferings, Role.Editor, PreviewOrSave)
            {
                FindPublicTexts = ReadTextsToPublish,
                AllowedButtonValues = ImportButtons.All,
            },
        ];

    /// <summary>An empty page, or the list that somebody has not finished.</summary>
    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation)
    {
        var unsaved = await UnsavedForms.WithUnsavedText(request, $"{request.Path}#");
        if (!unsaved.HasField("liste") || request.Query.ContainsKey(AnotherListParameter))
        {
            return await renderer.RenderDeskPage<ImportPage>(request.Context, ImportedList.None);
        }

        var (list, _) = await new ListReading(grains, unsaved).Read(cancellation);
        return await renderer.RenderDeskPage<ImportPage>(request.Context, list);
    }

    private async Task<DeskResponse> PreviewOrSave(DeskRequest request, CancellationToken cancellation)
    {
        ListReading reading = new(grains, request);
        var (list, error) = await reading.Read(cancellation);
        var saves = request.PressedButton is ImportButtons.Publish or ImportButtons.Draft;
        error ??= saves ? FindObstacle(request, list, reading.TimesFrom) : null;
        if (error is not null || !saves)
        {
            return await RenderPreview(request.Context.WithError(error), list);
        }

        var entries = list.EntriesToSave();
        var refusals = await grains
            .OfferingImport(request.Organisation)
            .ImportOfferings(request.CreateCommand(), entries, cancellation);
        var problems = DescribeRefusals(request, list, entries.Zip(refusals));
        if (problems.Length == 0 && !list.HasQuestions)
        {
            return RedirectAfterSaving(request, list);
        }

        var words = request.Context.Words;
        var (remaining, _) = await reading.Read(cancellation);
        var at =
            problems.Length == 0
                ? request.Context with
                {
                    SuccessMessage = words.SavedExceptQuestions,
                }
                : request.Context.WithError(words.SavedExcept(problems));
        return await RenderPreview(at, remaining);
    }

    /// <summary>What has to happen before the ticked rows are saved; null for nothing.</summary>
    private static string? FindObstacle(DeskRequest request, ImportedList list, DateOnly? timesFrom)
    {
        var words = request.Context.Words;
        var preview = list.Preview;
        var hasNewQuestion =
            list.Lines.Count(it => it.Preview.Section == PreviewSection.Asked) > request.ReadNumber("uklare");
        if (!preview.WasShownIn(request) || hasNewQuestion)
        {
            return words.LookOnceMore;
        }

        if (list.HasQuestions && !preview.Ticked.Any())
        {
            return words.NothingToSave;
        }

        var needsDay = list.TickedLines.Any(it => it.MovesGroup || it.Preview.Section == PreviewSection.Missing);
        if (timesFrom is null && needsDay)
        {
            return words.ChooseDayOfNewTimes;
        }

        return preview.FindUnansweredPlace(request) is { } place ? words.AnswerAboutPlace(place) : null;
    }

    private static string[] DescribeRefusals(
        DeskRequest request,
        ImportedList list,
        IEnumerable<(ListEntry Entry, Refusal? Refusal)> results
    ) =>
        [
            .. from result in results
            where result.Refusal is not null
            let title = list.Lines.First(it => it.Entry?.Id == result.Entry.Id).Preview.Title
            select $"{title}: {request.Context.Words.RefusalMessageFor(result.Refusal!)}",
        ];

    /// <summary>The start page has the calls to those who get no e-mail, and the week to share.</summary>
    private static DeskResponse RedirectAfterSaving(DeskRequest request, ImportedList list)
    {
        var at = request.Context;
        if (list.TickedLines.Any(it => it.Preview.SignUps > 0))
        {
            return DeskResponse.Redirect(at.HomePath, ImportMessages.UpdatedWithSignUps);
        }

        var message = request.PressedButton switch
        {
            _ when !list.TickedLines.Any() => ImportMessages.NothingChanged,
            ImportButtons.Draft => ImportMessages.SavedAsDrafts,
            _ => ImportMessages.Updated,
        };
        return DeskResponse.Redirect(message == ImportMessages.Updated ? at.HomePath : at.Links.Activities, message);
    }

    private async Task<TextsToPublish?> ReadTextsToPublish(DeskRequest request, CancellationToken cancellation)
    {
        if (request.PressedButton is not (ImportButtons.Publish or ImportButtons.Draft))
        {
            return null;
        }

        var (list, _) = await new ListReading(grains, request).Read(cancellation);
        var texts = list.TickedLines.Select(it => string.Join("\n\n", PublicTextsOf(it.Entry!).OfType<string>()));
        return TextsToPublish.FromFormTexts([], texts);
    }

    private static IEnumerable<string?> PublicTextsOf(ListEntry entry)
    {
        var group = entry.Group;
        var activity = entry.Activity;
        if ((group?.State ?? activity?.State) == WantedState.Draft)
        {
            return [];
        }

        var title = group?.Title ?? activity?.Title;
        (ProgrammeField Field, string? Text)[] texts =
        [
            (ProgrammeField.Title, title),
            (ProgrammeField.Description, group?.Description ?? activity?.Summary),
            (ProgrammeField.Price, group?.Price ?? activity?.Price),
            (ProgrammeField.Place, group?.Place?.Venue ?? activity?.Place),
            (ProgrammeField.Place, group?.Place?.Address),
        ];
        return texts.Where(it => title is not null || entry.Ticked.Contains(it.Field)).Select(it => it.Text);
    }

    /// <summary>
    /// Shows the list as it was read. Corrections in the form may be those of another list, so the rows show their own.
    /// </summary>
    private Task<DeskResponse> RenderPreview(DeskContext at, ImportedList list)
    {
        var isSameText = at.SubmittedFields["lest"] == list.SourceTextDigest;
        bool IsKept(string name) =>
            name is ImportedList.AccessField or ImportedList.TimesFromField or PersonalDataQuestion.Confirmed
            || name.StartsWith(PlaceQuestion.AnswerPrefix, StringComparison.Ordinal)
            || name.StartsWith(PlaceQuestion.AddressPrefix, StringComparison.Ordinal)
            || (isSameText && name.StartsWith($"{ImportedList.ChoiceField}-", StringComparison.Ordinal));

        var fields = at.SubmittedFields.Where(it => IsKept(it.Key)).ToDictionary();
        fields["liste"] = list.SourceText;
        return renderer.RenderDeskPage<ImportPage>(at with { SubmittedFields = new FormCollection(fields) }, list);
    }
}
