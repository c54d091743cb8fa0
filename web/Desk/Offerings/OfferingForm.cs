using System.Collections.Immutable;
using System.Globalization;
using Microsoft.Extensions.Primitives;
using NetworkBackend.Centres;
using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.Offerings;

/// <summary>The model of an offering at the desk.</summary>
/// <param name="Facts">What is stored, or what a new one begins with.</param>
/// <param name="Saved">The stored offering; null for a new one.</param>
public sealed record OfferingForm(OfferingFacts Facts, OfferingView? Saved)
{
    /// <summary>The forms of all times are compared with what is stored, also those that the page does not show.</summary>
    private const int FewestTimes = 6;

    /// <summary>Values of boxes are what people read, because a conflict shows them. They are the same in both languages of the interface.</summary>
    private static readonly DeskWords names = DeskWords.In("nb");

    private static readonly string[] usualLanguages = ["se", "en", "nsl", "uk", "ar", "pl", "so"];

    internal const int MostPeople = 100_000;

    /// <summary>More fields would make the page long on a telephone.</summary>
    private const int DaysToCount = 5;

    /// <summary>Its next dates.</summary>
    public ImmutableArray<Occurrence> Dates { get; init; } = [];

    /// <summary>Its dates of the last weeks, to count who came.</summary>
    public ImmutableArray<Occurrence> Past { get; init; } = [];

    /// <summary>The last days on which it took place, latest first.</summary>
    internal IEnumerable<DateOnly> PastDays => Past.Select(DayOf).Distinct().OrderDescending().Take(DaysToCount);

    /// <summary>The language that the centre writes in.</summary>
    public required string Language { get; init; }

    /// <summary>What a centre's new offering begins with.</summary>
    internal static OfferingForm New(DeskContext at, CentreProfile? centre)
    {
        var address = centre?.Contact?.Address;
        var town = centre?.Place ?? address?[(address.LastIndexOf(',') + 1)..].Trim();
        return new(
            new(OfferingKind.DropIn, [], [], [], [], null, WeeklyTimes.None, OfferingAccess.WalkIn, new(town, null, address, []), null), null)
        { Language = at.WrittenLanguage };
    }

    /// <summary>The languages of its texts, the main one first.</summary>
    internal IEnumerable<string> Languages =>
        Facts.Texts.Select(it => it.Language).DefaultIfEmpty(Language).Concat(UpdateFormModel.AllLanguages).Distinct();

    internal UpdateText? TextIn(string language) => Facts.Texts.FirstOrDefault(it => it.Language == language);

    /// <summary>True if the desk asks whether everything is still right.</summary>
    internal bool NeedsCheck(DateOnly today) => Saved is { } saved && NeedsCheck(saved, today);

    internal static bool NeedsCheck(OfferingView it, DateOnly today) =>
        it.State is OfferingState.Published or OfferingState.Paused && it.IsUncheckedFor(OfferingView.DaysUntilCheck, today);

    /// <summary>True if people agree on a time.</summary>
    internal bool IsOnRequest => Saved is { State: not OfferingState.Draft } && Facts.Times.Times.IsEmpty;

    /// <summary>The times in the form, and an empty one.</summary>
    internal IEnumerable<WeeklyTime?> Times => Facts.Times.Times.Cast<WeeklyTime?>().DefaultIfEmpty().Append(null);

    /// <summary>The fields of the page that have a stored value.</summary>
    internal ImmutableArray<SharedField> Fields(DeskContext at)
    {
        var (words, place) = (at.Words, Facts.Place);
        return
        [
            .. Languages.SelectMany(it => new[]
            {
                SharedField.Line(words.WhatIsItCalled, $"tittel-{it}", TextIn(it)?.Title), SharedField.Text(words.WhatHappens, $"om-{it}", TextIn(it)?.Body),
            }),
            .. Enumerable.Range(0, Math.Max(FewestTimes, Facts.Times.Times.Length + 1))
                .Select(it => TimeField(it, Facts.Times.Times.ElementAtOrDefault(it), at)),
            SharedField.Ticks(words.NoFixedTimes, "uten-tider", IsOnRequest ? ["on"] : [], _ => words.Yes),
            SharedField.Line(words.FirstTimeOn, "forste-dag", Machine(Facts.Times.From)),
            SharedField.Line(words.LastTimeOn, "siste-dag", Machine(Facts.Times.Until)),
            SharedField.Ticks(words.AlsoOnHolidays, "helligdag", Facts.Times.OnHolidays ? ["on"] : [], _ => words.Yes),
            SharedField.Ticks(words.WhatKind, "slag", [ValueOf(Facts.Kind)], _ => words.Of(Facts.Kind)),
            SharedField.Ticks(words.ForWhomIsIt, "for", Facts.ForWhom.Select(ValueOf), it => it),
            SharedField.Line(words.WhatItCosts, "pris", Facts.Price),
            SharedField.Ticks(words.HowToCome, "adgang", [ValueOf(Facts.Access)], _ => words.Of(Facts.Access)),
            SharedField.Ticks(words.OnlineOrByTelephone, "nett", place.Town is null ? ["on"] : [], _ => words.Yes),
            SharedField.Line(words.TownOf, "sted", place.Town), SharedField.Line(words.HouseOrRoom, "hus", place.Venue),
            SharedField.Line(words.StreetAddress, "adresse", place.Address),
            SharedField.Ticks(words.AddressOnContact, "skjult", HidesAddress ? ["on"] : [], _ => words.Yes),
            SharedField.Ticks(words.EasyToUse, "tilgang", place.Facilities.Select(ValueOf), it => it),
            SharedField.Ticks(words.SpokenThere, "snakker", Facts.Languages, SpokenName), SharedField.Text(words.TheFirstTime, "forste-gang", Facts.FirstTime),
        ];
    }

