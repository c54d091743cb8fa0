using NetworkBackend.Activities;
using NetworkBackend.Consultations;
using NetworkBackend.Minutes;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Activities.Example;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Minutes;

/// <summary>
/// What a table wrote becomes a section of a joint response, and minutes an update, and everybody can see where it
/// comes from.
/// </summary>
[Trait("Size", "long")]
public class TakingATextOver
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly ActivityId id = new("act-tttttttttttt");
    private static readonly PartId table = PartId.OfTable(1, 2);
    private static readonly ConsultationId consultationId = new("con-tttttttttttt");

    [Theory, OnDatabases]
    public async Task a_section_copied_from_minutes_records_the_source_version(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        await using var silo = await SiloHost.Start(database, with: new SetClock(Noon.AddSeconds(30)).Set);
        var (first, second) = await Written(silo);
        var consultation = silo.Grains.Consultation(consultationId);
        await Begun(consultation, [new("Fra bordet", null, null, new(id, table, 1))]);

        var taken = (await consultation.GetSection(Editor(Sagatun), 1, none)).Value!;
        Assert.Equal("Husmøter der alle bestemmer.\n", taken.Text);
        Assert.Equal(new Provenance(id, table, 1, first.Part.Hash), taken.Section.Source);

        var changed = await consultation.WriteSection(
            By(Sagatun, "change"),
            1,
            1,
            new("Fra bordet", "Husmøter.", null),
            none
        );
        Assert.Equal(taken.Section.Source, changed.Value!.Section.Source);
        var again = await consultation.WriteSection(
            By(Sagatun, "again"),
            1,
            2,
            new("Fra bordet", null, null, new(id, table, null)),
            none
        );
        Assert.Equal(("Husmøter hver uke.\n", second.Part.Hash), (again.Value!.Text, again.Value.Section.Source!.Hash));
        Assert.Equal(
            first.Part.Hash,
            (await consultation.GetSectionAtVersion(Editor(Sagatun), 1, 2, none)).Value!.Section.Source!.Hash
        );
    }

    [Theory, OnDatabases]
    public async Task an_update_drafted_from_minutes_copies_the_text_unless_one_is_given(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        await using var silo = await SiloHost.Start(database, with: new SetClock(Noon.AddSeconds(30)).Set);
        await Written(silo);
        UpdateDraft draft = new(Sagatun, new([], [], [], []), [], Source: new(id, table, null));
        var taken = (
            await silo.Grains.Update(new("upd-tttttttttttt")).CreateDraft(By(Sagatun, "draft"), draft, none)
        ).Value!;
        Assert.Equal(new UpdateText("nb", "Bord 2", "Husmøter hver uke.\n"), Assert.Single(taken.Content.Texts));
        Assert.Equal((id, table, 2), (taken.Source!.Activity, taken.Source.Part, taken.Source.Version));

        var own = draft with { Content = draft.Content with { Texts = [new("en", "Weekly meetings", "Every week.")] } };
        var told = (
            await silo.Grains.Update(new("upd-uuuuuuuuuuuu")).CreateDraft(By(Sagatun, "own"), own, none)
        ).Value!;
        Assert.Equal("Weekly meetings", Assert.Single(told.Content.Texts).Title);
        Assert.Equal(taken.Source, told.Source);
        var revised = await silo
            .Grains.Update(new("upd-uuuuuuuuuuuu"))
            .Revise(By(Sagatun, "revise"), new([new("en", "Meetings", "Often.")], null, null, null, null), none);
        Assert.Equal(taken.Source, revised.Value!.Source);
    }

    [Theory, OnDatabases]
    public async Task other_centres_can_copy_from_minutes_only_after_the_report_is_published(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon.AddSeconds(30));
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        await Written(silo);
        UpdateDraft draft = new(Bikuben, new([], [], [], []), [], Source: new(id, table, null));
        var update = silo.Grains.Update(new("upd-vvvvvvvvvvvv"));
        Assert.Equal(
            "proceedings.not_found",
            (await update.CreateDraft(By(Bikuben, "early"), draft, none)).Refusal?.Code
        );
        Assert.Equal(
            "proceedings.no_version",
            (
                await update.CreateDraft(
                    By(Sagatun, "version"),
                    draft with
                    {
                        Owner = Sagatun,
                        Source = new(id, table, 9),
                    },
                    none
                )
            )
                .Refusal
                ?.Code
        );
        Assert.Equal(
            "activity.not_found",
            (
                await update.CreateDraft(
                    By(Sagatun, "nothing"),
                    draft with
                    {
                        Owner = Sagatun,
                        Source = new(new("act-nnnnnnnnnnnn"), table, 1),
                    },
                    none
                )
            )
                .Refusal
                ?.Code
        );

        clock.Now = Ends.AddHours(1);
        await silo
            .Grains.Activity(id)
            .MarkAsHeld(By(Sagatun, "hold"), new ActivityCompletion(BasedOn: null), none)
            .Succeeds();
        await silo.Grains.Activity(id).MarkAsReported(By(Sagatun, "report"), null, [], none).Succeeds();
        await update.CreateDraft(By(Bikuben, "late"), draft, none).Succeeds();
    }

    [Theory, OnDatabases]
    public async Task a_section_or_update_without_a_text_or_a_source_is_refused(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        await using var silo = await SiloHost.Start(database, with: new SetClock(Noon.AddSeconds(30)).Set);
        var consultation = silo.Grains.Consultation(consultationId);
        await Begun(consultation, [new("En", "Vi støtter det.", null)]);
        Assert.Equal(
            "section.no_text",
            (await consultation.WriteSection(By(Sagatun, "none"), 1, 1, new("En", null, null), none)).Refusal?.Code
        );
        Assert.Equal(
            "update.no_text",
            (
                await silo
                    .Grains.Update(new("upd-wwwwwwwwwwww"))
                    .CreateDraft(By(Sagatun, "n"), new(Sagatun, new([], [], [], []), []), none)
            )
                .Refusal
                ?.Code
        );
    }

    private static Command By(OrganisationId organisation, string id) => new(Editor(organisation), id, "");

    /// <summary>A conference with a question and two versions of what a table wrote.</summary>
    private static async Task<(PartView First, PartView Second)> Written(SiloHost silo)
    {
        var activity = silo.Grains.Activity(id);
        await activity.Propose(By(Sagatun, "propose"), Conference with { Organisers = [] }, none).Succeeds();
        await activity
            .ConfirmAndPublish(By(Sagatun, "confirm"), new ActivityConfirmation(BasedOn: null), none)
            .Succeeds();
        var proceedings = silo.Grains.Minutes(id);
        await proceedings
            .WritePart(By(Sagatun, "q"), PartId.OfQuestion(1), 0, new("Hva er mulig?", ""), none)
            .Succeeds();
        var first = await proceedings.WritePart(
            By(Sagatun, "t1"),
            table,
            0,
            new("Bord 2", "Husmøter der alle bestemmer."),
            none
        );
        var second = await proceedings.WritePart(
            By(Sagatun, "t2"),
            table,
            1,
            new("Bord 2", "Husmøter hver uke."),
            none
        );
        return (first.Value!, second.Value!);
    }

    private static async Task Begun(IConsultationGrain consultation, SectionText[] sections)
    {
        ConsultationProfile profile = new("NOU", "Departementet", null, [], []);
        await consultation
            .Create(By(Sagatun, "discover"), new(Sagatun, profile, new(Noon.AddDays(90), null), PlanRule.Usual), none)
            .Succeeds();
        await consultation.Open(By(Sagatun, "open-it"), none).Succeeds();
        var begun = await consultation.BeginResponse(
            By(Sagatun, "begin"),
            new(Sagatun, [Kbt], "nb", new(1, [], IfMissed.SubmitForSigners), false, [.. sections]),
            none
        );
        Assert.True(begun.Succeeded, begun.Refusal?.Detail);
    }
}
