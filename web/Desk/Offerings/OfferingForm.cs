using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Agendas;
using NetworkBackend.Centres;
using NetworkBackend.Offerings;
using NetworkBackend.Updates;
using NetworkBackend.Web.Activities;
using NetworkBackend.Web.Desk.Activities;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Networks;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Materials;
using NetworkBackend.Web.Offerings;
using NetworkBackend.Web.Recommendations;
using NetworkBackend.Web.Words;
using NetworkBackend.Weekly;

namespace NetworkBackend.Web.Desk.Offerings;

/// <summary>The model of an offering at the desk.</summary>
/// <param name="Facts">What is stored, or what a new one begins with.</param>
/// <param name="Saved">The stored offering; null for a new one.</param>
public sealed record OfferingForm(OfferingFacts Facts, OfferingView? Saved) : IFormModel<OfferingFacts>
{
    /// <summary>The forms of all times are compared with what is stored, also those that the page does not show.</summary>
    private const int FewestTimes = 6;

    /// <summary>The values of boxes are their labels in Bokmål, in all languages of the interface.</summary>
    private static readonly DeskWords names = DeskWords.In("nb");

    private static readonly string[] usualLanguages = ["se", "en", "nsl", "uk", "ar", "pl", "so"];

    internal const int MostPeople = 100_000;

    /// <summary>More fields would make the page long on a telephone.</summary>
    private const int DaysToCount = 5;

    /// <summary>Its fields; see <see cref="WithForm"/>.</summary>
    public Form<OfferingFacts> Form { get; private init; } = new(Facts);

