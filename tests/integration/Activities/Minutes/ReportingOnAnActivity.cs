using System.Text;
using NetworkBackend.Activities;
using NetworkBackend.Evaluations;
using NetworkBackend.Formats.DocumentWriters;
using NetworkBackend.Minutes;
using NetworkBackend.Minutes.Reports;
using NetworkBackend.Persons;
using NetworkBackend.Tests.Silo;
using static NetworkBackend.Tests.Activities.Example;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Minutes;

/// <summary>
/// All that came of a conference that was planned for Gardermoen and held digitally, as one document.
/// </summary>
[Trait("Size", "rest")]
public class ReportingOnAnActivity
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly ActivityId id = new("act-rrrrrrrrrrrr");

    [Theory, OnDatabases]
    public async Task the_markdown_report_has_the_description_changes_attendance_minutes_and_evaluation(
        DatabaseKind kind
    )
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon.AddSeconds(30));
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        await Held(silo, clock);
        await silo.Grains.Activity(id).MarkAsReported(By(Sagatun, "report"), null, [], none).Succeeds();
        var proceedings = silo.Grains.Minutes(id);
        var read = await proceedings.GetMinutes(Caller.Public, none);
        await proceedings.ApproveMinutes(Of(1, "agree"), read.Value!.Minutes.Part.Hash, none).Succeeds();
        Assert.Equal(
            """
            # Ingenting om oss uten oss

            **Hva slags:** Konferanse

            **Når:** 15. september 2026 kl. 09.00 – 16.00

            **Hvor:** Digitalt

            **Arrangører:** Sagatun Recovery og KBT

            **Finansiering:** Søkt om

            ## Innhold

            - [Deltakelse](#deltakelse)
            - [Endringer underveis](#endringer-underveis)
            - [Gruppearbeid](#gruppearbeid)
              - [Hva er mulig hos oss?](#hva-er-mulig-hos-oss)
            - [Referat](#referat)
            - [Evaluering](#evaluering)

            ## Deltakelse

            | Hvordan | Plasser | Påmeldt | Møtte |
            | --- | --- | --- | --- |
            | Digitalt | så mange som kom | 3 | 2 |

            ## Endringer underveis

            - 1\. mars 2026: Gjort digitalt. Finansieringen kom ikke på plass

            ## Gruppearbeid

            ### Hva er mulig hos oss?

            Mye, **sammen**.

            #### Bord 3

            Husmøter der alle bestemmer.

            ## Referat

            Vi var enige.

            Én som deltok, slutter seg til referatet.

            ## Evaluering

            3 svarte.

            | Spørsmål | Svar | Snitt | Fordeling |
            | --- | --- | --- | --- |
            | Alt i alt, hvor fornøyd er du? | 3 | 4,0 | 1: 0, 2: 0, 3: 1, 4: 1, 5: 1 |
            | Hva var best? | Vises ikke: færre enn 3 svarte. |  |  |

            """.ReplaceLineEndings("\n"),
            await Text(silo, Editor(Sagatun), ActivityFileFormat.Markdown),
            ignoreLineEndingDifferences: true
        );
    }

    [Theory, OnDatabases]
    public async Task the_report_is_for_organisers_until_published_and_then_identical_for_all_readers(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon.AddSeconds(30));
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        await Held(silo, clock);
        var proceedings = silo.Grains.Minutes(id);
        foreach (var by in new[] { Caller.Public, Editor(Bikuben), Of(1, "").By })
        {
            Assert.Equal(
                "report.not_found",
                (await proceedings.GetReportFile(by, ActivityFileFormat.Html, none)).Refusal?.Code
            );
        }

        await silo.Grains.Activity(id).MarkAsReported(By(Sagatun, "report"), null, [], none).Succeeds();
        foreach (var format in Enum.GetValues<ActivityFileFormat>())
        {
            var file = (await proceedings.GetReportFile(Caller.Public, format, none)).Value!;
            Assert.Equal(
                file.Content.AsEnumerable(),
                (await proceedings.GetReportFile(Editor(Sagatun), format, none)).Value!.Content
            );
            Assert.DoesNotContain("Pausene", Encoding.UTF8.GetString(file.Content.AsSpan()), StringComparison.Ordinal);
        }

        Assert.StartsWith(
            "<!doctype html>",
            await Text(silo, Caller.Public, ActivityFileFormat.Html),
            StringComparison.Ordinal
        );
    }

    [
        Theory,
        InlineData("nb", "Deltakelse"),
        InlineData("nn", "Deltaking"),
        InlineData("en", "Attendance"),
        InlineData("se", "Deltakelse")
    ]
    public void the_report_is_written_in_the_language_of_the_activity(string language, string word)
    {
        var view = ActivityViews.Of(
            id,
            Held(
                Opened.RegisterEach(1) with
                {
                    Facts = Opened.Facts! with { Profile = Profile with { Language = language } },
                }
            ),
            null,
            Caller.Public
        );
        ActivityReport report = new(
            view,
            [],
            [],
            0,
            null,
            [Sagatun, Kbt],
            ImmutableDictionary<OrganisationId, string>.Empty.Add(Sagatun, "Sagatun").Add(Kbt, "KBT")
        );
        Assert.Contains(
            $"## {word}\n",
            Encoding.UTF8.GetString(ExportFile.Render(report.Document, ExportFormat.Markdown)),
            StringComparison.Ordinal
        );
    }

    /// <summary>Whatever people wrote, stays what they wrote, and in its place.</summary>
    [Fact]
    public void markup_in_titles_and_minutes_is_escaped_in_the_report()
    {
        const string Hostile = "# x\n\n<script>alert(1)</script>\n\n```\n| a | b |\n";
        var view = ActivityViews.Of(id, Held(Opened), null, Caller.Public) with
        {
            Profile = Profile with { Title = "<b>x</b> | y", Summary = Hostile },
        };
        var part = MinutesPart.NormaliseAndCreate(PartId.Minutes, new("<i>Referat</i>", Hostile), Noon).Part!;
        ActivityReport report = new(
            view,
            [new(ActivityShape.Digital, Noon, Hostile)],
            [new(part, Hostile)],
            2,
            null,
            [Sagatun],
            ImmutableDictionary<OrganisationId, string>.Empty.Add(Sagatun, "<img src=x>")
        );
        var html = Encoding.UTF8.GetString(ExportFile.Render(report.Document, ExportFormat.Html));
        Assert.DoesNotContain("<script", html, StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain("<img", html, StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain("<i>", html, StringComparison.OrdinalIgnoreCase);
        Assert.Contains("2 som deltok", html, StringComparison.Ordinal);
        Assert.NotEmpty(ExportFile.Render(report.Document, ExportFormat.Docx));
    }

    private static Activity Held(Activity activity) => activity.Held();

    private static Command By(OrganisationId organisation, string command) => new(Editor(organisation), command, "");

    private static Command Of(int person, string command) =>
        new(TestCaller.Reader(Bikuben, new PersonId($"per-{person:d12}")), command, "");

    private static async Task<string> Text(SiloHost silo, Caller by, ActivityFileFormat format) =>
        Encoding.UTF8.GetString(
            (await silo.Grains.Minutes(id).GetReportFile(by, format, none)).Value!.Content.AsSpan()
        );

    private static async Task Held(SiloHost silo, SetClock clock)
    {
        var (activity, written, asked) = (
            silo.Grains.Activity(id),
            silo.Grains.Minutes(id),
            silo.Grains.Evaluation(id)
        );
        await activity.Propose(By(Sagatun, "propose"), Conference with { Organisers = [Kbt] }, none).Succeeds();
        await activity.AnswerInvitation(By(Kbt, "accept"), Kbt, accepts: true, none).Succeeds();
        await activity
            .ConfirmAndPublish(By(Sagatun, "confirm"), new ActivityConfirmation(BasedOn: null), none)
            .Succeeds();
        await activity.OpenRegistration(By(Sagatun, "open"), null, none).Succeeds();
        for (var person = 1; person <= 3; person++)
        {
            await activity.RegisterParticipant(Of(person, $"come-{person}"), SeatRequest(), none).Succeeds();
        }

        await activity
            .ChangeFormatScheduleOrCancel(By(Sagatun, "digital"), null, To(ActivityShape.Digital), false, none)
            .Succeeds();
        EvaluationPlan plan = new(
            [new("overall", null, null, []), new("best", null, null, [])],
            new(Ends.AddDays(1), null),
            3
        );
        await asked.SavePlan(By(Sagatun, "plan"), 0, plan, none).Succeeds();
        clock.Now = Ends.AddHours(1);
        for (var person = 1; person <= 3; person++)
        {
            ImmutableArray<EvaluationAnswer> answers =
                person == 1
                    ? [new("overall", 3, null), new("best", null, "Pausene")]
                    : [new("overall", person + 2, null)];
            await asked.SubmitAnswers(Of(person, $"answer-{person}"), null, answers, none).Succeeds();
        }

        foreach (var registration in (await activity.ListRegistrations(Editor(Sagatun), null, null, 2, none)).Value)
        {
            await activity
                .RecordAttendance(By(Sagatun, $"there-{registration.Id}"), new AttendanceMark(registration.Id), none)
                .Succeeds();
        }

        await activity.MarkAsHeld(By(Sagatun, "hold"), new ActivityCompletion(BasedOn: null), none).Succeeds();
        await asked.Close(By(Sagatun, "close"), none).Succeeds();
        await written
            .WritePart(
                By(Sagatun, "q"),
                PartId.OfQuestion(1),
                0,
                new("Hva er mulig hos oss?", "Mye, **sammen**."),
                none
            )
            .Succeeds();
        await written
            .WritePart(By(Sagatun, "t"), PartId.OfTable(1, 3), 0, new("Bord 3", "Husmøter der alle bestemmer."), none)
            .Succeeds();
        await written.WritePart(By(Sagatun, "m"), PartId.Minutes, 0, new("Referat", "Vi var enige."), none).Succeeds();
    }
}