    /// <summary>True if people get the address when they make contact.</summary>
    internal bool HidesAddress => Facts.Place is { Town: not null, Address: null } && Saved is not null;

    /// <summary>What the form says. Dates that differ stay as they are.</summary>
    /// <param name="it">The form, merged with what others have saved.</param>
    /// <param name="isDraft">True if the times may still be missing.</param>
    /// <param name="today">The current day.</param>
    internal (OfferingFacts? Facts, string? Error) Read(DeskRequest it, bool isDraft, DateOnly today)
    {
        var (texts, words) = (TextsIn(it), it.At.Words);
        var (times, hasError) = TimesIn(it);
        var isOnRequest = it.Has("uten-tider") && (times.IsEmpty || !IsOnRequest);
        var (first, last) = (HoursForm.Day(it.Line("forste-dag")), HoursForm.Day(it.Line("siste-dag")));
        var isOnline = it.Has("nett");
        var movesOnline = isOnline && (Saved is null || Facts.Place.Town is not null);
        var town = isOnline ? null : it.LineOrNull("sted", 100) ?? (Saved is null ? Facts.Place.Town : null);
        var error = texts.IsEmpty ? words.RefusalOf("offering.no_text")
            : hasError && !isOnRequest ? words.NoDayOrTime
            : times.IsEmpty && !isOnRequest && !isDraft ? words.NoDayYet
            : (first is null && it.Line("forste-dag").Length > 0) || (last is null && it.Line("siste-dag").Length > 0) ? words.NoSuchDay
            : town is null && !isOnline ? words.NoTownYet : null;
        if (error is not null)
        {
            return (null, error);
        }

        return (Facts with
        {
            Kind = Chosen<OfferingKind>(it, "slag", ValueOf) is [var kind, ..] ? kind : KindOf(texts[0].Title),
            Texts = texts,
            ForWhom = Chosen<ForWhom>(it, "for", ValueOf),
            Languages = [.. it.Form["snakker"].OfType<string>().Where(one => SpokenLanguages.Contains(one))],
            Price = it.LineOrNull("pris"),
            Times = isOnRequest ? Facts.Times with { Times = [], From = first, Until = last } : Facts.Times with
            {
                Times = times, From = first ?? FirstOfTwoWeeks(times, today), Until = last, OnHolidays = it.Has("helligdag"),
            },
            Access = Chosen<OfferingAccess>(it, "adgang", ValueOf) is [var access, ..] ? access : Facts.Access,
            Place = new(
                town, it.LineOrNull("hus"), movesOnline || it.Has("skjult") ? null : it.LineOrNull("adresse", 300), Chosen<Facility>(it, "tilgang", ValueOf)),
            FirstTime = it.TextOrNull("forste-gang", 2000),

            // The page asked whether everything is right, and this is the answer.
            Checked = NeedsCheck(today) ? today : null,
        }, null);
    }

    /// <summary>Languages that are spoken at centres, and those that are stored.</summary>
    internal IEnumerable<string> SpokenLanguages => usualLanguages.Union(Facts.Languages);

    /// <summary>The name of a language in itself, for those who look for it.</summary>
    internal static string SpokenName(string language) => language switch
    {
        "nsl" => "tegnspråk",
        "uk" => "українська",
        "ar" => "العربية",
        "pl" => "polski",
        "so" => "soomaali",
        _ => SiteWords.NameOf(language),
    };

    internal static string ValueOf(OfferingKind it) => names.Of(it);

    internal static string ValueOf(OfferingAccess it) => names.Of(it);

    internal static string ValueOf(ForWhom it) => names.Of(it);

    internal static string ValueOf(Facility it) => names.Of(it);

    internal static string ValueOf(DayOfWeek it) => SiteWords.Bokmal.Of(it);

