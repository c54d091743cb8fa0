using NetworkBackend.Centres;
using NetworkBackend.CrisisHelp;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Keys;
using NetworkBackend.Notifications;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Pages;
using NetworkBackend.Persons;
using NetworkBackend.Tests.Silo;
using NetworkBackend.UnsavedTexts;
using NetworkBackend.Updates;
using NetworkBackend.Weekly;
using static NetworkBackend.Tests.Activities.Example;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.DeclaredTexts;

/// <summary>
/// Writes markers into everything. Each chapter returns what erases them, as the manual describes it.
/// </summary>
internal sealed partial class MarkedStory(Markers markers, SetClock clock)
{
    private const string Why = "Et navn";

    private static readonly PersonId colleague = new("per-mmmmmmmmmmmm"),
        typist = new("per-tttttttttttt");
    private static readonly OfferingId group = new("off-mmmmmmmmmmmm");
    private static readonly PageId page = new("merket");
    private static readonly UpdateText clean = new("nb", "Rettet", "Uten navn.");
    private static readonly Caller leader = TestCaller.Leader(Sagatun, typist);

    private readonly List<Func<Task>> _erasures = [],
        _openPages = [];
    private SiloHost _silo = null!;

    private IGrainFactory Grains => _silo.Grains;

    private DateOnly NextMonth => DateOnly.FromDateTime(clock.Now.UtcDateTime).AddDays(30);

    public async Task Write(SiloHost silo)
    {
        _silo = silo;
        await AssertSucceeded(
            Grains
                .Person(typist)
                .RegisterWithRole(By(Caller.System), new("Eva Prøve", null), new(Sagatun, Role.Leader), default)
        );
        foreach (
            var chapter in new[]
            {
                WriteCentre,
                WriteNetwork,
                WriteOfferings,
                WriteSite,
                WriteColleague,
                WriteReport,
                WriteDrafts,
                WriteResponse,
                WriteCourse,
                WriteEvening,
            }
        )
        {
            _erasures.Add(await chapter());
        }
    }

    public async Task Erase(SiloHost silo)
    {
        _silo = silo;
        foreach (var erase in _erasures)
        {
            await erase();
        }

        foreach (var typeAgain in _openPages)
        {
            await typeAgain();
        }

        var unsaved = await Grains.UnsavedTexts.GetText(
            leader,
            Sagatun,
            new($"/desk/sagatun/tilbud/{group}", "1"),
            default
        );
        Assert.Equal("[…] og mitt eget tillegg", unsaved!.Fields[0].Values[0]);
    }

    /// <summary>What lost its only title in the restore has another one.</summary>
    public static async Task AssertPlaceholders(SiloHost silo)
    {
        // What the clock had erased is erased by the clock again.
        var now = silo.Get<TimeProvider>().GetUtcNow();
        await Waiting.Until(async () =>
            (
                await silo.Get<IReadModel>()
                    .Query($"SELECT stream FROM due WHERE at <= {now}", row => row.Text("stream"), default)
            ).IsEmpty
        );
        Assert.Equal(
            "Uten tittel",
            (await AssertSucceeded(silo.Grains.Offering(group).Get(Caller.Public, default))).Facts.Texts.Single().Title
        );
        Assert.Equal("Uten tittel", (await AssertSucceeded(silo.Grains.Page(page).Get(default))).Texts.Single().Title);
        Assert.Contains(
            await AssertSucceeded(silo.Grains.StaffTaskQueries.List(leader, Sagatun, after: null, 100, default)),
            it => it.Type == "restore.texts"
        );
        Assert.Contains(await silo.Grains.HelpWordQueries.ListMatches("krise", "nb", default), it =>
            it.Target == "116 123"
        );
        Assert.NotEmpty(await silo.Grains.HelpWordQueries.ListMatches("rus", "nb", default));
    }

