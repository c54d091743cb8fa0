using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.VisitCounts;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Closings;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Networks;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Desk.VisitCounts;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Weekly;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Offerings;

/// <summary>What a centre has every week: writes it, cancels single dates, pauses and ends it.</summary>
internal sealed class OfferingEditPages(IGrainFactory grains, PageRenderer renderer, FormEditor editor) : IDeskSection
{
    /// <summary>The number of next dates that a page shows of each offering.</summary>
    public const int MaxDates = 8;

    /// <summary>The name of the input for a date's public line.</summary>
    public const string NoteField = "beskjed";

    /// <summary>How far ahead the next dates are searched.</summary>
    public const int DaysAhead = 400;

    /// <summary>How long after a date the page asks how many came.</summary>
    private const int DaysCounted = 28;

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("newOfferingPage", "GET", DeskLinks.Routes.NewOffering, Role.Editor, Show),
        new("addOffering", "POST", DeskLinks.Routes.NewOffering, Role.Editor, Save) { AllowedButtonValues = [OfferingButtons.Publish] },
        new("offeringPage", "GET", OfferingLinks.Route, Role.Reader, Show),
        new("saveOffering", "POST", OfferingLinks.Route, Role.Editor, Save) { AllowedButtonValues = [OfferingButtons.Publish] },
        new("changeOfferingDate", "POST", OfferingLinks.Route.ChangeDate, Role.Editor, WithRouteItemOrRedirect(FindOwnOffering, ChangeDate))
            { FindPublicTexts = ReadReasonAndNote, ButtonName = "svar", AllowedButtonValues = OfferingDateButtons.All },
        new("countOffering", "POST", OfferingLinks.Route.Count, Role.Editor, WithRouteItemOrRedirect(FindOwnOffering, Count)),
        new("confirmOffering", "POST", OfferingLinks.Route.ConfirmStillCorrect, Role.Editor, WithRouteItemOrRedirect(FindOwnOffering, ConfirmStillCorrect)),
        new("endOfferingPage", "GET", OfferingLinks.Route.End, Role.Editor, ShowEndConfirmation),
        new("moveOffering", "POST", OfferingLinks.Route.End, Role.Editor, WithRouteItemOrRedirect(FindOwnOffering, ChangeStateOrEraseTexts))
            { ButtonName = "til", AllowedButtonValues = [OfferingButtons.Pause, OfferingButtons.Publish, OfferingButtons.End, DeskButtons.Erase] },
    ];

    public static Field NoteInput(DeskWords words, string? stored) =>
        Field.ForDeclaredText(DateNoteFields.Text, words.NoteOfDate, NoteField, stored);

    private DeskHandler Show => renderer.CreateShowPageHandler<OfferingEditPage, OfferingForm>(LoadFormModel);

    private DeskHandler Save =>
        editor.CreateMergeAndSaveHandler<OfferingEditPage, OfferingForm>(LoadFormModel, SaveOrPublish);

    /// <summary>Saves an offering. A new one or a draft can be published in the same step.</summary>
    private async Task<Outcome<DeskResponse>> SaveOrPublish(
        SubmittedEdit edit,
        OfferingForm storedForm,
        CancellationToken cancellation
    )
    {
        var request = edit.MergedRequest;
        var wasDraft = storedForm.StoredOffering is null or { State: OfferingState.Draft };

        // A form with times was opened before the offering ended. It goes the usual way, and is refused.
        if (
            storedForm.StoredOffering is { State: OfferingState.Ended } ended
            && !request.SubmittedFields.ContainsKey("kl-fra-0")
        )
        {
            var editedFacts = EndedOfferingForm.ReadFactsWithEditedTexts(storedForm, request);
            var corrected = await grains
                .Offering(ended.Id)
                .Edit(edit.Command, editedFacts, OfferingEditOptions.CorrectsTextsAfterEnd, cancellation);
            return corrected.Select(_ => RedirectToOffering(request, OfferingMessages.ChangesSaved));
        }

        var publishes = wasDraft && request.PressedButton == OfferingButtons.Publish;
        var (facts, error) = storedForm.ReadSubmittedFacts(
            request,
            isDraft: wasDraft && !publishes,
            request.Context.Site.Today
        );
        if (facts is null)
        {
            return DeskWords.InvalidInputRefusal(error!);
        }

        var savedMessage = wasDraft ? OfferingMessages.DraftSaved : OfferingMessages.ChangesSaved;
        var message = publishes ? OfferingMessages.Published : savedMessage;
        if (storedForm.StoredOffering is not { } before)
        {
            var offering = grains.Offering(request.DeriveId<OfferingId>("off"));
            var created = await offering.Create(
                request.CreateCommand(),
                request.Organisation,
                facts,
                publishes,
                cancellation
            );
            return created.Select(_ => RedirectToList(request, message));
        }

        if (await AskAboutLostDaysAndParticipants(request, before, facts, cancellation) is { } question)
        {
            return question;
        }

        var saved = publishes
            ? await grains.Offering(before.Id).EditAndPublish(edit.Command, facts, cancellation)
            : await grains.Offering(before.Id).Edit(edit.Command, facts, OfferingEditOptions.KeepsDates, cancellation);
        var address = UnchangedTranslations.AddToUrl(
            request.Context.Links.Offering(before.Id),
            before.Facts.Texts,
            facts.Texts
        );
        return saved.Select(after =>
            DeskResponse.Redirect(
                address,
                !publishes && HasDroppedDatesWithOwnTimes(before, after) ? OfferingMessages.DatesRemoved : message
            )
        );
    }

    /// <summary>
    /// The page that names the coming dates that saving removes, and the participants who are told. Null for none, and
    /// once it is answered.
    /// </summary>
    private async Task<DeskResponse?> AskAboutLostDaysAndParticipants(
        DeskRequest request,
        OfferingView before,
        OfferingFacts facts,
        CancellationToken cancellation
    )
    {
        if (!ChangeQuestion.NeedsAnswer(request))
        {
            return null;
        }

        var times = facts.Times with { Exceptions = before.Facts.Times.Exceptions };
        var place = facts.Place with { Location = facts.Place.Location ?? before.Facts.Place.Location };
        PlannedChange planned = new(before.Owner, before.Id, times, Price: facts.Price ?? "", Place: place);
        var days = await grains.ProgrammeQueries.PreviewLostDays(request.By, planned, cancellation);
        if (days.IsEmpty)
        {
            return await ChangeQuestion.RenderQuestionIfNeeded(renderer, request, planned, cancellation);
        }

        LostDays lost = new(days, await ChangeQuestion.Load(request, planned, cancellation));
        return await renderer.RenderDeskPage<LostDaysPage>(ChangeQuestion.ContextWithFormNonce(request), lost);
    }

    /// <summary>True if a date with its own times is off because the series has changed.</summary>
    private static bool HasDroppedDatesWithOwnTimes(OfferingView before, OfferingView after) =>
        after.Facts.Times.Exceptions.Except(before.Facts.Times.Exceptions).Any(it => it.OnClosedDays == false);

    private async Task<DeskResponse> EraseReason(
        DeskRequest request,
        OfferingView savedOffering,
        CancellationToken cancellation
    )
    {
        var facts = savedOffering.Facts with
        {
            Times = OtherDaysForm.EraseChosenReason(request, savedOffering.Facts.Times),
        };
        var command = request.CreateCommand(expected: savedOffering.Version);
        var corrected = await grains
            .Offering(savedOffering.Id)
            .Edit(command, facts, OfferingEditOptions.CorrectsTextsAfterEnd, cancellation);
        return corrected.Succeeded
            ? DeskResponse.Redirect(request.Context.Links.Offering(savedOffering.Id), OfferingMessages.ReasonErased)
            : await Show(request.WithError(corrected.Refusal), cancellation);
    }

    /// <summary>Cancels one date, adds one, gives it another time, or lets it be as usual again.</summary>
    private async Task<DeskResponse> ChangeDate(
        DeskRequest request,
        OfferingView savedOffering,
        CancellationToken cancellation
    )
    {
        if (request.HasField(OtherDaysForm.EraseReason))
        {
            return await EraseReason(request, savedOffering, cancellation);
        }

        var answer = request.ReadText("svar");
        var reason = request.ReadLineOrNull("grunn");
        var hasOnlyReason = request.HasField("grunn") && HoursForm.IsTimeRangeEmpty(request, "kl-fra", "kl-til");
        answer = answer switch
        {
            "" or DeskButtons.Save => hasOnlyReason ? OfferingDateButtons.Cancel : OfferingDateButtons.ChangeTime,
            _ => answer,
        };
        var time =
            answer == OfferingDateButtons.ChangeTime ? HoursForm.ReadTimeRange(request, "kl-fra", "kl-til") : null;
        if (HoursForm.ParseDate(request.ReadLine("dato")) is not { } day)
        {
            return await Show(request.WithError(request.Context.Words.NoSuchDay), cancellation);
        }

        if (answer == OfferingDateButtons.WriteNote)
        {
            return await WriteNote(request, savedOffering.Id, day, cancellation);
        }

        if (answer == OfferingDateButtons.ChangeTime && time is null)
        {
            return await Show(request.WithError(request.Context.Words.NoSuchTime), cancellation);
        }

        var house = answer == OfferingDateButtons.GoAhead ? savedOffering.Facts.Place.Location?.Centre : null;
        if (
            await HostQuestion.RenderQuestionIfNeeded(
                renderer,
                request,
                house,
                request.Context.Links.Offering(savedOffering.Id)
            ) is
            { } aboutHost
        )
        {
            return aboutHost;
        }

        var offering = grains.Offering(savedOffering.Id);
        var isOwn = savedOffering.Facts.Times.Exceptions.Any(one => one.Date == day && one.Last == day);
        var goesOn = savedOffering.Facts.Times.Exceptions.Any(one => one.Covers(day) && one.DespiteClosing);
        WeeklyException exception = answer switch
        {
            OfferingDateButtons.Undo or OfferingDateButtons.AsUsual => new(day, Until: null, Times: [], AsUsual: true),
            _ when time is null => new(day, Until: null, Times: [], Reason: reason),
            _ => new(day, null, [time], Reason: reason, DespiteClosing: goesOn),
        };
        var addsTime = time is not null && request.HasField("ekstra");
        PlannedChange planned = answer switch
        {
            OfferingDateButtons.GoAhead => new(savedOffering.Owner, savedOffering.Id, ClosedDays: [day], GoesOn: true),
            OfferingDateButtons.Undo when isOwn => new(
                savedOffering.Owner,
                savedOffering.Id,
                savedOffering.Facts.Times.Without(day)
            ),
            _ when addsTime => new(savedOffering.Owner, savedOffering.Id),
            _ => new(savedOffering.Owner, savedOffering.Id, savedOffering.Facts.Times.With(exception)),
        };
        if (await ChangeQuestion.RenderQuestionIfNeeded(renderer, request, planned, cancellation) is { } question)
        {
            return question;
        }

        var withPublicReason = exception with { ReasonIsPublic = true };
        var done = await (
            answer switch
            {
                OfferingDateButtons.GoAhead => offering.ExemptFromClosing(
                    request.CreateCommand(),
                    [day],
                    goesOn: true,
                    cancellation
                ),
                OfferingDateButtons.Undo when isOwn => offering.RestoreDate(request.CreateCommand(), day, cancellation),
                _ when addsTime => offering.AddTime(request.CreateCommand(), day, time!, cancellation),
                _ => offering.ChangeDate(request.CreateCommand(), withPublicReason, cancellation),
            }
        );
        if (!done.Succeeded)
        {
            return await Show(request.WithError(done.Refusal), cancellation);
        }

        if (
            answer is OfferingDateButtons.ChangeTime or OfferingDateButtons.Undo
            && await IsHouseClosed(request, savedOffering.Id, day, cancellation)
        )
        {
            return RedirectToOffering(request, OfferingMessages.SavedButClosed);
        }

        var message = answer switch
        {
            OfferingDateButtons.Undo => OfferingMessages.Undone,
            OfferingDateButtons.AsUsual => OfferingMessages.OpenAsUsual,
            OfferingDateButtons.ChangeTime => OfferingMessages.TimeChanged,
            OfferingDateButtons.GoAhead => OfferingMessages.GoesAhead,
            _ => OfferingMessages.DateCancelled,
        };
        var redirect = RedirectBack(request, message);
        return message == OfferingMessages.DateCancelled
            ? redirect.WithShareOffer(day, day, savedOffering.Id.Value)
            : redirect;
    }

    private async Task<DeskResponse> WriteNote(
        DeskRequest request,
        OfferingId id,
        DateOnly day,
        CancellationToken cancellation
    )
    {
        var stored = await grains.Offering(id).Get(request.By, cancellation);
        var input = NoteInput(request.Context.Words, stored.Value?.Facts.NoteOn(day));
        request = await FormMerge.MergeWholeFields(request, Form.OfPublicFields(input));
        if (request.HasConflicts)
        {
            return await Show(request, cancellation);
        }

        DateNote note = new(day, request.ReadLineOrNull(NoteField, DateNoteLimits.Text));
        var written = await grains.Offering(id).SetDateNote(request.CreateCommand(), note, cancellation);
        var message = note.Text is null ? OfferingMessages.NoteErased : OfferingMessages.NoteSaved;
        return written.Succeeded
            ? RedirectToOffering(request, message)
            : await Show(request.WithError(written.Refusal), cancellation);
    }

    private static Task<TextsToPublish?> ReadReasonAndNote(DeskRequest request, CancellationToken _) =>
        Task.FromResult<TextsToPublish?>(
            TextsToPublish.FromFormTexts([], request.ReadText("grunn"), request.ReadText(NoteField))
        );

    private async Task<bool> IsHouseClosed(
        DeskRequest request,
        OfferingId id,
        DateOnly day,
        CancellationToken cancellation
    )
    {
        var programme = await grains.ProgrammeQueries.ListEntries(
            request.By,
            new(request.Organisation, day, day),
            cancellation
        );
        return programme
            .OrEmpty()
            .Select(it => it.Occurrence)
            .Any(it =>
                it.Offering?.Id == id && it.Cause is OccurrenceCause.CentreClosed or OccurrenceCause.ShorterHours
            );
    }

    /// <summary>
    /// Notes how many people came on the days that the page lists. A field that was emptied removes its count.
    /// </summary>
    private async Task<DeskResponse> Count(
        DeskRequest request,
        OfferingView savedOffering,
        CancellationToken cancellation
    )
    {
        ImmutableArray<OfferingCountChange> counts =
        [
            .. from day in (await LoadFormModel(request, cancellation))?.RecentDaysForAttendance ?? []
            let name = OfferingForm.AttendanceFieldName(day)
            where request.SubmittedFields.ContainsKey(name)
            let typed = request.ReadLine(name)
            where typed != request.ReadLine(OfferingForm.ShownAttendanceFieldName(day))
            select new OfferingCountChange(day, typed.Length == 0 ? null : DeskRequest.ParseNumber(typed) ?? -1),
        ];
        var refusal = await StaleWrites.Retry(() => SaveCounts(request, savedOffering.Id, counts, cancellation));
        if (refusal is not null)
        {
            return await Show(request.WithError(refusal), cancellation);
        }

        if (request.ReadLineOrNull(OfferingLinks.DayParameter) is not { } chosen)
        {
            return RedirectToOffering(request, OfferingMessages.AttendanceSaved);
        }

        var saved = counts.IsEmpty ? null : OfferingMessages.AttendanceSaved;
        return ParseCountableDay(chosen, request) is { } earlier
            ? DeskResponse.Redirect(request.Context.Links.Offering(savedOffering.Id).CountOn(earlier), saved)
            : await Show(request.WithError(request.Context.Words.ChooseCountableDate), cancellation);
    }

    /// <summary>Null unless it is a day of this year or the last that has begun.</summary>
    private static DateOnly? ParseCountableDay(string? text, DeskRequest request)
    {
        var today = request.Context.Site.Today;
        return HoursForm.ParseDate(text ?? "") is { } day && day <= today && new VisitTally(day).IsRecentOn(today)
            ? day
            : null;
    }

    private async Task<Refusal?> SaveCounts(
        DeskRequest request,
        OfferingId id,
        ImmutableArray<OfferingCountChange> counts,
        CancellationToken cancellation
    )
    {
        var offering = grains.Offering(id);
        var stored = await offering.Get(request.By, cancellation);
        if (!stored.Succeeded)
        {
            return stored.Refusal;
        }

        if (CheckCounts(request, stored.Value, counts) is { } refusal)
        {
            return refusal;
        }

        var command = request.CreateCommand(expected: stored.Value.Version);
        var counted = await offering.RecordHeadCounts(command, counts, cancellation);
        return counted.Refusal;
    }

    /// <summary>A count that a colleague has saved since the page was opened is replaced only after it was shown.</summary>
    private static Refusal? CheckCounts(
        DeskRequest request,
        OfferingView offering,
        ImmutableArray<OfferingCountChange> typed
    )
    {
        var words = request.Context.Words;
        string[] unseen =
        [
            .. from stored in offering.Counts
            where typed.Any(it => it.Day == stored.Day && it.People != stored.People)
            let shownField = OfferingForm.ShownAttendanceFieldName(stored.Day)
            where request.SubmittedFields.ContainsKey(shownField) && request.ReadNumber(shownField) != stored.People
            let day = NorwegianDates.FormatDateRange(stored.Day, stored.Day, words)
            select words.CountWasSavedMeanwhile(day, stored.People),
        ];
        if (unseen.Length > 0)
        {
            string[] others = typed.Length > unseen.Length ? [words.OtherCountsAreNotSaved] : [];
            return DeskWords.InvalidInputRefusal(string.Join(' ', [.. unseen, .. others, words.SaveAgainToReplace]));
        }

        var hasInvalidCount = typed.Any(it => it.People is < 0 or > OfferingForm.MaxPeople);
        return hasInvalidCount ? DeskWords.InvalidInputRefusal(words.NotANumberOfPeople) : null;
    }

    /// <summary>Confirms with one tap that all of it is still right.</summary>
    private async Task<DeskResponse> ConfirmStillCorrect(
        DeskRequest request,
        OfferingView savedOffering,
        CancellationToken cancellation
    )
    {
        var done = await grains.Offering(savedOffering.Id).ConfirmUpToDate(request.CreateCommand(), cancellation);
        return done.Succeeded
            ? RedirectBack(request, OfferingMessages.Confirmed)
            : await Show(request.WithError(done.Refusal), cancellation);
    }

    private async Task<DeskResponse> ShowEndConfirmation(DeskRequest request, CancellationToken cancellation) =>
        await FindOwnOffering(request, cancellation) is { State: not OfferingState.Ended } savedOffering
            ? await renderer.RenderDeskPage<EndOfferingPage>(request.Context, savedOffering)
            : RedirectToList(request);

    /// <summary>Pauses an offering, publishes it again, ends it, or erases the texts of one that has ended.</summary>
    private async Task<DeskResponse> ChangeStateOrEraseTexts(
        DeskRequest request,
        OfferingView savedOffering,
        CancellationToken cancellation
    )
    {
        var (to, message) = request.ReadText("til") switch
        {
            OfferingButtons.Pause => (OfferingState.Paused, OfferingMessages.Paused),
            OfferingButtons.Publish => (OfferingState.Published, OfferingMessages.Published),
            OfferingButtons.End => (OfferingState.Ended, OfferingMessages.Ended),
            _ when request.PressedButton == DeskButtons.Erase => (savedOffering.State, OfferingMessages.TextsErased),
            _ => (savedOffering.State, OfferingMessages.Unchanged),
        };
        if (request.HasField(PersonalDataQuestion.Correct))
        {
            return DeskResponse.Redirect(request.Context.Links.Offering(savedOffering.Id));
        }

        // Activities follow the dates only of a published offering.
        var times = to == OfferingState.Published ? savedOffering.Facts.Times : WeeklyTimes.None;
        var isResumed = to == OfferingState.Published && savedOffering.State != to;
        PlannedChange planned = new(savedOffering.Owner, savedOffering.Id, times, IsResumed: isResumed);
        if (await ChangeQuestion.RenderQuestionIfNeeded(renderer, request, planned, cancellation) is { } question)
        {
            return question;
        }

        var moved =
            request.PressedButton == DeskButtons.Erase
                ? await grains
                    .Offering(savedOffering.Id)
                    .Redact(request.CreateCommand(), request.Context.Words.ErasedByCentre, cancellation)
                : await grains.Offering(savedOffering.Id).SetState(request.CreateCommand(), to, cancellation);
        if (!moved.Succeeded)
        {
            return await Show(request.WithError(moved.Refusal), cancellation);
        }

        return to == OfferingState.Ended ? RedirectToList(request, message) : RedirectToOffering(request, message);
    }

    private static DeskResponse RedirectToList(DeskRequest request, DeskMessage? message = null) =>
        DeskResponse.Redirect(request.Context.Links.Offerings, message);

    private static DeskResponse RedirectToOffering(DeskRequest request, DeskMessage message) =>
        DeskResponse.Redirect(request.Context.Links.Offering(new(request.RouteValues["id"])), message);

    /// <summary>Returns to the page with the button.</summary>
    private static DeskResponse RedirectBack(DeskRequest request, DeskMessage message) =>
        request.ReadText("side") switch
        {
            "oppgaver" => DeskResponse.Redirect(request.Context.HomePath, message),
            "liste" => RedirectToList(request, message),
            _ => RedirectToOffering(request, message),
        };

    /// <summary>The centre's own offering in the path; null for those of others.</summary>
    private async Task<OfferingView?> FindOwnOffering(DeskRequest request, CancellationToken cancellation) =>
        request.RouteId<OfferingId>() is { } id
        && (await grains.Offering(id).Get(request.By, cancellation)).Value is { } savedOffering
        && savedOffering.Owner == request.Organisation
            ? savedOffering
            : null;

    private async Task<OfferingForm?> LoadFormModel(DeskRequest request, CancellationToken cancellation)
    {
        if (await FindOwnOffering(request, cancellation) is not { Id: var id } savedOffering)
        {
            return request.RouteValues.ContainsKey("id")
                ? null
                : OfferingForm
                    .New(
                        request.Context,
                        (await grains.CentreQueries.GetForDisplay(request.Organisation, cancellation))?.Profile
                    )
                    .WithFormFields(
                        request,
                        await NetworkChoice.Load(request, request.Organisation, storedNetworks: null, cancellation)
                    );
        }

        var now = request.Context.Site.Now;
        var next = ReadOfferingDates(request, now, DaysAhead, MaxDates, cancellation);
        return new OfferingForm(savedOffering.Facts, savedOffering)
        {
            CentreLanguage = request.Context.WrittenLanguage,
            NextDates = [.. (await next).Dates.Where(occurrence => occurrence.Offering!.Id == id)],
            RecentDays = await ReadRecentDays(request, savedOffering, cancellation),
            ChosenDay = HoursForm.ParseDate(request.Query[OfferingLinks.DayParameter].ToString()),
        }.WithFormFields(
            request,
            await NetworkChoice.Load(request, request.Organisation, savedOffering.Facts.ShownIn ?? [], cancellation)
        );
    }

    private async Task<ImmutableArray<DateOnly>> ReadRecentDays(
        DeskRequest request,
        OfferingView offering,
        CancellationToken cancellation
    )
    {
        var now = request.Context.Site.Now;
        var first = request.Context.Site.Today.AddDays(-DaysCounted);
        var past = await ReadOfferingDates(request, now.AddDays(-DaysCounted), DaysCounted, int.MaxValue, cancellation);
        var held = past.Dates.Where(it => it.Offering!.Id == offering.Id && it.Starts <= now && !it.IsCancelled);
        var changes = await grains.Offering(offering.Id).GetPastDateChanges(request.By, first, cancellation);
        var counted = offering.Counts.Select(it => it.Day).Where(it => it >= first);
        var chosen = await ReadChosenDays(request, offering, first, cancellation);
        return [.. changes.Correct(held.Select(OfferingForm.DayOf)).Union(counted).Union(chosen)];
    }

    /// <summary>
    /// The days of a submitted form, or the day that staff have chosen. Before the recent weeks, the other dates of its
    /// month come with it, so that a paper tally is typed a month at a time.
    /// </summary>
    private async Task<IEnumerable<DateOnly>> ReadChosenDays(
        DeskRequest request,
        OfferingView offering,
        DateOnly firstRecentDay,
        CancellationToken cancellation
    )
    {
        if (ParseCountableDay(request.Query[OfferingLinks.DayParameter], request) is not { } chosen)
        {
            var names = request.SubmittedFields.Keys;
            var named = names.Select(it => ParseCountableDay(it.Split('-', 2)[^1], request)).OfType<DateOnly>();
            return named.Where(it => names.Contains(OfferingForm.AttendanceFieldName(it)));
        }

        var startOfMonth = NorwegianDates.StartOfDay(new DateTime(chosen.Year, chosen.Month, 1));
        var days = DateTime.DaysInMonth(chosen.Year, chosen.Month);
        var month = await ReadOfferingDates(request, startOfMonth, days, int.MaxValue, cancellation);
        return month
            .Dates.Where(it => it.Offering!.Id == offering.Id && !it.IsCancelled)
            .Select(OfferingForm.DayOf)
            .Union(offering.Counts.Select(it => it.Day))
            .Where(it => it.Year == chosen.Year && it.Month == chosen.Month && it < firstRecentDay)
            .Append(chosen);
    }

    /// <summary>The dates of the centre's published offerings.</summary>
    private Task<OfferingDays> ReadOfferingDates(
        DeskRequest request,
        DateTimeOffset from,
        int days,
        int maxCount,
        CancellationToken cancellation
    ) => grains.OfferingQueries.ListWithDates(request.By, request.Organisation, from, days, maxCount, cancellation);
}
