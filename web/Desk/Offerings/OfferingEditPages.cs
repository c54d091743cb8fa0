using System.Collections.Immutable;
using NetworkBackend.Agendas;
using NetworkBackend.Callers;
using NetworkBackend.Offerings;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Activities;
using NetworkBackend.Web.Desk.Closings;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Networks;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Weekly;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Offerings;

/// <summary>What a centre has every week: writes it, cancels single dates, pauses and ends it.</summary>
internal sealed class OfferingEditPages(IGrainFactory grains, PageRenderer renderer, FormEditor editor) : IDeskSection
{
    /// <summary>The number of next dates that a page shows of each offering.</summary>
    public const int MostDates = 8;

    /// <summary>How far ahead the next dates are searched.</summary>
    public const int DaysAhead = 400;

    /// <summary>How long after a date the page asks how many came.</summary>
    private const int DaysCounted = 28;

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("newOfferingPage", "GET", DeskLinks.Routes.NewOffering, Role.Editor, Show),
        new("addOffering", "POST", DeskLinks.Routes.NewOffering, Role.Editor, Save) { Buttons = [OfferingButtons.Publish] },
        new("offeringPage", "GET", OfferingLinks.Route, Role.Reader, Show),
        new("saveOffering", "POST", OfferingLinks.Route, Role.Editor, Save) { Buttons = [OfferingButtons.Publish] },
        new("changeOfferingDate", "POST", OfferingLinks.Route.Date, Role.Editor, With(Find, ChangeDate))
            { Publishes = PublicForm.OfReason, ButtonName = "svar", Buttons = OfferingDateButtons.All },
        new("countOffering", "POST", OfferingLinks.Route.Count, Role.Editor, With(Find, Count)),
        new("confirmOffering", "POST", OfferingLinks.Route.Confirm, Role.Editor, With(Find, Check)),
        new("endOfferingPage", "GET", OfferingLinks.Route.End, Role.Editor, AskToEnd),
        new("moveOffering", "POST", OfferingLinks.Route.End, Role.Editor, With(Find, Move))
            { ButtonName = "til", Buttons = [OfferingButtons.Pause, OfferingButtons.Publish, OfferingButtons.End, DeskButtons.Erase] },
    ];

    private DeskHandler Show => renderer.Shows<OfferingEditPage, OfferingForm>(Load);

    private DeskHandler Save => editor.Saves<OfferingEditPage, OfferingForm>(Load, Write);

    /// <summary>Saves an offering. A new one or a draft can be published in the same step.</summary>
    private async Task<Outcome<DeskResponse>> Write(Edit edit, OfferingForm stored, CancellationToken cancellation)
    {
        var request = edit.Request;
        var wasDraft = stored.Saved is null or { State: OfferingState.Draft };

        // A form with times was opened before the offering ended. It goes the usual way, and is refused.
        if (stored.Saved is { State: OfferingState.Ended } ended && !request.Form.ContainsKey("kl-fra-0"))
        {
            var corrected = await grains
                .Offering(ended.Id)
                .Correct(edit.Command, EndedOfferingForm.Read(stored, request), cancellation);
            return corrected.Select(_ => ToPage(request, SharedMessages.Saved));
        }

        var publishes = wasDraft && request.Button == OfferingButtons.Publish;
        var (facts, error) = stored.Read(request, isDraft: wasDraft && !publishes, request.At.Site.Today);
        if (facts is null)
        {
            return DeskWords.Unreadable(error!);
        }

        var done = publishes ? OfferingMessages.Published : SharedMessages.Saved;
        if (stored.Saved is not { } before)
        {
            var offering = grains.Offering(request.Made<OfferingId>("off"));
            var created = await offering.Create(
                request.Command(),
                request.Organisation,
                facts,
                publishes,
                cancellation
            );
            return created.Select(_ => ToList(request, done));
        }

        var saved = publishes
            ? await grains.Offering(before.Id).ChangeAndPublish(edit.Command, facts, cancellation)
            : await grains.Offering(before.Id).ChangeSeries(edit.Command, facts, cancellation);
        var address = UnchangedTranslations.AddTo(
            request.At.Links.Offering(before.Id),
            before.Facts.Texts,
            facts.Texts
        );
        return saved.Select(after =>
            DeskResponse.To(address, !publishes && HasLostDates(before, after) ? OfferingMessages.DatesRemoved : done)
        );
    }

    /// <summary>True if a date with its own times is off because the series has changed.</summary>
    private static bool HasLostDates(OfferingView before, OfferingView after) =>
        after.Facts.Times.Exceptions.Except(before.Facts.Times.Exceptions).Any(it => it.OnClosedDays == false);

    /// <summary>Cancels one date, adds one, gives it another time, or lets it be as usual again.</summary>
    private async Task<DeskResponse> ChangeDate(DeskRequest request, OfferingView saved, CancellationToken cancellation)
    {
        var answer = request.Text("svar");
        var reason = request.LineOrNull("grunn");
        var hasOnlyReason = request.Has("grunn") && HoursForm.IsEmpty(request, "kl-fra", "kl-til");
        answer = answer switch
        {
            "" or DeskButtons.Save => hasOnlyReason ? OfferingDateButtons.Cancel : OfferingDateButtons.ChangeTime,
            _ => answer,
        };
        var time = answer == OfferingDateButtons.ChangeTime ? HoursForm.TimesIn(request, "kl-fra", "kl-til") : null;
        if (HoursForm.Day(request.Line("dato")) is not { } day)
        {
            return await Show(request.With(request.At.Words.NoSuchDay), cancellation);
        }

        if (answer == OfferingDateButtons.ChangeTime && time is null)
        {
            return await Show(request.With(request.At.Words.NoSuchTime), cancellation);
        }

        var house = answer == OfferingDateButtons.GoAhead ? saved.Facts.Place.Location?.Centre : null;
        if (await HostQuestion.Ask(renderer, request, house, request.At.Links.Offering(saved.Id)) is { } aboutHost)
        {
            return aboutHost;
        }

        var offering = grains.Offering(saved.Id);
        var isOwn = saved.Facts.Times.Exceptions.Any(one => one.Date == day && one.Last == day);
        var goesOn = saved.Facts.Times.Exceptions.Any(one => one.Covers(day) && one.DespiteClosing);
        WeeklyException date = answer switch
        {
            OfferingDateButtons.Undo or OfferingDateButtons.AsUsual => new(day, Until: null, Times: [], AsUsual: true),
            _ when time is null => new(day, Until: null, Times: [], Reason: reason),
            _ => new(day, null, [time], Reason: reason, DespiteClosing: goesOn),
        };
        PlannedChange planned = answer switch
        {
            OfferingDateButtons.GoAhead => new(saved.Owner, saved.Id, ClosedDays: [day], GoesOn: true),
            OfferingDateButtons.Undo when isOwn => new(saved.Owner, saved.Id, saved.Facts.Times.Without(day)),
            _ => new(saved.Owner, saved.Id, saved.Facts.Times.With(date)),
        };
        if (await ChangeQuestion.Ask(renderer, request, planned, cancellation) is { } question)
        {
            return question;
        }

        var done = await (
            answer switch
            {
                OfferingDateButtons.GoAhead => offering.GoOn(request.Command(), [day], goesOn: true, cancellation),
                OfferingDateButtons.Undo when isOwn => offering.RestoreDate(request.Command(), day, cancellation),
                _ when time is not null && request.Has("ekstra") => offering.AddTime(
                    request.Command(),
                    day,
                    time,
                    cancellation
                ),
                _ => offering.ChangeDate(request.Command(), date, cancellation),
            }
        );
        if (!done.Succeeded)
        {
            return await Show(request.With(done.Refusal), cancellation);
        }

        var isClosed =
            answer is OfferingDateButtons.ChangeTime or OfferingDateButtons.Undo
            && (await ShownClosing.Read(grains, request, day, day, cancellation)).Dates.Any(date =>
                date.Offering!.Id == saved.Id && ShownClosing.IsAffected(date)
            );
        if (isClosed)
        {
            return DeskResponse.To(ShownClosing.AddressOf(request.At, day, day), OfferingMessages.SavedButClosed);
        }

        var message = answer switch
        {
            OfferingDateButtons.Undo => OfferingMessages.Undone,
            OfferingDateButtons.AsUsual => SharedMessages.Saved,
            OfferingDateButtons.ChangeTime => OfferingMessages.TimeChanged,
            OfferingDateButtons.GoAhead => OfferingMessages.GoesAhead,
            _ => OfferingMessages.DateCancelled,
        };
        return Back(request, message);
    }

    /// <summary>Notes how many people came on the days that the page lists. An empty field changes nothing.</summary>
    private async Task<DeskResponse> Count(DeskRequest request, OfferingView saved, CancellationToken cancellation)
    {
        ImmutableArray<OfferingCount> counts =
        [
            .. from day in (await Load(request, cancellation))?.PastDays ?? []
            where request.Line(OfferingForm.FieldOf(day)).Length > 0
            select new OfferingCount(day, request.Number(OfferingForm.FieldOf(day)) ?? -1),
        ];
        var done = counts.Any(count => count.People is < 0 or > OfferingForm.MostPeople)
            ? DeskWords.Unreadable(request.At.Words.NotANumberOfPeople)
            : await grains.Offering(saved.Id).CountDays(request.Command(), counts, cancellation);
        return done.Succeeded
            ? ToPage(request, SharedMessages.Saved)
            : await Show(request.With(done.Refusal), cancellation);
    }

    /// <summary>Confirms with one tap that all of it is still right.</summary>
    private async Task<DeskResponse> Check(DeskRequest request, OfferingView saved, CancellationToken cancellation)
    {
        var done = await grains.Offering(saved.Id).Check(request.Command(), cancellation);
        return done.Succeeded
            ? Back(request, OfferingMessages.Confirmed)
            : await Show(request.With(done.Refusal), cancellation);
    }

    private async Task<DeskResponse> AskToEnd(DeskRequest request, CancellationToken cancellation) =>
        await Find(request, cancellation) is { State: not OfferingState.Ended } saved
            ? await renderer.Desk<EndOfferingPage>(request.At, saved)
            : ToList(request);

    /// <summary>Pauses an offering, publishes it again, ends it, or erases the texts of one that has ended.</summary>
    private async Task<DeskResponse> Move(DeskRequest request, OfferingView saved, CancellationToken cancellation)
    {
        var (to, done) = request.Text("til") switch
        {
            OfferingButtons.Pause => (OfferingState.Paused, OfferingMessages.Paused),
            OfferingButtons.Publish => (OfferingState.Published, OfferingMessages.Published),
            OfferingButtons.End => (OfferingState.Ended, OfferingMessages.Ended),
            _ when request.Button == DeskButtons.Erase => (saved.State, SharedMessages.Deleted),
            _ => (saved.State, SharedMessages.Saved),
        };
        if (request.Has(PersonalDataQuestion.Correct))
        {
            return DeskResponse.To(request.At.Links.Offering(saved.Id));
        }

        // Activities follow the dates only of a published offering.
        var times = to == OfferingState.Published ? saved.Facts.Times : WeeklyTimes.None;
        var isResumed = to == OfferingState.Published && saved.State != to && saved.Facts.MembersOf is null or [];
        PlannedChange planned = new(saved.Owner, saved.Id, times, IsResumed: isResumed);
        if (await ChangeQuestion.Ask(renderer, request, planned, cancellation) is { } question)
        {
            return question;
        }

        var moved =
            request.Button == DeskButtons.Erase
                ? await grains
                    .Offering(saved.Id)
                    .Redact(request.Command(), request.At.Words.ErasedByCentre, cancellation)
                : await grains.Offering(saved.Id).Move(request.Command(), to, cancellation);
        if (!moved.Succeeded)
        {
            return await Show(request.With(moved.Refusal), cancellation);
        }

        return to == OfferingState.Ended ? ToList(request, done) : ToPage(request, done);
    }

    private static DeskResponse ToList(DeskRequest request, DeskMessage? done = null) =>
        DeskResponse.To(request.At.Links.Offerings, done);

    private static DeskResponse ToPage(DeskRequest request, DeskMessage done) =>
        DeskResponse.To(request.At.Links.Offering(new(request.Values["id"])), done);

    /// <summary>Returns to the page with the button.</summary>
    private static DeskResponse Back(DeskRequest request, DeskMessage done) =>
        request.Text("side") switch
        {
            "oppgaver" => DeskResponse.To(request.At.Home, done),
            "liste" => ToList(request, done),
            _ => ToPage(request, done),
        };

    /// <summary>The centre's own offering in the path; null for those of others.</summary>
    private async Task<OfferingView?> Find(DeskRequest request, CancellationToken cancellation) =>
        request.Id<OfferingId>() is { } id
        && (await grains.Offering(id).Get(request.By, cancellation)).Value is { } saved
        && saved.Owner == request.Organisation
            ? saved
            : null;

    private async Task<OfferingForm?> Load(DeskRequest request, CancellationToken cancellation)
    {
        if (await Find(request, cancellation) is not { Id: var id } saved)
        {
            return request.Values.ContainsKey("id")
                ? null
                : OfferingForm
                    .New(request.At, (await grains.CentreQueries.Shown(request.Organisation, cancellation))?.Profile)
                    .WithForm(
                        request,
                        await NetworkChoice.Load(request, request.Organisation, stored: null, cancellation)
                    );
        }

        var now = request.At.Site.Now;
        var next = Dates(request, now, DaysAhead, MostDates, cancellation);
        var past = await Dates(request, now.AddDays(-DaysCounted), DaysCounted, int.MaxValue, cancellation);
        return new OfferingForm(saved.Facts, saved)
        {
            Language = request.At.WrittenLanguage,
            Dates = [.. (await next).Dates.Where(date => date.Offering!.Id == id)],
            Past = [.. past.Dates.Where(date => date.Offering!.Id == id && date.Starts <= now && !date.IsCancelled)],
        }.WithForm(
            request,
            await NetworkChoice.Load(request, request.Organisation, saved.Facts.ShownIn ?? [], cancellation)
        );
    }

    /// <summary>The dates of the centre's published offerings.</summary>
    private Task<OfferingDays> Dates(
        DeskRequest request,
        DateTimeOffset from,
        int days,
        int most,
        CancellationToken cancellation
    ) => grains.OfferingQueries.DaysOf(request.By, request.Organisation, from, days, most, cancellation);
}