    /// <summary>How often a time returns.</summary>
    internal static string ValueOf(WeeklyTime? it) => names.HowOftenOf(it);

    /// <summary>The day of a date in Norway.</summary>
    internal static DateOnly DayOf(Occurrence it) => DateOnly.FromDateTime(NorwegianDates.Local(it.Starts));

    /// <summary>The field for the number of people on a day.</summary>
    internal static string FieldOf(DateOnly day) => $"antall-{Machine(day)}";

    /// <summary>The dates of an offering by day, because a day is cancelled as a whole.</summary>
    internal static IEnumerable<ImmutableArray<Occurrence>> ByDay(IEnumerable<Occurrence> dates) =>
        dates.GroupBy(DayOf).Select(it => it.ToImmutableArray());

    /// <summary>The ways in which a time can return, each with an example.</summary>
    internal static ImmutableArray<WeeklyTime> Rhythms { get; } =
        [new([], default, default), new([], default, default, 2), .. Enum.GetValues<WeekOfMonth>().Select(it => new WeeklyTime([], default, default, 1, it))];

    /// <summary>A day as <c>date</c> fields have it.</summary>
    internal static string? Machine(DateOnly? day) => day?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    private static SharedField TimeField(int index, WeeklyTime? time, DeskContext at) => new(
        at.Words.WhenIsIt, time is null ? "" : at.Words.Said(time, at.Site.Words), false,
        [
            new($"dag-{index}", new StringValues([.. time?.Days.Select(ValueOf) ?? []])), new($"kl-fra-{index}", HoursForm.Clock(time?.Starts) ?? ""),
            new($"kl-til-{index}", HoursForm.Clock(time?.Ends) ?? ""), new($"ofte-{index}", ValueOf(time)),
        ]);

    private ImmutableArray<UpdateText> TextsIn(DeskRequest it)
    {
        var typed = Languages.Select(language => new UpdateText(language, it.Line($"tittel-{language}"), it.Text($"om-{language}").Trim())).ToArray();
        var written = typed.Where(text => text.Title.Length + text.Body.Length > 0);
        return typed[0].Title.Length == 0 ? [] : [.. written.Select(text => text.Title.Length > 0 ? text : text with { Title = typed[0].Title })];
    }

    /// <summary>The times in the form. A row without a day and without times is none.</summary>
    private (ImmutableArray<WeeklyTime> Times, bool HasError) TimesIn(DeskRequest it)
    {
        List<WeeklyTime> times = [];
        for (var index = 0; it.Has($"kl-fra-{index}"); index++)
        {
            var days = HoursForm.Days.Where(day => it.Form[$"dag-{index}"].Contains(ValueOf(day))).ToImmutableArray();
            var (starts, ends) = ($"kl-fra-{index}", $"kl-til-{index}");
            if (days.IsEmpty && it.Line(starts).Length + it.Line(ends).Length == 0)
            {
                continue;
            }

            if (days.IsEmpty || HoursForm.TimesIn(it, starts, ends, Facts.Times) is not { } time)
            {
                return ([], true);
            }

            var rhythm = Rhythms.FirstOrDefault(one => it.Form[$"ofte-{index}"].Contains(ValueOf(one))) ?? Rhythms[0];
            times.Add(rhythm with { Days = days, Starts = time.Starts, Ends = time.Ends, Overnight = time.Overnight });
        }

        return ([.. times.Distinct()], false);
    }

    /// <summary>Every second week counts from a first day: without one, the next of its weekdays.</summary>
    private static DateOnly? FirstOfTwoWeeks(ImmutableArray<WeeklyTime> times, DateOnly today) => times.FirstOrDefault(it => it.Every == 2) is { } time
        ? Enumerable.Range(0, 7).Select(today.AddDays).First(day => time.Days.Contains(day.DayOfWeek)) : null;

    private static ImmutableArray<T> Chosen<T>(DeskRequest it, string field, Func<T, string> valueOf) where T : struct, Enum =>
        [.. Enum.GetValues<T>().Where(one => it.Form[field].Contains(valueOf(one)))];

    /// <summary>What a title says about the kind of offering.</summary>
    private static OfferingKind KindOf(string title)
    {
        bool Says(params string[] words) => words.Any(it => title.Contains(it, StringComparison.OrdinalIgnoreCase));
        return Says("selvhjelp", "sjølvhjelp") ? OfferingKind.SelfHelpGroup
            : Says("kurs") ? OfferingKind.Course
            : Says("likeperson", "likemann") ? OfferingKind.PeerSupport
            : Says("følge", "recoverykontakt") ? OfferingKind.RecoveryContact
            : Says("gruppe") ? OfferingKind.OpenGroup
            : OfferingKind.DropIn;
    }
}