    private async Task<Func<Task>> WriteCentre()
    {
        // Not one that takes part in the rest: a submitted response keeps the names of its signatories.
        OrganisationId id = new("merket");
        CentreProfile profile = new(
            CentreKind.Local,
            "Huset",
            Summary: null,
            Place: null,
            Region: null,
            Site: null,
            [],
            [],
            Board: null
        );
        var marked = markers.Fill(CentreProfileFields.All, profile) with
        {
            Board = markers.Fill(BoardFields.All, new Board(null, 5, null)),
            Contact = markers.Fill(CentreContactFields.All, CentreContact.None),
        };
        CentreHours hours = new(WeeklyTimes.None, Visits.WalkIn);
        var markedHours = markers.Fill(CentreHoursFields.All, hours) with { Week = Week() };
        await AssertSucceeded(Grains.Centre(id).SaveProfile(By(Caller.System), marked, default));
        await AssertSucceeded(Grains.Hours(id).SaveHours(By(Editor(id)), markedHours, default));
        await Type($"/desk/{id}/senteret", marked.Summary);
        await Type($"/desk/{id}/apningstider#uke", markedHours.FirstVisit);
        return async () =>
        {
            await AssertSucceeded(
                Grains
                    .Centre(id)
                    .EditProfileAndContact(
                        By(Editor(id)),
                        Cleared(CentreProfileFields.All, marked) with
                        {
                            Name = "Huset",
                        },
                        pictureAlt: null,
                        erasesEarlier: true,
                        default
                    )
            );
            await AssertSucceeded(
                Grains.Hours(id).SaveHours(By(Editor(id)), Cleared(CentreHoursFields.All, markedHours), default)
            );
        };
    }

    private async Task<Func<Task>> WriteOfferings()
    {
        OfferingId ended = new("off-eeeeeeeeeeee"),
            corrected = new("off-cccccccccccc");
        OfferingFacts Marked() =>
            markers.Fill(
                OfferingFactsFields.All,
                new OfferingFacts(
                    OfferingKind.DropIn,
                    [Text()],
                    [],
                    [],
                    [],
                    Price: null,
                    Week(),
                    OfferingAccess.WalkIn,
                    markers.Fill(OfferingPlaceFields.All, new OfferingPlace("Hamar", null, null, [])),
                    FirstTime: null
                )
                {
                    Notes = [markers.Fill(DateNoteFields.All, new DateNote(NextMonth, null))],
                }
            );
        var facts = Marked();
        await AssertSucceeded(Grains.Offering(group).Create(By(), Sagatun, facts, publish: true, default));
        await AssertSucceeded(Grains.Offering(ended).Create(By(), Sagatun, Marked(), publish: true, default));
        await AssertSucceeded(Grains.Offering(ended).SetState(By(), OfferingState.Ended, default));
        await AssertSucceeded(Grains.Offering(corrected).Create(By(), Sagatun, Marked(), publish: true, default));
        await AssertSucceeded(Grains.Offering(corrected).SetState(By(), OfferingState.Ended, default));
        await Type($"/desk/sagatun/tilbud/{group}", facts.FirstTime);
        return async () =>
        {
            await AssertSucceeded(
                Grains
                    .Offering(group)
                    .Edit(
                        By(),
                        Cleared(OfferingFactsFields.All, facts) with
                        {
                            Texts = [clean],
                        },
                        OfferingEditOptions.None,
                        default
                    )
            );
            await AssertSucceeded(
                Grains
                    .Offering(corrected)
                    .Edit(
                        By(),
                        Cleared(OfferingFactsFields.All, facts) with
                        {
                            Texts = [clean],
                        },
                        OfferingEditOptions.CorrectsTextsAfterEnd,
                        default
                    )
            );
            await AssertSucceeded(Grains.Offering(ended).Redact(By(), Why, default));
        };
    }

