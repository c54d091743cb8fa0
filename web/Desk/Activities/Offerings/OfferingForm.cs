using System.Globalization;
using NetworkBackend.Agendas;
using NetworkBackend.Centres;
using NetworkBackend.Offerings;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Activities.Locations;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Networks;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.Updates;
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
/// <param name="StoredOffering">The stored offering; null for a new one.</param>
public sealed record OfferingForm(OfferingFacts Facts, OfferingView? StoredOffering) : IFormModel<OfferingFacts>
{
    /// <summary>
    /// The forms of all times are compared with what is stored, also those that the page does not show.
    /// </summary>
    private const int MinTimes = 6;

    /// <summary>The values of boxes are their labels in Bokmål, in all languages of the interface.</summary>
    private static readonly DeskWords names = DeskWords.ForLanguage("nb");

    private static readonly string[] usualLanguages = ["se", "en", "nsl", "uk", "ar", "pl", "so"];

    internal const int MaxPeople = 100_000;

    /// <summary>Its fields; see <see cref="WithFormFields"/>.</summary>
    public Form<OfferingFacts> Form { get; private init; } = new(Facts);

    /// <summary>The networks that it can name.</summary>
    public NetworkChoice NetworkOptions { get; private init; } = NetworkChoice.None;

    public ImmutableArray<Occurrence> NextDates { get; init; } = [];

    /// <summary>The days of the last weeks on which it took place, or that have a count.</summary>
    public ImmutableArray<DateOnly> RecentDays { get; init; } = [];

    /// <summary>Those days, latest first.</summary>
    internal IEnumerable<DateOnly> RecentDaysForAttendance => RecentDays.OrderDescending();

    /// <summary>The day whose count the link to the page is about.</summary>
    public DateOnly? ChosenDay { get; init; }

    /// <summary>The language that the centre writes in.</summary>
    public required string CentreLanguage { get; init; }

    /// <summary>What a centre's new offering begins with.</summary>
    internal static OfferingForm New(DeskContext at, CentreProfile? centre)
    {
        var address = centre?.Contact?.Address;
        var town = centre?.Place ?? address?[(address.LastIndexOf(',') + 1)..].Trim();
        return new(
            new OfferingFacts(
                OfferingKind.DropIn,
                Texts: [],
                Topics: [],
                ForWhom: [],
                Languages: [],
                Price: null,
                WeeklyTimes.None,
                OfferingAccess.WalkIn,
                new OfferingPlace(town, Venue: null, address, Facilities: []),
                FirstTime: null
            ),
            null
        )
        {
            CentreLanguage = at.LanguageOfNewText,
        };
    }

    /// <summary>The languages of its texts, the main one first.</summary>
    internal IEnumerable<string> TextLanguages =>
        Facts.Texts.Select(it => it.Language).DefaultIfEmpty(CentreLanguage).Concat(UpdateForm.AllLanguages).Distinct();

    internal UpdateText? TextInLanguage(string language) => Facts.Texts.FirstOrDefault(it => it.Language == language);

    /// <summary>True if the desk asks whether everything is still right.</summary>
    internal bool NeedsConfirmation(DateOnly today) =>
        StoredOffering is { } savedOffering && NeedsConfirmation(savedOffering, today);

    internal static bool NeedsConfirmation(OfferingView offering, DateOnly today) =>
        offering.State is OfferingState.Published or OfferingState.Paused
        && offering.IsUncheckedFor(OfferingView.DaysUntilCheck, today);

    /// <summary>True if people agree on a time.</summary>
    internal bool IsByAppointment => StoredOffering is { State: not OfferingState.Draft } && Facts.Times.Times.IsEmpty;

