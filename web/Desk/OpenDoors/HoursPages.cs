using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.OpenDoors;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Centres;
using NetworkBackend.Weekly;
using NetworkBackend.Web.Desk.Centres;
using NetworkBackend.Web.Desk.Closings;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.OpenDoors;

/// <summary>A centre's opening hours: the week, the days that differ, and whether all of it is still right.</summary>
internal sealed class HoursPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public const string Path = "apningstider";

    public static DeskMenuEntry Menu { get; } = new(7, $"/{Path}", at => at.Site.Words.OpeningHours) { Help = words => words.HelpWithHours, IsMore = true };

    public ImmutableArray<DeskPage> Pages =>
    [
        new("hoursPage", "GET", "/desk/{organisation}/apningstider", Role.Reader, Show),
        new("saveHours", "POST", "/desk/{organisation}/apningstider", Role.Editor, Save)
            { Publishes = (it, cancellation) => Public(it, "forste", cancellation) },
        new("saveOtherDays", "POST", "/desk/{organisation}/apningstider/unntak", Role.Editor, SaveException)
            { Publishes = (it, cancellation) => Public(it, "grunn", cancellation) },
        new("confirmHours", "POST", "/desk/{organisation}/apningstider/stemmer", Role.Editor, Check),
        new("chooseContact", "POST", "/desk/{organisation}/apningstider/kontakt", Role.Editor, ChooseContact),
    ];

    private async Task<DeskResponse> Show(DeskRequest it, CancellationToken cancellation) => await Page(it.At, await Stored(it, cancellation));

    /// <summary>Saves the week, merged with what colleagues have saved meanwhile. Whoever saves it has seen all of it, so it is checked.</summary>
    private async Task<DeskResponse> Save(DeskRequest it, CancellationToken cancellation)
    {
        for (var attempt = 1; ; attempt++)
        {
            var (stored, today) = (await Stored(it, cancellation), Today(it));
            StoredForm now = new(stored.Version, stored.Fields(it.At));
            var merged = await new SharedForms(grains).Merge(
                it, now, null, () => grains.VersionQueries.LastAuthor(it.By, "hours", it.Organisation.Value, cancellation), cancellation);
            var written = stored.Hours with
            {
                Visits = merged.Choice("besok", stored.Hours.Visits),
                Telephone = merged.Line("telefon", 40),
                Address = merged.Line("adresse", 300),
                FirstVisit = merged.TextOrNull("forste", 2000),
                Checked = today,
            };
            if (stored.Week(merged, today) is not { } week)
            {
                return await Page(merged.At.With(it.At.Words.NoSuchTime), stored);
            }

            var saved = await grains.Hours(it.Organisation).Put(it.Command(expected: now.ExpectedBy(merged)), written with { Week = week }, cancellation);
            if (saved.Succeeded)
            {
                return DeskResponse.To($"{it.At.Home}/{Path}", "lagret");
            }

            if (SharedForms.AnswerTo(saved.Refusal, merged, attempt) is { } at)
            {
                return await Page(at, stored);
            }
        }
    }

    /// <summary>Adds a day or several that differ, or changes some in the list. What colleagues do with other days does not matter.</summary>
    private async Task<DeskResponse> SaveException(DeskRequest it, CancellationToken cancellation)
    {
        if (it.Has(OtherDaysForm.Remove) || it.Has(OtherDaysForm.Widen))
        {
            return await ChangeException(it, cancellation);
        }

        var (exception, error) = OtherDaysForm.Read(it);
        if (exception is null)
        {
            return await Page(it.At.With(error), await Stored(it, cancellation));
        }

        var saved = await grains.Hours(it.Organisation).AddException(it.Command(), exception, it.Choice(OtherDaysForm.Others, Overlap.Ask), cancellation);
        return saved.Succeeded ? await AfterSaving(it, exception, cancellation)
            : await Page(it.At.With(saved.Refusal), await Stored(it, cancellation) with { Asked = saved.Refusal });
    }

    /// <summary>Leads to the page that names what the days affect, if they affect anything.</summary>
    private async Task<DeskResponse> AfterSaving(DeskRequest it, WeeklyException saved, CancellationToken cancellation)
    {
        var affected = await ShownClosing.Read(grains, it, saved.Date, saved.Last, cancellation);
        var matters = saved.IsClosing ? !affected.IsEmpty : affected.Dates.Any(ShownClosing.IsAffected);
        return DeskResponse.To(matters ? ShownClosing.AddressOf(it.At, saved.Date, saved.Last) : $"{it.At.Home}/{Path}", saved.IsClosing ? "stengt" : "lagret");
    }

    private async Task<DeskResponse> ChangeException(DeskRequest it, CancellationToken cancellation)
    {
        for (var attempt = 1; ; attempt++)
        {
            var stored = await Stored(it, cancellation);
            var changed = stored.Hours with { Week = OtherDaysForm.Changed(it, stored.Hours.Week), Telephone = null, Address = null };
            var saved = await grains.Hours(it.Organisation).Put(it.Command(expected: stored.Version), changed, cancellation);
            if (saved.Succeeded)
            {
                return DeskResponse.To($"{it.At.Home}/{Path}", "lagret");
            }

            if (saved.Refusal.Kind != RefusalKind.Stale || attempt == SharedForms.Attempts)
            {
                return await Page(it.At.With(saved.Refusal), stored);
            }
        }
    }

    /// <summary>Takes the answer to which of two telephone numbers or addresses is right.</summary>
    private async Task<DeskResponse> ChooseContact(DeskRequest it, CancellationToken cancellation)
    {
        ContactChange right = new(it.LineOrNull("riktig-telefon", 40), it.LineOrNull("riktig-adresse", 300));
        var done = await grains.Hours(it.Organisation).SettleContact(it.Command(), right, cancellation);
        return done.Succeeded ? DeskResponse.To($"{it.At.Home}/{(it.Text("side") == ProfilePages.Path ? ProfilePages.Path : Path)}", "lagret")
            : await Page(it.At.With(done.Refusal), await Stored(it, cancellation));
    }

    /// <summary>Confirms with one tap that all of it is still right.</summary>
    private async Task<DeskResponse> Check(DeskRequest it, CancellationToken cancellation)
    {
        var done = await grains.Hours(it.Organisation).Check(it.Command(), cancellation);
        return done.Succeeded ? DeskResponse.To($"{it.At.Home}/{Path}", "lagret") : await Page(it.At.With(done.Refusal), await Stored(it, cancellation));
    }

    /// <summary>The stored hours, or what new ones begin with.</summary>
    private async Task<HoursForm> Stored(DeskRequest it, CancellationToken cancellation)
    {
        if ((await grains.Hours(it.Organisation).Get(cancellation)).Value is { } view)
        {
            return new(view.Hours, view.Version, view.Question, view.NeedsCheck) { InProfile = view.InProfile };
        }

        var contact = (await grains.Centre(it.Organisation).Get(cancellation)).Value?.Profile.Contact;
        return new(new(WeeklyTimes.None, Visits.WalkIn, contact?.Address, contact?.Telephone), 0, null, false);
    }

    private static DateOnly Today(DeskRequest it) => DateOnly.FromDateTime(NorwegianDates.Local(it.At.Site.Now));

    private async Task<DeskResponse> Page(DeskContext at, HoursForm model) => await renderer.Desk<HoursPage>(at, model);

    private async Task<PublicForm?> Public(DeskRequest it, string field, CancellationToken cancellation) =>
        PublicForm.Of([(await grains.Hours(it.Organisation).Get(cancellation)).Value?.Hours.FirstVisit ?? "", $"Telefon {it.Line("telefon")}"], it.Text(field));
}