    private async Task<Func<Task>> WriteSite()
    {
        var (text, words) = (Text(), await AssertSucceeded(Grains.HelpWords.Get(default)));
        var target = markers.Fill(HelpTargetFields.All, new HelpTarget(HelpKind.Page, "", ""));
        var entry = markers.Fill(
            HelpEntryFields.All,
            new HelpEntry([], [target with { Target = $"/{target.Target}" }])
        );
        await AssertSucceeded(Grains.Page(page).Revise(By(Caller.System), new([Text()]), default));
        await AssertSucceeded(Grains.Page(page).Revise(By(Caller.System), new([text]), default));
        await AssertSucceeded(Grains.HelpWords.ReplaceEntries(By(), [entry], default));
        await Type($"/desk/sagatun/sider/{page}", text.Body);
        await Type("/desk/sagatun/hjelpeord", target.Title);
        return async () =>
        {
            await AssertSucceeded(
                Grains.Page(page).Revise(By(Caller.System), new([clean], ErasesEarlier: true), default)
            );
            await AssertSucceeded(Grains.HelpWords.ReplaceEntries(By(), words.Entries, default));
        };
    }

    private async Task<Func<Task>> WriteColleague()
    {
        var details = markers.Fill(PersonDetailsFields.All, new PersonDetails("", null));
        await AssertSucceeded(
            Grains.Colleagues.AddColleague(
                By(Caller.System),
                new(
                    colleague,
                    details,
                    new(Sagatun, Role.Editor),
                    new("key-mmmmmmmmmmmm"),
                    markers.For(KeyRequestFields.Label)
                ),
                default
            )
        );
        var self = Editor(Sagatun) with { Person = colleague };
        await AssertSucceeded(
            Grains.NotificationSettings.SetMailPreferences(
                self,
                Sagatun,
                new(MailPace.Daily, $"{markers.For("address for tasks")}@example.org", "nb"),
                default
            )
        );
        await Type("/desk/sagatun/saker/ny", markers.For("unsaved text"), self);
        return () => AssertSucceeded(Grains.Person(colleague).Erase(By(Caller.System), default));
    }

    /// <summary>
    /// Somebody has a form with a copy of a text, and words of their own. If it stays open, they type on after the
    /// erasure.
    /// </summary>
    private async Task Type(string form, string? copied, Caller? by = null, bool staysOpen = true)
    {
        UnsavedText text = new(
            new(form, "1"),
            form,
            copied!,
            1,
            default,
            [new("tekst", [$"{copied} og mitt eget tillegg"], null)]
        )
        {
            Bases = [TypedField.DigestOf([copied])],
        };
        await Keep(text);
        _openPages.AddRange(staysOpen ? [() => Keep(text with { Version = 2 })] : []);

        async Task Keep(UnsavedText typed) =>
            Assert.True(await Grains.UnsavedTexts.StoreText(by ?? leader, Sagatun, typed, null, default));
    }

    private UpdateText Text() => markers.Fill(UpdateTextFields.All, clean);

    private WeeklyTimes Week() =>
        WeeklyTimes.None with
        {
            Exceptions =
            [
                markers.Fill(
                    WeeklyExceptionFields.All,
                    new WeeklyException(NextMonth, null, []) { ReasonIsPublic = true }
                ),
            ],
        };

    /// <summary>The record as a form with emptied inputs sends it.</summary>
    private static T Cleared<T>(ImmutableArray<TextField<T>> fields, T record)
        where T : class => fields.Erasable().Aggregate(record, (cleared, field) => field.With(cleared, null));

    private static Command By(Caller? by = null) => new(by ?? leader, Guid.NewGuid().ToString(), "");

    public static async Task<T> AssertSucceeded<T>(Task<Outcome<T>> command)
    {
        var outcome = await command;
        return outcome.Succeeded
            ? outcome.Value
            : throw new InvalidOperationException($"{outcome.Refusal.Code}: {outcome.Refusal.Detail}");
    }
}