    internal OfferingForm WithFormFields(DeskRequest request, NetworkChoice networks)
    {
        var words = request.Context.Words;
        var main = TextLanguages.First();
        var isPublic = StoredOffering?.State is OfferingState.Published or OfferingState.Paused;
        Form<OfferingFacts> form = new(Facts)
        {
            StoredVersion = StoredOffering?.Version ?? 0,
            EventStreamKey = ("offering", $"{StoredOffering?.Id}"),
            IsPublic = isPublic,
            IsPublishRequest = it => it.PressedButton == OfferingButtons.Publish,
            IsPublicAfterRequest = it => isPublic || it.PressedButton == OfferingButtons.Publish,
        };

        // Written translations stand beside the original, so that nobody changes only one by mistake.
        var translations = TextLanguages.Skip(1).ToLookup(it => TextInLanguage(it) is not null);
        form.Add(Title(main) with { Placeholder = words.TitleExample })
            .AddFields(StoredOffering is null ? [] : [Body(main)])
            .AddFields(translations[true].SelectMany(Translation))
            .AddFields(
                Enumerable
                    .Range(0, Math.Max(MinTimes, Facts.Times.Times.Length + 1))
                    .Select(it => WeeklyTimeField(it, request.Context))
            )
            .BeginFold(words.MoreChoices)
            .AddFields(StoredOffering is null ? [Body(main)] : [])
            .BeginFold(words.HowOften)
            .Add(Field.Date(words.FirstTimeOn, "forste-dag", Facts.Times.From))
            .Add(Field.Date(words.LastTimeOn, "siste-dag", Facts.Times.Until))
            .Add(Field.Checkbox(words.AlsoOnHolidays, "helligdag", Facts.Times.OnHolidays))
            .Add(Field.Checkbox(words.NoFixedTimes, "uten-tider", IsByAppointment))
            .BeginFold(words.WhereIsIt)
            .Add(LocationField.ToField(request.Context, Facts.Place.Location), WithLocationFromForm)
            .Add(
                Field.Checkbox(
                    words.OnlineOrByTelephone,
                    "nett",
                    StoredOffering is not null && Facts.Place.Town is null
                )
            )
            .AddText(OfferingFactsFields.PlaceTown, words.TownOf, "sted")
            .AddText(OfferingFactsFields.PlaceVenue, words.HouseOrRoom, "hus")
            .AddText(OfferingFactsFields.PlaceAddress, words.StreetAddress, "adresse")
            .Add(
                Field.Checkbox(words.AddressOnContact, "skjult", HidesAddress) with
                {
                    OptionHints = ImmutableDictionary<string, string>.Empty.Add("on", words.AddressOnContactMeans),
                }
            )
            .Add(
                Field.Checkboxes(
                    words.EasyToUse,
                    "tilgang",
                    Field.EnumOptions<Facility>(words.LabelOf, names.LabelOf),
                    Facts.Place.Facilities.Select(names.LabelOf)
                ),
                (facts, submittedRequest) =>
                    facts with
                    {
                        Place = facts.Place with
                        {
                            Facilities = submittedRequest.ReadChoices<Facility>("tilgang", names.LabelOf),
                        },
                    }
            )
            .BeginFold(words.WhoAndHow)
            .Add(
                Field.Radios(
                    words.HowToCome,
                    "adgang",
                    Field.EnumOptions<OfferingAccess>(words.LabelOf, names.LabelOf),
                    names.LabelOf(Facts.Access)
                ),
                (facts, submittedRequest) =>
                    facts with
                    {
                        Access = submittedRequest
                            .ReadChoices<OfferingAccess>("adgang", names.LabelOf)
                            .FirstOrDefault(facts.Access),
                    }
            )
            .Add(
                Field.Checkboxes(
                    $"{words.ForWhomIsIt} {words.ForEverybody}",
                    "for",
                    Field.EnumOptions<ForWhom>(words.LabelOf, names.LabelOf),
                    Facts.ForWhom.Select(names.LabelOf)
                ),
                (it, submittedRequest) =>
                    it with
                    {
                        ForWhom = submittedRequest.ReadChoices<ForWhom>("for", names.LabelOf),
                    }
            )
            .AddText(OfferingFactsFields.Price, words.WhatItCosts, "pris")
            .AddText(OfferingFactsFields.FirstTime, words.TheFirstTime, "forste-gang", field =>
                field with
                {
                    Placeholder = words.TheFirstTimeExample,
                }
            )
            .Add(
                Field.Checkboxes(
                    words.SpokenThere,
                    "snakker",
                    SpokenLanguageOptions.Select(it => (it, NativeLanguageName(it, words))),
                    Facts.Languages
                ),
                (it, submittedRequest) =>
                    it with
                    {
                        Languages =
                        [
                            .. SpokenLanguageOptions.Where(submittedRequest.SubmittedFields["snakker"].Contains),
                        ],
                    }
            )
            .BeginFold(words.WhatKind)
            .Add(
                Field.Radios(
                    StoredOffering is null ? words.KindFromTitle : words.WhatKind,
                    "slag",
                    Field.EnumOptions<OfferingKind>(words.LabelOf, names.LabelOf),
                    StoredOffering is null ? null : names.LabelOf(Facts.Kind)
                )
            )
            .BeginFold(words.Tags)
            .AddTags(OfferingFactsFields.Tags, words)
            .AddTopics(request.Context, Facts.Topics, (it, topics) => it with { Topics = topics })
            .BeginFold(Forms.Form.Unplaced)
            .Add(
                Field.Checkboxes(
                    words.WhichNetwork,
                    NetworkChoice.Name,
                    networks.Options,
                    (Facts.ShownIn ?? []).Select(it => it.Value)
                ),
                (it, submittedRequest) => it with { ShownIn = networks.ReadTicked(submittedRequest) }
            )
            .BeginFold(words.InAnotherLanguage)
            .AddFields(translations[false].SelectMany(Translation));

        return this with
        {
            NetworkOptions = networks,
            Form =
                StoredOffering?.State == OfferingState.Ended
                    ? EndedOfferingForm.ReduceToTexts(form, Facts, request.Context)
                    : form,
        };

        Field[] Translation(string language) => [Title(language) with { IsRequired = false }, Body(language)];

        Field Title(string language) =>
            Field.ForDeclaredText(
                UpdateTextFields.Title,
                $"{words.WhatIsItCalled} ({words.NameOfLanguage(language)})",
                $"tittel-{language}",
                TextInLanguage(language)?.Title
            ) with
            {
                TextLanguage = language,
            };

        Field Body(string language) =>
            Field.ForDeclaredText(
                UpdateTextFields.Body,
                $"{words.WhatHappens} ({words.NameOfLanguage(language)})",
                $"om-{language}",
                TextInLanguage(language)?.Body
            ) with
            {
                TextLanguage = language,
            };
    }

