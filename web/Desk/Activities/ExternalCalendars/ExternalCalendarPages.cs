using NetworkBackend.ExternalCalendars;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Offerings.Previews;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.ExternalCalendars;

/// <summary>The page of a centre's calendar.</summary>
/// <param name="Calendar">What the calendar's grain says.</param>
/// <param name="Preview">The same as lines, with the ticks of a submitted form.</param>
public sealed record ExternalCalendarModel(CalendarPreview Calendar, ProgrammePreview Preview)
{
    /// <summary>The number of rows that wait until the shown ones are answered.</summary>
    public int RowsLeftOut => Calendar.Rows.Length - Preview.Rows.Length;

    public IEnumerable<CalendarRow> Ticked =>
        Calendar.Rows.IntersectBy(Preview.Ticked.Select(it => it.Id), it => it.Id);
}

/// <summary>Lets a centre follow its calendar, and review what the calendar would change.</summary>
internal sealed class ExternalCalendarPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public const string AddressField = "kalender";

    /// <summary>The hidden field with the ids of all rows that the page showed.</summary>
    public const string ShownRowsField = "rader";

    public const int MaxAddressLength = 2000;

    public static DeskMenuEntry MenuEntry { get; } =
        new(7, links => links.FollowedCalendar, at => at.Words.FollowACalendar)
        {
            HelpTopics = words => words.HelpWithCalendar,
            Part = MenuPart.More,
            IsVisibleTo = at => at.IsCentre && at.MayEdit,
        };

    public ImmutableArray<DeskPage> Pages =>
        [
            new("calendarPage", "GET", DeskLinks.Routes.FollowedCalendar, Role.Editor, Show),
            new("answerCalendar", "POST", DeskLinks.Routes.FollowedCalendar, Role.Editor, Answer)
            {
                FindPublicTexts = ReadTextsToPublish,
            },
            // The address is a secret, which must not be kept as unsaved text.
            new("followCalendar", "POST", DeskLinks.Routes.FollowCalendar, Role.Editor, Follow)
            {
                SkipsKeepingUnsavedText = true,
            },
            new("stopCalendar", "POST", DeskLinks.Routes.StopCalendar, Role.Editor, Stop),
        ];

    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation) =>
        await Render(request, await Load(request, reusesLastPoll: false, cancellation));

    private async Task<DeskResponse> Follow(DeskRequest request, CancellationToken cancellation)
    {
        var address = request.ReadUrl(AddressField, MaxAddressLength) ?? "";
        var refusal = await CalendarOf(request).Subscribe(request.CreateCommand(), address, cancellation);
        return refusal is null
            ? DeskResponse.Redirect(request.Context.Links.FollowedCalendar, ExternalCalendarMessages.Followed)
            : await Show(request.WithError(request.Context.Words.DescribeCalendarFailure(refusal)), cancellation);
    }

    private async Task<DeskResponse> Stop(DeskRequest request, CancellationToken cancellation)
    {
        var refusal = await CalendarOf(request).Unsubscribe(request.CreateCommand(), cancellation);
        return refusal is null
            ? DeskResponse.Redirect(request.Context.Links.FollowedCalendar, ExternalCalendarMessages.Stopped)
            : await Show(request.WithError(refusal), cancellation);
    }

    private async Task<DeskResponse> Answer(DeskRequest request, CancellationToken cancellation)
    {
        var words = request.Context.Words;
        var model = await Load(request, reusesLastPoll: true, cancellation);
        if (FindProblem(request, model) is { } problem)
        {
            return await Render(request.WithError(problem), model);
        }

        var answered = await CalendarOf(request)
            .ApplyChanges(request.CreateCommand(), ReadAnswers(request, model), cancellation);
        if (answered is { Succeeded: true, Value.IsEmpty: true })
        {
            return DeskResponse.Redirect(request.Context.Links.FollowedCalendar, ExternalCalendarMessages.Saved);
        }

        var error = answered.Succeeded
            ? words.DescribeRefusedRows(answered.Value)
            : words.DescribeCalendarFailure(answered.Refusal);
        return await Render(request.WithError(error), await Load(request, reusesLastPoll: true, cancellation));
    }

    private static string? FindProblem(DeskRequest request, ExternalCalendarModel model)
    {
        var words = request.Context.Words;
        if (model.Calendar.Failure is not null)
        {
            return words.CalendarAnswerNotSaved;
        }

        if (HasTickedRowChanged(request, model.Preview) || !model.Preview.WasShownIn(request))
        {
            return words.LookOnceMore;
        }

        return model.Preview.FindUnansweredPlace(request) is { } place ? words.AnswerAboutPlace(place) : null;
    }

    /// <summary>
    /// A row that has changed has another id, so its tick would be lost without a word. A form that is sent twice has
    /// lost its rows too, but has no new ones.
    /// </summary>
    private static bool HasTickedRowChanged(DeskRequest request, ProgrammePreview preview)
    {
        var lostTicks = request.SubmittedFields[ProgrammePreview.TickField].Except(preview.Rows.Select(it => it.Key));
        var unseenRows = preview.Rows.Where(it => it.HasCheckbox).Select(it => it.Id).Except(ReadShownRows(request));
        return lostTicks.Any() && unseenRows.Any();
    }

    private static CalendarAnswers ReadAnswers(DeskRequest request, ExternalCalendarModel model)
    {
        var places =
            from place in model.Ticked.Select(it => it.UnknownPlace).OfType<string>().Distinct()
            let answer = PlaceQuestion.ReadAnswer(request, place)!
            select new CalendarPlace(place, answer.IsInHouse, answer.Address);
        return new([.. ReadShownRows(request)], [.. model.Ticked.Select(it => it.Id)], [.. places]);
    }

    private static string[] ReadShownRows(DeskRequest request) => request.ReadText(ShownRowsField).Split(' ');

    private async Task<TextsToPublish?> ReadTextsToPublish(DeskRequest request, CancellationToken cancellation)
    {
        var ticked = (await Load(request, reusesLastPoll: true, cancellation)).Ticked.ToList();
        var texts = ticked.Select(it => TextsOf(it.InCalendar));
        var addresses = TextsToPublish.FieldValuesWithPrefix(request, PlaceQuestion.AddressPrefix);
        return TextsToPublish.FromFormTexts([.. ticked.Select(it => TextsOf(it.InProgramme))], texts.Concat(addresses));

        static string TextsOf(CalendarFacts? facts)
        {
            var reasons = (facts?.Week?.Exceptions ?? []).Select(it => it.Reason);
            var notes = (facts?.Notes ?? []).Select(it => it.Text);
            string?[] parts = [facts?.Title, facts?.Place, .. reasons, .. notes];
            return string.Join("\n\n", parts.OfType<string>());
        }
    }

    private async Task<ExternalCalendarModel> Load(
        DeskRequest request,
        bool reusesLastPoll,
        CancellationToken cancellation
    )
    {
        var read = await CalendarOf(request).PreviewChanges(request.By, reusesLastPoll, cancellation);
        var calendar = read.Value ?? new(IsFollowed: false, Rows: []);
        return new(calendar, new CalendarPreviewRows(request.Context).ToPreview(calendar).WithSubmittedTicks(request));
    }

    private Task<DeskResponse> Render(DeskRequest request, ExternalCalendarModel model) =>
        renderer.RenderDeskPage<FollowedCalendarPage>(request.Context, model);

    private IExternalCalendarGrain CalendarOf(DeskRequest request) => grains.ExternalCalendar(request.Organisation);
}
