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
    public const string Path = "tilbud";

    /// <summary>The number of next dates that a page shows of each offering.</summary>
    public const int MostDates = 8;

    /// <summary>How far ahead the next dates are searched.</summary>
    public const int DaysAhead = 400;

    /// <summary>How long after a date the page asks how many came.</summary>
    private const int DaysCounted = 28;

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("newOfferingPage", "GET", "/desk/{organisation}/tilbud/ny", Role.Editor, Show),
        new("addOffering", "POST", "/desk/{organisation}/tilbud/ny", Role.Editor, Save) { Buttons = ["publiser"] },
        new("offeringPage", "GET", "/desk/{organisation}/tilbud/{id}", Role.Reader, Show),
        new("saveOffering", "POST", "/desk/{organisation}/tilbud/{id}", Role.Editor, Save) { Buttons = ["publiser"] },
        new("changeOfferingDate", "POST", "/desk/{organisation}/tilbud/{id}/dato", Role.Editor, With(Find, ChangeDate))
            { Publishes = PublicForm.OfReason, ButtonName = "svar", Buttons = ["avlys", "tid", "angre", "vanlig", "likevel"] },
        new("countOffering", "POST", "/desk/{organisation}/tilbud/{id}/antall", Role.Editor, With(Find, Count)),
        new("confirmOffering", "POST", "/desk/{organisation}/tilbud/{id}/stemmer", Role.Editor, With(Find, Check)),
        new("endOfferingPage", "GET", "/desk/{organisation}/tilbud/{id}/avslutt", Role.Editor, AskToEnd),
        new("moveOffering", "POST", "/desk/{organisation}/tilbud/{id}/avslutt", Role.Editor, With(Find, Move))
            { ButtonName = "til", Buttons = ["pause", "publiser", "avslutt", "slett"] },
    ];

    private DeskHandler Show => renderer.Shows<OfferingEditPage, OfferingForm>(Load);

    private DeskHandler Save => editor.Saves<OfferingEditPage, OfferingForm>(Load, Write);

    /// <summary>Saves an offering. A new one or a draft can be published in the same step.</summary>
    private async Task<Outcome<DeskResponse>> Write(Edit edit, OfferingForm stored, CancellationToken cancellation)
    {
        var (request, wasDraft) = (edit.Request, stored.Saved is null or { State: OfferingState.Draft });

        // A form with times was opened before the offering ended. It goes the usual way, and is refused.
        if (stored.Saved is { State: OfferingState.Ended } ended && !request.Form.ContainsKey("kl-fra-0"))
        {
            var corrected = await grains
                .Offering(ended.Id)
                .Correct(edit.Command, EndedOfferingForm.Read(stored, request), cancellation);
            return corrected.Select(_ => ToPage(request, "lagret"));
        }

        var publishes = wasDraft && request.Button == "publiser";
        var (facts, error) = stored.Read(request, isDraft: wasDraft && !publishes, request.At.Site.Today);
        if (facts is null)
        {
            return DeskWords.Unreadable(error!);
        }

        var done = publishes ? "tilbud-publisert" : "lagret";
        if (stored.Saved is not { } before)
        {
            var offering = grains.Offering(request.Made<OfferingId>("off"));
            return (
                await offering.Create(request.Command(), request.Organisation, facts, publishes, cancellation)
            ).Select(_ => ToList(request, done));
        }

        var saved = publishes
            ? await grains.Offering(before.Id).ChangeAndPublish(edit.Command, facts, cancellation)
            : await grains.Offering(before.Id).ChangeSeries(edit.Command, facts, cancellation);
        var address = UnchangedTranslations.AddTo(
            $"{request.At.Home}/{Path}/{before.Id}",
            before.Facts.Texts,
            facts.Texts
        );
        return saved.Select(after =>
            DeskResponse.To(address, !publishes && HasLostDates(before, after) ? "datoer-ute" : done)
        );
    }

    /// <summary>True if a date with its own times is off because the series has changed.</summary>
    private static bool HasLostDates(OfferingView before, OfferingView after) =>
        after.Facts.Times.Exceptions.Except(before.Facts.Times.Exceptions).Any(it => it.OnClosedDays == false);

    /// <summary>Cancels one date, adds one, gives it another time, or lets it be as usual again.</summary>
    private async Task<DeskResponse> ChangeDate(DeskRequest it, OfferingView saved, CancellationToken cancellation)
    {
        var (answer, reason) = (it.Text("svar"), it.LineOrNull("grunn"));
        var hasOnlyReason = it.Has("grunn") && HoursForm.IsEmpty(it, "kl-fra", "kl-til");
        answer = answer switch
        {
            "" or "lagre" => hasOnlyReason ? "avlys" : "tid",
            _ => answer,
        };
        var time = answer == "tid" ? HoursForm.TimesIn(it, "kl-fra", "kl-til") : null;
        if (HoursForm.Day(it.Line("dato")) is not { } day)
        {
            return await Show(it.With(it.At.Words.NoSuchDay), cancellation);
        }

        if (answer == "tid" && time is null)
        {
            return await Show(it.With(it.At.Words.NoSuchTime), cancellation);
        }

        var house = answer == "likevel" ? saved.Facts.Place.Location?.Centre : null;
        if (await HostQuestion.Ask(renderer, it, house, $"{it.At.Home}/{Path}/{saved.Id}") is { } aboutHost)
        {
            return aboutHost;
        }

        var offering = grains.Offering(saved.Id);
        var isOwn = saved.Facts.Times.Exceptions.Any(one => one.Date == day && one.Last == day);
        var goesOn = saved.Facts.Times.Exceptions.Any(one => one.Covers(day) && one.DespiteClosing);
        WeeklyException date = answer switch
        {
            "angre" or "vanlig" => new(day, null, [], AsUsual: true),
            _ when time is null => new(day, null, [], Reason: reason),
            _ => new(day, null, [time], Reason: reason, DespiteClosing: goesOn),
        };
        PlannedChange planned = answer switch
        {
            "likevel" => new(saved.Owner, saved.Id, ClosedDays: [day], GoesOn: true),
            "angre" when isOwn => new(saved.Owner, saved.Id, saved.Facts.Times.Without(day)),
            _ => new(saved.Owner, saved.Id, saved.Facts.Times.With(date)),
        };
        if (await ChangeQuestion.Ask(renderer, it, planned, cancellation) is { } question)
        {
            return question;
        }

        var done = await (
            answer switch
            {
                "likevel" => offering.GoOn(it.Command(), [day], goesOn: true, cancellation),
                "angre" when isOwn => offering.RestoreDate(it.Command(), day, cancellation),
                _ when time is not null && it.Has("ekstra") => offering.AddTime(it.Command(), day, time, cancellation),
                _ => offering.ChangeDate(it.Command(), date, cancellation),
            }
        );
        if (!done.Succeeded)
        {
            return await Show(it.With(done.Refusal), cancellation);
        }

        var isClosed =
            answer is "tid" or "angre"
            && (await ShownClosing.Read(grains, it, day, day, cancellation)).Dates.Any(date =>
                date.Offering!.Id == saved.Id && ShownClosing.IsAffected(date)
            );
        return isClosed
            ? DeskResponse.To(ShownClosing.AddressOf(it.At, day, day), "lagret-men-stengt")
            : Back(
                it,
                answer switch
                {
                    "angre" => "angret",
                    "vanlig" => "lagret",
                    "tid" => "ny-tid",
                    "likevel" => "likevel",
                    _ => "avlyst",
                }
            );
    }

    /// <summary>Notes how many people came on the days that the page lists. An empty field changes nothing.</summary>
    private async Task<DeskResponse> Count(DeskRequest it, OfferingView saved, CancellationToken cancellation)
    {
        ImmutableArray<OfferingCount> counts =
        [
            .. from day in (await Load(it, cancellation))?.PastDays ?? []
            where it.Line(OfferingForm.FieldOf(day)).Length > 0
            select new OfferingCount(day, it.Number(OfferingForm.FieldOf(day)) ?? -1),
        ];
        var done = counts.Any(count => count.People is < 0 or > OfferingForm.MostPeople)
            ? DeskWords.Unreadable(it.At.Words.NotANumberOfPeople)
            : await grains.Offering(saved.Id).CountDays(it.Command(), counts, cancellation);
        return done.Succeeded ? ToPage(it, "lagret") : await Show(it.With(done.Refusal), cancellation);
    }

    /// <summary>Confirms with one tap that all of it is still right.</summary>
    private async Task<DeskResponse> Check(DeskRequest it, OfferingView saved, CancellationToken cancellation)
    {
        var done = await grains.Offering(saved.Id).Check(it.Command(), cancellation);
        return done.Succeeded ? Back(it, "tilbud-stemmer") : await Show(it.With(done.Refusal), cancellation);
    }

    private async Task<DeskResponse> AskToEnd(DeskRequest it, CancellationToken cancellation) =>
        await Find(it, cancellation) is { State: not OfferingState.Ended } saved
            ? await renderer.Desk<EndOfferingPage>(it.At, saved)
            : ToList(it);

    /// <summary>Pauses an offering, publishes it again, ends it, or erases the texts of one that has ended.</summary>
    private async Task<DeskResponse> Move(DeskRequest it, OfferingView saved, CancellationToken cancellation)
    {
        var (to, done) = it.Text("til") switch
        {
            "pause" => (OfferingState.Paused, "tilbud-pause"),
            "publiser" => (OfferingState.Published, "tilbud-publisert"),
            "avslutt" => (OfferingState.Ended, "tilbud-avsluttet"),
            _ when it.Button == "slett" => (saved.State, "slettet"),
            _ => (saved.State, "lagret"),
        };
        if (it.Has(PersonalDataQuestion.Correct))
        {
            return DeskResponse.To($"{it.At.Home}/{Path}/{saved.Id}");
        }

        // Activities follow the dates only of a published offering.
        var times = to == OfferingState.Published ? saved.Facts.Times : WeeklyTimes.None;
        var isResumed = to == OfferingState.Published && saved.State != to && saved.Facts.MembersOf is null or [];
        PlannedChange planned = new(saved.Owner, saved.Id, times, IsResumed: isResumed);
        if (await ChangeQuestion.Ask(renderer, it, planned, cancellation) is { } question)
        {
            return question;
        }

        var moved =
            it.Button == "slett"
                ? await grains.Offering(saved.Id).Redact(it.Command(), it.At.Words.ErasedByCentre, cancellation)
                : await grains.Offering(saved.Id).Move(it.Command(), to, cancellation);
        return !moved.Succeeded ? await Show(it.With(moved.Refusal), cancellation)
            : to == OfferingState.Ended ? ToList(it, done)
            : ToPage(it, done);
    }

    private static DeskResponse ToList(DeskRequest it, string? done = null) =>
        DeskResponse.To($"{it.At.Home}/{Path}", done);

    private static DeskResponse ToPage(DeskRequest it, string done) =>
        DeskResponse.To($"{it.At.Home}/{Path}/{it.Values["id"]}", done);

    /// <summary>Returns to the page with the button.</summary>
    private static DeskResponse Back(DeskRequest it, string done) =>
        it.Text("side") switch
        {
            "oppgaver" => DeskResponse.To(it.At.Home, done),
            "liste" => ToList(it, done),
            _ => ToPage(it, done),
        };

    /// <summary>The centre's own offering in the path; null for those of others.</summary>
    private async Task<OfferingView?> Find(DeskRequest it, CancellationToken cancellation) =>
        it.Id<OfferingId>() is { } id
        && (await grains.Offering(id).Get(it.By, cancellation)).Value is { } saved
        && saved.Owner == it.Organisation
            ? saved
            : null;

    private async Task<OfferingForm?> Load(DeskRequest it, CancellationToken cancellation)
    {
        if (await Find(it, cancellation) is not { Id: var id } saved)
        {
            return it.Values.ContainsKey("id")
                ? null
                : OfferingForm
                    .New(it.At, (await grains.CentreQueries.Shown(it.Organisation, cancellation))?.Profile)
                    .WithForm(it, await NetworkChoice.Load(it, it.Organisation, stored: null, cancellation));
        }

        var now = it.At.Site.Now;
        var next = Dates(it, now, DaysAhead, MostDates, cancellation);
        var past = await Dates(it, now.AddDays(-DaysCounted), DaysCounted, int.MaxValue, cancellation);
        return new OfferingForm(saved.Facts, saved)
        {
            Language = it.At.WrittenLanguage,
            Dates = [.. (await next).Dates.Where(date => date.Offering!.Id == id)],
            Past = [.. past.Dates.Where(date => date.Offering!.Id == id && date.Starts <= now && !date.IsCancelled)],
        }.WithForm(it, await NetworkChoice.Load(it, it.Organisation, saved.Facts.ShownIn ?? [], cancellation));
    }

    /// <summary>The dates of the centre's published offerings.</summary>
    private Task<OfferingDays> Dates(
        DeskRequest it,
        DateTimeOffset from,
        int days,
        int most,
        CancellationToken cancellation
    ) => grains.OfferingQueries.DaysOf(it.By, it.Organisation, from, days, most, cancellation);
}