    /// <summary>True if people get the address when they make contact.</summary>
    internal bool HidesAddress => Facts.Place is { Town: not null, Address: null } && StoredOffering is not null;

    /// <summary>What the form says. Dates that differ stay as they are.</summary>
    /// <param name="request">The form, merged with what others have saved.</param>
    /// <param name="isDraft">True if the times may still be missing.</param>
    internal (OfferingFacts? Facts, string? Error) ReadSubmittedFacts(DeskRequest request, bool isDraft, DateOnly today)
    {
        var typedFacts = Form.ApplySubmittedChanges(request);
        var texts = ReadTexts(request);
        var words = request.Context.Words;
        var (times, hasError) = ReadTimes(request);
        var isOnRequest = request.HasField("uten-tider") && (times.IsEmpty || !IsByAppointment);
        var first = HoursForm.ParseDate(request.ReadLine("forste-dag"));
        var last = HoursForm.ParseDate(request.ReadLine("siste-dag"));
        var isOnline = request.HasField("nett");
        var movesOnline = isOnline && (StoredOffering is null || Facts.Place.Town is not null);
        var town = isOnline ? null : typedFacts.Place.Town ?? (StoredOffering is null ? Facts.Place.Town : null);
        if (texts.IsEmpty)
        {
            return (null, words.RefusalMessageFor("offering.no_text"));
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
            (first is null && request.ReadLine("forste-dag").Length > 0)
            || (last is null && request.ReadLine("siste-dag").Length > 0)
        )
        {
            return (null, words.NoSuchDay);
        }

        if (town is null && !isOnline)
        {
            return (null, words.NoTownYet);
        }

        return (
            typedFacts with
            {
                Kind = request.ReadChoices<OfferingKind>("slag", names.LabelOf) is [var kind, ..]
                    ? kind
                    : GuessKindFromTitle(texts[0].Title),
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
                        Times = [.. Facts.Times.Times.Except(Facts.Times.NotEndedOn(today)).Union(times)],
                        From = first ?? FortnightlyStartDate(times, today),
                        Until = last,
                        OnHolidays = request.HasField("helligdag"),
                    },
                Place = typedFacts.Place with
                {
                    Town = town,
                    Address = movesOnline || request.HasField("skjult") ? null : typedFacts.Place.Address,
                },

                // The page asked whether everything is right, and this is the answer.
                Checked = NeedsConfirmation(today) ? today : null,
            },
            null
        );
    }

    /// <summary>Languages that are spoken at centres, and those that are stored.</summary>
    internal IEnumerable<string> SpokenLanguageOptions => usualLanguages.Union(Facts.Languages);

    /// <summary>The name of a language in itself, for those who look for it.</summary>
    internal static string NativeLanguageName(string language, DeskWords words) =>
        language switch
        {
            "nsl" => words["tegnspråk", "teiknspråk", "Norwegian Sign Language"],
            "uk" => "українська",
            "ar" => "العربية",
            "pl" => "polski",
            "so" => "soomaali",
            _ => words.NameOfLanguage(language),
        };

    internal static string FormValueOf(DayOfWeek day) => SiteWords.Bokmal.NameOfWeekday(day);

    /// <summary>How often a time returns.</summary>
    internal static string FormValueOf(WeeklyTime? time) => names.RecurrenceLabelOf(time);

    /// <summary>The day of a date in Norway.</summary>
    internal static DateOnly DayOf(Occurrence occurrence) =>
        DateOnly.FromDateTime(NorwegianDates.ToLocal(occurrence.Starts));

    /// <summary>The field for the number of people on a day.</summary>
    internal static string AttendanceFieldName(DateOnly day) => $"antall-{FormatDateInput(day)}";

    /// <summary>The field with the count that the page showed for a day.</summary>
    internal static string ShownAttendanceFieldName(DateOnly day) => $"vist-{AttendanceFieldName(day)}";

    /// <summary>The dates of an offering by day, because a day is cancelled as a whole.</summary>
    internal static IEnumerable<ImmutableArray<Occurrence>> GroupByDay(IEnumerable<Occurrence> occurrences) =>
        occurrences.GroupBy(DayOf).Select(it => it.ToImmutableArray());

    /// <summary>The ways in which a time can return, each with an example.</summary>
    internal static ImmutableArray<WeeklyTime> RecurrenceOptions { get; } =
    [
        new([], default, default),
        new([], default, default, 2),
        .. Enum.GetValues<WeekOfMonth>().Select(it => new WeeklyTime([], default, default, 1, it)),
    ];

    /// <summary>A day as <c>date</c> fields have it.</summary>
    internal static string? FormatDateInput(DateOnly? day) => day?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    /// <summary>
    /// Applies the submitted location. A chosen centre brings its town and address. Elsewhere, the centre's own address
    /// is no longer right.
    /// </summary>
    private static OfferingFacts WithLocationFromForm(OfferingFacts facts, DeskRequest request)
    {
        var location = LocationField.Read(request);
        var centre = location?.Centre ?? facts.Place.Location?.Centre ?? request.Organisation;
        var house = New(
            request.Context,
            request.Context.Site.Centres.FirstOrDefault(it => it.Id == centre)?.Profile
        ).Facts.Place;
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

    /// <summary>
    /// The stored times are seen at first, apart from how often they are. One empty time is folded away.
    /// </summary>
    private Field WeeklyTimeField(int index, DeskContext at)
    {
        var words = at.Words;
        var current = Facts.Times.NotEndedOn(at.Site.Today);
        var time = current.ElementAtOrDefault(index);
        var shown = Math.Max(1, current.Length);
        var days = HoursForm.DaysOfWeek.Select(it =>
            (FormValueOf(it), NorwegianDates.Capitalise(at.Site.Words.NameOfWeekday(it)))
        );
        var often = Field.Radios(
            time is null || shown == 1 ? words.HowOften : words.DescribeTimes(time, at.Site.Words),
            $"ofte-{index}",
            RecurrenceOptions.Select(it => (FormValueOf(it), words.RecurrenceLabelOf(it))),
            FormValueOf(time)
        );
        var group = Field.Group(
            words.WhenIsIt,
            Field.Checkboxes("", $"dag-{index}", days, time?.Days.Select(FormValueOf) ?? []),
            Field.Time(words.From, $"kl-fra-{index}", time?.Starts),
            Field.Time(words.To, $"kl-til-{index}", time?.Ends),
            often with
            {
                FoldTitle = index < shown ? words.HowOften : null,
            }
        );
        if (time is { From: not null } or { Until: not null })
        {
            var first = Field.Date(words.AppliesFrom, $"gjelder-fra-{index}", time.From);
            var last = Field.Date(words.AppliesUntil, $"gjelder-til-{index}", time.Until);
            group = group with { GroupInputs = [.. group.GroupInputs, first, last] };
        }

        return index < shown
            ? group
            : group with
            {
                FoldTitle = index == shown ? words.AnotherTime : Forms.Form.Unplaced,
            };
    }

    internal ImmutableArray<UpdateText> ReadTexts(DeskRequest request)
    {
        var typedTexts = TextLanguages
            .Select(language => new UpdateText(
                language,
                request.ReadLine($"tittel-{language}"),
                request.ReadText($"om-{language}").Trim()
            ))
            .ToArray();
        var writtenTexts = typedTexts.Where(text => text.Title.Length + text.Body.Length > 0);
        return typedTexts[0].Title.Length == 0
            ? []
            :
            [
                .. writtenTexts.Select(text =>
                    text.Title.Length > 0 ? text : text with { Title = typedTexts[0].Title }
                ),
            ];
    }

    /// <summary>The times in the form. A row without a day and without times is none.</summary>
    private (ImmutableArray<WeeklyTime> Times, bool HasError) ReadTimes(DeskRequest request)
    {
        List<WeeklyTime> times = [];
        for (var index = 0; request.HasField($"kl-fra-{index}"); index++)
        {
            var days = HoursForm
                .DaysOfWeek.Where(day => request.SubmittedFields[$"dag-{index}"].Contains(FormValueOf(day)))
                .ToImmutableArray();
            var starts = $"kl-fra-{index}";
            var ends = $"kl-til-{index}";
            if (days.IsEmpty && request.ReadLine(starts).Length + request.ReadLine(ends).Length == 0)
            {
                continue;
            }

            if (days.IsEmpty || HoursForm.ReadTimeRange(request, starts, ends, Facts.Times) is not { } time)
            {
                return ([], true);
            }

            var weeklyTime = RecurrenceOptions.FirstOrDefault(one =>
                request.SubmittedFields[$"ofte-{index}"].Contains(FormValueOf(one))
            ) ?? RecurrenceOptions[0];
            times.Add(
                weeklyTime with
                {
                    Days = days,
                    Starts = time.Starts,
                    Ends = time.Ends,
                    Overnight = time.Overnight,
                    From = HoursForm.ParseDate(request.ReadLine($"gjelder-fra-{index}")),
                    Until = HoursForm.ParseDate(request.ReadLine($"gjelder-til-{index}")),
                }
            );
        }

        return ([.. times.Distinct()], false);
    }

    /// <summary>Every second week counts from a first day: without one, the next of its weekdays.</summary>
    private static DateOnly? FortnightlyStartDate(ImmutableArray<WeeklyTime> times, DateOnly today) =>
        times.FirstOrDefault(it => it is { Every: 2, From: null }) is { } time
            ? Enumerable.Range(0, 7).Select(today.AddDays).First(day => time.Days.Contains(day.DayOfWeek))
            : null;

    /// <summary>What a title says about the kind of offering.</summary>
    private static OfferingKind GuessKindFromTitle(string title)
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