    /// <summary>The networks that it can name.</summary>
    public NetworkChoice Networks { get; private init; } = NetworkChoice.None;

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
            new(
                OfferingKind.DropIn,
                Texts: [],
                Topics: [],
                ForWhom: [],
                Languages: [],
                Price: null,
                WeeklyTimes.None,
                OfferingAccess.WalkIn,
                new(town, Venue: null, address, Facilities: []),
                FirstTime: null
            ),
            null
        )
        {
            Language = at.LanguageOfNewText,
        };
    }

    /// <summary>The languages of its texts, the main one first.</summary>
    internal IEnumerable<string> Languages =>
        Facts.Texts.Select(it => it.Language).DefaultIfEmpty(Language).Concat(UpdateForm.AllLanguages).Distinct();

    internal UpdateText? TextIn(string language) => Facts.Texts.FirstOrDefault(it => it.Language == language);

    /// <summary>True if the desk asks whether everything is still right.</summary>
    internal bool NeedsCheck(DateOnly today) => Saved is { } saved && NeedsCheck(saved, today);

    internal static bool NeedsCheck(OfferingView offering, DateOnly today) =>
        offering.State is OfferingState.Published or OfferingState.Paused
        && offering.IsUncheckedFor(OfferingView.DaysUntilCheck, today);

    /// <summary>True if people agree on a time.</summary>
    internal bool IsOnRequest => Saved is { State: not OfferingState.Draft } && Facts.Times.Times.IsEmpty;

    internal OfferingForm WithForm(DeskRequest request, NetworkChoice networks)
    {
        var words = request.At.Words;
        var main = Languages.First();
        var isPublic = Saved?.State is OfferingState.Published or OfferingState.Paused;
        Form<OfferingFacts> form = new(Facts)
        {
            Version = Saved?.Version ?? 0,
            Stream = ("offering", $"{Saved?.Id}"),
            IsPublic = isPublic,
            Publishes = it => isPublic || it.Button == OfferingButtons.Publish,
        };
        form.Add(Title(main, "") with { Placeholder = words.TitleExample })
            .AddEach(
                Enumerable
                    .Range(0, Math.Max(FewestTimes, Facts.Times.Times.Length + 1))
                    .Select(it => TimeField(it, request.At))
            )
            .Folded(words.MoreChoices)
            .Add(Body(main, ""))
            .Folded(words.HowOften)
            .Add(Field.Date(words.FirstTimeOn, "forste-dag", Facts.Times.From))
            .Add(Field.Date(words.LastTimeOn, "siste-dag", Facts.Times.Until))
            .Add(Field.Checkbox(words.AlsoOnHolidays, "helligdag", Facts.Times.OnHolidays))
            .Add(Field.Checkbox(words.NoFixedTimes, "uten-tider", IsOnRequest))
            .Folded(words.WhereIsIt)
            .Add(LocationField.Of(request.At, Facts.Place.Location), WithLocation)
            .Add(Field.Checkbox(words.OnlineOrByTelephone, "nett", Saved is not null && Facts.Place.Town is null))
            .Text(OfferingFactsFields.PlaceTown, words.TownOf, "sted")
            .Text(OfferingFactsFields.PlaceVenue, words.HouseOrRoom, "hus")
            .Text(OfferingFactsFields.PlaceAddress, words.StreetAddress, "adresse")
            .Add(Field.Checkbox(words.AddressOnContact, "skjult", HidesAddress))
            .Add(
                Field.Checkboxes(
                    words.EasyToUse,
                    "tilgang",
                    Field.All<Facility>(words.Of, names.Of),
                    Facts.Place.Facilities.Select(names.Of)
                ),
                (facts, typed) =>
                    facts with
                    {
                        Place = facts.Place with { Facilities = typed.Choices<Facility>("tilgang", names.Of) },
                    }
            )
            .Folded(words.WhoAndHow)
            .Add(
                Field.Radios(
                    words.HowToCome,
                    "adgang",
                    Field.All<OfferingAccess>(words.Of, names.Of),
                    names.Of(Facts.Access)
                ),
                (facts, typed) =>
                    facts with
                    {
                        Access = typed.Choices<OfferingAccess>("adgang", names.Of).FirstOrDefault(facts.Access),
                    }
            )
            .Add(
                Field.Checkboxes(
                    $"{words.ForWhomIsIt} {words.ForEverybody}",
                    "for",
                    Field.All<ForWhom>(words.Of, names.Of),
                    Facts.ForWhom.Select(names.Of)
                ),
                (it, typed) => it with { ForWhom = typed.Choices<ForWhom>("for", names.Of) }
            )
            .Text(OfferingFactsFields.Price, words.WhatItCosts, "pris")
            .Text(OfferingFactsFields.FirstTime, words.TheFirstTime, "forste-gang", field =>
                field with
                {
                    Placeholder = words.TheFirstTimeExample,
                }
            )
            .Add(
                Field.Checkboxes(
                    words.SpokenThere,
                    "snakker",
                    SpokenLanguages.Select(it => (it, SpokenName(it, words))),
                    Facts.Languages
                ),
                (it, typed) => it with { Languages = [.. SpokenLanguages.Where(typed.Form["snakker"].Contains)] }
            )
            .Folded(words.WhatKind)
            .Add(
                Field.Radios(
                    Saved is null ? words.KindFromTitle : words.WhatKind,
                    "slag",
                    Field.All<OfferingKind>(words.Of, names.Of),
                    Saved is null ? null : names.Of(Facts.Kind)
                )
            )
            .Folded(words.Tags)
            .Tags(OfferingFactsFields.Tags, words)
            .Topics(request.At, Facts.Topics, (it, topics) => it with { Topics = topics })
            .Folded(Forms.Form.Unplaced)
            .Add(
                Field.Checkboxes(
                    words.WhichNetwork,
                    NetworkChoice.Name,
                    networks.Options,
                    (Facts.ShownIn ?? []).Select(it => it.Value)
                ),
                (it, typed) => it with { ShownIn = networks.TickedIn(typed) }
            )
            .Folded(words.InAnotherLanguage);
        foreach (var language in Languages.Skip(1))
        {
            var suffix = $" ({words.NameOfLanguage(language)})";
            form.Add(Title(language, suffix) with { IsRequired = false }).Add(Body(language, suffix));
        }

        return this with
        {
            Networks = networks,
            Form = Saved?.State == OfferingState.Ended ? EndedOfferingForm.Reduce(form, Facts, request.At) : form,
        };

        Field Title(string language, string suffix) =>
            Field.For(
                UpdateTextFields.Title,
                words.WhatIsItCalled + suffix,
                $"tittel-{language}",
                TextIn(language)?.Title
            ) with
            {
                Language = language,
            };

        Field Body(string language, string suffix) =>
            Field.For(UpdateTextFields.Body, words.WhatHappens + suffix, $"om-{language}", TextIn(language)?.Body) with
            {
                Language = language,
            };
    }

    /// <summary>True if people get the address when they make contact.</summary>
    internal bool HidesAddress => Facts.Place is { Town: not null, Address: null } && Saved is not null;

    /// <summary>What the form says. Dates that differ stay as they are.</summary>
    /// <param name="request">The form, merged with what others have saved.</param>
    /// <param name="isDraft">True if the times may still be missing.</param>
    internal (OfferingFacts? Facts, string? Error) Read(DeskRequest request, bool isDraft, DateOnly today)
    {
        var typed = Form.Bind(request);
        var texts = TextsIn(request);
        var words = request.At.Words;
        var (times, hasError) = TimesIn(request);
        var isOnRequest = request.Has("uten-tider") && (times.IsEmpty || !IsOnRequest);
        var first = HoursForm.Day(request.Line("forste-dag"));
        var last = HoursForm.Day(request.Line("siste-dag"));
        var isOnline = request.Has("nett");
        var movesOnline = isOnline && (Saved is null || Facts.Place.Town is not null);
        var town = isOnline ? null : typed.Place.Town ?? (Saved is null ? Facts.Place.Town : null);
        if (texts.IsEmpty)
        {
            return (null, words.RefusalOf("offering.no_text"));
        }

        if (hasError && !isOnRequest)
        {
            return (null, words.NoDayOrTime);
        }

        if (times.IsEmpty && !isOnRequest && !isDraft)
        {
            return (null, words.NoDayYet);
        }

        if (
            (first is null && request.Line("forste-dag").Length > 0)
            || (last is null && request.Line("siste-dag").Length > 0)
        )
        {
            return (null, words.NoSuchDay);
        }

        if (town is null && !isOnline)
        {
            return (null, words.NoTownYet);
        }

        return (
            typed with
            {
                Kind = request.Choices<OfferingKind>("slag", names.Of) is [var kind, ..]
                    ? kind
                    : KindOf(texts[0].Title),
                Texts = texts,
                Times = isOnRequest
                    ? Facts.Times with
                    {
                        Times = [],
                        From = first,
                        Until = last,
                    }
                    : Facts.Times with
                    {
                        Times = times,
                        From = first ?? FirstOfTwoWeeks(times, today),
                        Until = last,
                        OnHolidays = request.Has("helligdag"),
                    },
                Place = typed.Place with
                {
                    Town = town,
                    Address = movesOnline || request.Has("skjult") ? null : typed.Place.Address,
                },

                // The page asked whether everything is right, and this is the answer.
                Checked = NeedsCheck(today) ? today : null,
            },
            null
        );
    }

    /// <summary>Languages that are spoken at centres, and those that are stored.</summary>
    internal IEnumerable<string> SpokenLanguages => usualLanguages.Union(Facts.Languages);

    /// <summary>The name of a language in itself, for those who look for it.</summary>
    internal static string SpokenName(string language, DeskWords words) =>
        language switch
        {
            "nsl" => words["tegnspråk", "teiknspråk", "Norwegian Sign Language"],
            "uk" => "українська",
            "ar" => "العربية",
            "pl" => "polski",
            "so" => "soomaali",
            _ => words.NameOfLanguage(language),
        };

    internal static string ValueOf(DayOfWeek day) => SiteWords.Bokmal.Of(day);

    /// <summary>How often a time returns.</summary>
    internal static string ValueOf(WeeklyTime? time) => names.HowOftenOf(time);

    /// <summary>The day of a date in Norway.</summary>
    internal static DateOnly DayOf(Occurrence occurrence) =>
        DateOnly.FromDateTime(NorwegianDates.Local(occurrence.Starts));

    /// <summary>The field for the number of people on a day.</summary>
    internal static string FieldOf(DateOnly day) => $"antall-{Machine(day)}";

    /// <summary>The dates of an offering by day, because a day is cancelled as a whole.</summary>
    internal static IEnumerable<ImmutableArray<Occurrence>> ByDay(IEnumerable<Occurrence> dates) =>
        dates.GroupBy(DayOf).Select(it => it.ToImmutableArray());

    /// <summary>The ways in which a time can return, each with an example.</summary>
    internal static ImmutableArray<WeeklyTime> Rhythms { get; } =
    [
        new([], default, default),
        new([], default, default, 2),
        .. Enum.GetValues<WeekOfMonth>().Select(it => new WeeklyTime([], default, default, 1, it)),
    ];

    /// <summary>A day as <c>date</c> fields have it.</summary>
    internal static string? Machine(DateOnly? day) => day?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    /// <summary>A chosen house brings its town and address. Elsewhere, the centre's own address is no longer right.</summary>
    private static OfferingFacts WithLocation(OfferingFacts facts, DeskRequest request)
    {
        var location = LocationField.In(request);
        var centre = location?.Centre ?? facts.Place.Location?.Centre ?? request.Organisation;
        var house = New(request.At, request.At.Site.Centres.FirstOrDefault(it => it.Id == centre)?.Profile).Facts.Place;
        var place = location switch
        {
            { Kind: LocationKind.House } => facts.Place with
            {
                Town = house.Town ?? facts.Place.Town,
                Address = house.Address,
            },
            not null when facts.Place.Address == house.Address => facts.Place with { Address = null },
            _ => facts.Place,
        };
        return facts with { Place = place with { Location = location } };
    }

    /// <summary>The stored times are seen at first, apart from how often they are. One empty time is folded away.</summary>
    private Field TimeField(int index, DeskContext at)
    {
        var words = at.Words;
        var time = Facts.Times.Times.ElementAtOrDefault(index);
        var shown = Math.Max(1, Facts.Times.Times.Length);
        var days = HoursForm.Days.Select(it => (ValueOf(it), NorwegianDates.Capital(at.Site.Words.Of(it))));
        var often = Field.Radios(
            time is null || shown == 1 ? words.HowOften : words.Said(time, at.Site.Words),
            $"ofte-{index}",
            Rhythms.Select(it => (ValueOf(it), words.HowOftenOf(it))),
            ValueOf(time)
        );
        var group = Field.Group(
            words.WhenIsIt,
            Field.Checkboxes("", $"dag-{index}", days, time?.Days.Select(ValueOf) ?? []),
            Field.Time(words.From, $"kl-fra-{index}", time?.Starts),
            Field.Time(words.To, $"kl-til-{index}", time?.Ends),
            often with
            {
                Fold = index < shown ? words.HowOften : null,
            }
        );
        return index < shown ? group : group with { Fold = index == shown ? words.AnotherTime : Forms.Form.Unplaced };
    }

    internal ImmutableArray<UpdateText> TextsIn(DeskRequest request)
    {
        var typed = Languages
            .Select(language => new UpdateText(
                language,
                request.Line($"tittel-{language}"),
                request.Text($"om-{language}").Trim()
            ))
            .ToArray();
        var written = typed.Where(text => text.Title.Length + text.Body.Length > 0);
        return typed[0].Title.Length == 0
            ? []
            : [.. written.Select(text => text.Title.Length > 0 ? text : text with { Title = typed[0].Title })];
    }

    /// <summary>The times in the form. A row without a day and without times is none.</summary>
    private (ImmutableArray<WeeklyTime> Times, bool HasError) TimesIn(DeskRequest request)
    {
        List<WeeklyTime> times = [];
        for (var index = 0; request.Has($"kl-fra-{index}"); index++)
        {
            var days = HoursForm
                .Days.Where(day => request.Form[$"dag-{index}"].Contains(ValueOf(day)))
                .ToImmutableArray();
            var starts = $"kl-fra-{index}";
            var ends = $"kl-til-{index}";
            if (days.IsEmpty && request.Line(starts).Length + request.Line(ends).Length == 0)
            {
                continue;
            }

            if (days.IsEmpty || HoursForm.TimesIn(request, starts, ends, Facts.Times) is not { } time)
            {
                return ([], true);
            }

            var rhythm = Rhythms.FirstOrDefault(one => request.Form[$"ofte-{index}"].Contains(ValueOf(one)))
                ?? Rhythms[0];
            times.Add(rhythm with { Days = days, Starts = time.Starts, Ends = time.Ends, Overnight = time.Overnight });
        }

        return ([.. times.Distinct()], false);
    }

    /// <summary>Every second week counts from a first day: without one, the next of its weekdays.</summary>
    private static DateOnly? FirstOfTwoWeeks(ImmutableArray<WeeklyTime> times, DateOnly today) =>
        times.FirstOrDefault(it => it.Every == 2) is { } time
            ? Enumerable.Range(0, 7).Select(today.AddDays).First(day => time.Days.Contains(day.DayOfWeek))
            : null;

    /// <summary>What a title says about the kind of offering.</summary>
    private static OfferingKind KindOf(string title)
    {
        bool Mentions(params string[] words) => words.Any(it => title.Contains(it, StringComparison.OrdinalIgnoreCase));

        if (Mentions("selvhjelp", "sjølvhjelp", "self-help", "self help"))
        {
            return OfferingKind.SelfHelpGroup;
        }

        if (Mentions("kurs", "course"))
        {
            return OfferingKind.Course;
        }

        if (Mentions("likeperson", "likemann", "peer support"))
        {
            return OfferingKind.PeerSupport;
        }

        if (Mentions("følge", "recoverykontakt"))
        {
            return OfferingKind.RecoveryContact;
        }

        return Mentions("gruppe", "group") ? OfferingKind.OpenGroup : OfferingKind.DropIn;
    }
}
