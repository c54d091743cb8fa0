using NetworkBackend.Consultations;
using NetworkBackend.Waiting;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

/// <summary>The lead and varres write the same section at once, and the lead chooses its own text.</summary>
public class ReplacingAText
{
    private static readonly Consultation replaced = Begun
        .After(it => it.WriteSection(Work(Editor(Kbt)), 1, Section(1, "Vi sier ja.", Varres)))
        .After(it => it.WriteSection(Work(Editor(Kbt)), 2, Section(1, "Vi sier nei."), Varres));

    private static IEnumerable<ResponseStep> Steps(Consultation of) =>
        of.Response.PendingStepsFor(Varres, of.EnforcedTimeLimits, of.Deadline, false).Where(it => it.Type == WaitingTypes.Replaced);

    [Fact]
    public void is_a_task_for_the_other_organisation() =>
        Assert.Equal(
            (1, Kbt),
            Assert.Single(Steps(replaced)) is { Section: { } section, By: { } by } ? (section, by) : default
        );

    [Fact]
    public void tells_nobody_about_their_own_text() =>
        Assert.Empty(
            Begun.After(it => it.WriteSection(Work(Editor(Varres)), 1, Section(1, "Vi sier ja."), Varres)).Response.Replaced
        );

    [Fact]
    public void is_done_when_somebody_there_has_seen_it_and_not_before()
    {
        Assert.Equal("role.editor_required", Word(replaced.Response.SeeReplaced(Editor(Kbt), Varres, 1)));
        var seen = replaced.After(it => it.SeeReplaced(Editor(Varres), Varres, 1));
        Assert.Empty(Steps(seen));
        Assert.Empty(seen.Response.SeeReplaced(Editor(Varres), Varres, 1).Events);
    }

    [Fact]
    public void is_done_when_the_organisation_writes_the_section_again() =>
        Assert.Empty(Steps(replaced.After(it => it.WriteSection(Work(Editor(Varres)), 3, Section(1, "Vi sier kanskje.")))));

    [Fact]
    public void remains_one_task_when_it_happens_again() =>
        Assert.Single(
            Steps(replaced.After(it => it.WriteSection(Work(Editor(Kbt)), 3, Section(1, "Vi sier aldri."), Varres)))
        );
}
