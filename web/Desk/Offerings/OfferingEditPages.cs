using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Closings;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Offerings;

/// <summary>What a centre has every week: writes it, cancels single dates, pauses and ends it.</summary>
internal sealed class OfferingEditPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public const string Path = "tilbud";

    /// <summary>The number of next dates that a page shows of each offering.</summary>
    private const int MostDates = 8;

    /// <summary>How far ahead the next dates are searched.</summary>
    private const int DaysAhead = 400;

    /// <summary>How long after a date the page asks how many came.</summary>
    private const int DaysCounted = 28;

    public static DeskMenuEntry Menu { get; } = new(4, $"/{Path}", at => at.Words.Offerings) { Help = words => words.HelpWithOfferings };

    public ImmutableArray<DeskPage> Pages =>
    [
        new("offeringsPage", "GET", "/desk/{organisation}/tilbud", Role.Reader, List),
        new("newOfferingPage", "GET", "/desk/{organisation}/tilbud/ny", Role.Editor, ShowNew),
        new("addOffering", "POST", "/desk/{organisation}/tilbud/ny", Role.Editor, Add) { Publishes = PublicText },
        new("offeringPage", "GET", "/desk/{organisation}/tilbud/{id}", Role.Reader, Show),
        new("saveOffering", "POST", "/desk/{organisation}/tilbud/{id}", Role.Editor, Save) { Publishes = PublicText },
        new("changeOfferingDate", "POST", "/desk/{organisation}/tilbud/{id}/dato", Role.Editor, ChangeDate) { Publishes = PublicReason },
        new("countOffering", "POST", "/desk/{organisation}/tilbud/{id}/antall", Role.Editor, Count),
        new("confirmOffering", "POST", "/desk/{organisation}/tilbud/{id}/stemmer", Role.Editor, Check),
        new("endOfferingPage", "GET", "/desk/{organisation}/tilbud/{id}/avslutt", Role.Editor, AskToEnd),
        new("moveOffering", "POST", "/desk/{organisation}/tilbud/{id}/avslutt", Role.Editor, Move),
    ];

    private async Task<DeskResponse> List(DeskRequest it, CancellationToken cancellation) =>
        await renderer.Desk<OwnOfferingsPage>(it.At, await Dates(it, it.At.Site.Now, DaysAhead, MostDates, cancellation));

    private async Task<DeskResponse> ShowNew(DeskRequest it, CancellationToken cancellation) => await Page(it.At, await New(it, cancellation));

    private async Task<DeskResponse> Show(DeskRequest it, CancellationToken cancellation) =>
        await Stored(it, cancellation) is { } stored ? await Page(it.At, stored) : ToList(it);

    private async Task<DeskResponse> Add(DeskRequest it, CancellationToken cancellation)
    {
        var (form, isDraft) = (await New(it, cancellation), !Publishes(it));
        var (facts, error) = form.Read(it, isDraft, Today(it));
        if (facts is null)
        {
            return await Page(it.At.With(error), form);
        }

        var made = await grains.Offering(it.Made<OfferingId>("off")).Create(it.Command(), it.Organisation, facts, !isDraft, cancellation);
        return made.Succeeded ? ToList(it, isDraft ? "lagret" : "tilbud-publisert") : await Page(it.At.With(made.Refusal), form);
    }

    /// <summary>Saves an offering, merged with what colleagues have saved since it was opened. A draft can be published in the same step.</summary>
    private async Task<DeskResponse> Save(DeskRequest it, CancellationToken cancellation)
    {
        for (var attempt = 1; ; attempt++)
        {
            if (await Stored(it, cancellation) is not { Saved: { } saved } stored)
            {
                return ToList(it);
            }

            StoredForm now = new(saved.Version, stored.Fields(it.At));
            var merged = await new SharedForms(grains).Merge(
                it, now, null, () => grains.VersionQueries.LastAuthor(it.By, "offering", saved.Id.Value, cancellation), cancellation);
            var isPublished = saved.State == OfferingState.Draft && Publishes(it);
            var (facts, error) = stored.Read(merged, saved.State == OfferingState.Draft && !isPublished, Today(it));
            if (facts is null)
            {
                return await Page(merged.At.With(error), stored);
            }

            var offering = grains.Offering(saved.Id);
            var done = await offering.ChangeSeries(it.Command(expected: now.ExpectedBy(merged)), facts, cancellation);
            if (done.Succeeded && isPublished)
            {
                done = await offering.Move(it.Command("publiser"), OfferingState.Published, cancellation);
            }

            if (done.Succeeded)
            {
                return ToPage(it, isPublished ? "tilbud-publisert" : HasLostDates(saved, done.Value) ? "datoer-ute" : "lagret");
            }

            if (SharedForms.AnswerTo(done.Refusal, merged, attempt) is { } at)
            {
                return await Page(at, stored);
            }
        }
    }

    /// <summary>True if a date with its own times is off because the series has changed.</summary>
    private static bool HasLostDates(OfferingView before, OfferingView after) =>
        after.Facts.Times.Exceptions.Except(before.Facts.Times.Exceptions).Any(it => it.OnClosedDays == false);

    /// <summary>Cancels one date, adds one, gives it another time, or lets it be as usual again.</summary>
    private async Task<DeskResponse> ChangeDate(DeskRequest it, CancellationToken cancellation)
    {
        if (await Stored(it, cancellation) is not { Saved: { } saved } stored)
        {
            return ToList(it);
        }

        var (answer, reason) = (it.Text("svar"), it.LineOrNull("grunn"));
        var time = answer == "tid" ? HoursForm.TimesIn(it, "kl-fra", "kl-til") : null;
        if (HoursForm.Day(it.Line("dato")) is not { } day)
        {
            return await Page(it.At.With(it.At.Words.NoSuchDay), stored);
        }

        if (answer == "tid" && time is null)
        {
            return await Page(it.At.With(it.At.Words.NoSuchTime), stored);
        }

        var offering = grains.Offering(saved.Id);
        var isOwn = saved.Facts.Times.Exceptions.Any(one => one.Date == day && one.Last == day);
        var goesOn = saved.Facts.Times.Exceptions.Any(one => one.Covers(day) && one.DespiteClosing);
        var done = await (answer switch
        {
            "likevel" => offering.GoOn(it.Command(), [day], goesOn: true, cancellation),
            "angre" when isOwn => offering.RestoreDate(it.Command(), day, cancellation),
            "angre" or "vanlig" => offering.ChangeDate(it.Command(), new(day, null, [], AsUsual: true), cancellation),
            _ when time is null => offering.ChangeDate(it.Command(), new(day, null, [], Reason: reason), cancellation),
            _ when it.Has("ekstra") => offering.AddTime(it.Command(), day, time, cancellation),
            _ => offering.ChangeDate(it.Command(), new(day, null, [time], Reason: reason, DespiteClosing: goesOn), cancellation),
        });
        if (!done.Succeeded)
        {
            return await Page(it.At.With(done.Refusal), stored);
        }

        var isClosed = answer is "tid" or "angre" && (await ShownClosing.Read(grains, it, day, day, cancellation)).Dates
            .Any(date => date.Offering!.Id == saved.Id && ShownClosing.IsAffected(date));
        return isClosed ? DeskResponse.To(ShownClosing.AddressOf(it.At, day, day), "lagret-men-stengt")
            : Back(it, answer switch { "angre" => "angret", "vanlig" => "lagret", "tid" => "ny-tid", "likevel" => "likevel", _ => "avlyst" });
    }

    /// <summary>Notes how many people came on the days that the page lists. An empty field changes nothing.</summary>
    private async Task<DeskResponse> Count(DeskRequest it, CancellationToken cancellation)
    {
        if (await Stored(it, cancellation) is not { Saved: { } saved } stored)
        {
            return ToList(it);
        }

        foreach (var day in stored.PastDays)
        {
            var field = OfferingForm.FieldOf(day);
            if (it.Line(field).Length == 0)
            {
                continue;
            }

            if (it.Number(field) is not { } people || people > OfferingForm.MostPeople)
            {
                return await Page(it.At.With(it.At.Words.NotANumberOfPeople), stored);
            }

            var done = await grains.Offering(saved.Id).Count(it.Command($":{field}"), day, people, cancellation);
            if (!done.Succeeded)
            {
                return await Page(it.At.With(done.Refusal), stored);
            }
        }

        return ToPage(it, "lagret");
    }

    /// <summary>Confirms with one tap that all of it is still right.</summary>
    private async Task<DeskResponse> Check(DeskRequest it, CancellationToken cancellation)
    {
        if (await Stored(it, cancellation) is not { Saved: { } saved } stored)
        {
            return ToList(it);
        }

        var done = await grains.Offering(saved.Id).Check(it.Command(), cancellation);
        return done.Succeeded ? Back(it, "tilbud-stemmer") : await Page(it.At.With(done.Refusal), stored);
    }

    private async Task<DeskResponse> AskToEnd(DeskRequest it, CancellationToken cancellation) =>
        await Stored(it, cancellation) is { Saved: { State: not OfferingState.Ended } saved } ? await renderer.Desk<EndOfferingPage>(it.At, saved) : ToList(it);

    /// <summary>Pauses an offering, publishes it again, or ends it.</summary>
    private async Task<DeskResponse> Move(DeskRequest it, CancellationToken cancellation)
    {
        if (await Stored(it, cancellation) is not { Saved: { } saved } stored)
        {
            return ToList(it);
        }

        var (to, done) = it.Text("til") switch
        {
            "pause" => (OfferingState.Paused, "tilbud-pause"),
            "publiser" => (OfferingState.Published, "tilbud-publisert"),
            "avslutt" => (OfferingState.Ended, "tilbud-avsluttet"),
            _ => (saved.State, "lagret"),
        };
        var moved = await grains.Offering(saved.Id).Move(it.Command(), to, cancellation);
        return moved.Succeeded ? to == OfferingState.Ended ? ToList(it, done) : ToPage(it, done) : await Page(it.At.With(moved.Refusal), stored);
    }

    private static bool Publishes(DeskRequest it) => it.Text("knapp") == "publiser";

    private static DateOnly Today(DeskRequest it) => DateOnly.FromDateTime(NorwegianDates.Local(it.At.Site.Now));

    private static DeskResponse ToList(DeskRequest it, string? done = null) => DeskResponse.To($"{it.At.Home}/{Path}", done);

    private static DeskResponse ToPage(DeskRequest it, string done) => DeskResponse.To($"{it.At.Home}/{Path}/{it.Values["id"]}", done);

    /// <summary>Returns to the page with the button.</summary>
    private static DeskResponse Back(DeskRequest it, string done) => it.Text("side") switch
    {
        "oppgaver" => DeskResponse.To(it.At.Home, done),
        "liste" => ToList(it, done),
        _ => ToPage(it, done),
    };

    private async Task<DeskResponse> Page(DeskContext at, OfferingForm model) => await renderer.Desk<OfferingEditPage>(at, model);

    private async Task<OfferingForm> New(DeskRequest it, CancellationToken cancellation) =>
        OfferingForm.New(it.At, (await grains.CentreQueries.Shown(it.Organisation, cancellation))?.Profile);

    /// <summary>The centre's own offering in the path; null for those of others.</summary>
    private async Task<OfferingForm?> Stored(DeskRequest it, CancellationToken cancellation)
    {
        if (it.Id<OfferingId>() is not { } id || (await grains.Offering(id).Get(it.By, cancellation)).Value is not { } saved || saved.Owner != it.Organisation)
        {
            return null;
        }

        var now = it.At.Site.Now;
        var next = Dates(it, now, DaysAhead, MostDates, cancellation);
        var past = await Dates(it, now.AddDays(-DaysCounted), DaysCounted, int.MaxValue, cancellation);
        return new(saved.Facts, saved)
        {
            Language = it.At.WrittenLanguage,
            Dates = [.. (await next).Dates.Where(date => date.Offering!.Id == id)],
            Past = [.. past.Dates.Where(date => date.Offering!.Id == id && date.Starts <= now && !date.IsCancelled)],
        };
    }

    /// <summary>The dates of the centre's published offerings.</summary>
    private Task<OfferingDays> Dates(DeskRequest it, DateTimeOffset from, int days, int most, CancellationToken cancellation) =>
        grains.OfferingQueries.DaysOf(it.By, it.Organisation, from, days, most, cancellation);

    /// <summary>The texts of an offering that becomes public, or that is.</summary>
    private async Task<PublicForm?> PublicText(DeskRequest it, CancellationToken cancellation)
    {
        var saved = it.Values.ContainsKey("id") ? (await Stored(it, cancellation))?.Saved : null;
        string[] lines = ["pris", "hus", "forste-gang"];
        return !Publishes(it) && saved is not { State: OfferingState.Published or OfferingState.Paused } ? null : PublicForm.Of(
            saved is { State: not OfferingState.Draft } ? [.. saved.Facts.Texts.Select(PublicForm.TextOf), saved.Facts.FirstTime ?? ""] : [],
            [.. PublicForm.FieldsOf(it, "tittel-"), .. PublicForm.FieldsOf(it, "om-"), .. lines.Select(field => it.Text(field))]);
    }

    private static Task<PublicForm?> PublicReason(DeskRequest it, CancellationToken cancellation) =>
        Task.FromResult<PublicForm?>(PublicForm.Of([], it.Text("grunn")));
}
