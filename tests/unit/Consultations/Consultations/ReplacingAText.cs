using NetworkBackend.Consultations;
using NetworkBackend.StaffTasks;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

/// <summary>The lead and varres write the same section at once, and the lead chooses its own text.</summary>
public class ReplacingAText
{
    private static readonly Consultation replaced = Begun
        .After(it => it.WriteSection(WorkContext(Editor(Kbt)), 1, Section(1, "Vi sier ja.", Varres)))
        .After(it => it.WriteSection(WorkContext(Editor(Kbt)), 2, Section(1, "Vi sier nei."), Varres));

    private static IEnumerable<ResponseStep> Steps(Consultation of) =>
        of.Response.PendingStepsFor(Varres, of.Deadline, false).Where(it => it.Type == TaskTypes.Replaced);

    [Fact]
    public void replacing_another_organisations_text_gives_that_organisation_a_task() =>
        Assert.Equal(
            (1, Kbt),
            Assert.Single(Steps(replaced)) is { Section: { } section, By: { } by } ? (section, by) : default
        );

    [Fact]
    public void an_organisation_replacing_its_own_text_gets_no_task() =>
        Assert.Empty(
            Begun
                .After(it => it.WriteSection(WorkContext(Editor(Varres)), 1, Section(1, "Vi sier ja."), Varres))
                .Response.ReplacedTexts.Unseen
        );

    [Fact]
    public void the_task_ends_only_when_an_editor_of_the_replaced_organisation_marks_it_as_seen()
    {
        Assert.Equal(
            "role.editor_required",
            OutcomeCode(replaced.Response.AcknowledgeReplacedText(Editor(Kbt), Varres, 1))
        );
        var seen = replaced.After(it => it.AcknowledgeReplacedText(Editor(Varres), Varres, 1));
        Assert.Empty(Steps(seen));
        Assert.Empty(seen.Response.AcknowledgeReplacedText(Editor(Varres), Varres, 1).Events);
    }

    [Fact]
    public void the_task_ends_when_the_organisation_writes_the_section_again() =>
        Assert.Empty(
            Steps(replaced.After(it => it.WriteSection(WorkContext(Editor(Varres)), 3, Section(1, "Vi sier kanskje."))))
        );

    [Fact]
    public void a_second_replacement_adds_no_second_task() =>
        Assert.Single(
            Steps(
                replaced.After(it => it.WriteSection(WorkContext(Editor(Kbt)), 3, Section(1, "Vi sier aldri."), Varres))
            )
        );
}
