using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Files;
using NetworkBackend.Members;
using NetworkBackend.Pages;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Tests.Pages;

public class WritingAPage
{
    private static readonly DateTimeOffset now = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly ImmutableArray<TextHash> texts = [new("nb", "a1"), new("nn", "b2")];
    private static readonly EditablePage written = EditablePage.None.With(new PageWritten(texts, now));

    [Fact]
    public void says_what_it_says_since()
    {
        var decision = EditablePage.None.Write(true, texts, now);
        Assert.Equal(texts, Assert.IsType<PageWritten>(Assert.Single(decision.Events)).Texts);
    }

    [Fact]
    public void changes_nothing_the_second_time() => Assert.Empty(written.Write(true, texts, now.AddDays(1)).Events);

    [Fact]
    public void is_for_editors_alone() =>
        Assert.Equal(PageRefusals.NotAnEditor, written.Write(false, texts, now).Refusal);

    [Fact]
    public void belongs_to_a_centre_from_its_import_on()
    {
        OrganisationId centre = new("kbt");
        var brought = written.With(Assert.Single(written.Write(true, texts, now, centre).Events));
        Assert.True(brought.IsOf(new(null, centre, Role.Editor, [], null)));
        Assert.False(brought.IsOf(new(null, new("sagatun"), Role.Leader, [], null)));
        Assert.Equal(centre, brought.With(Assert.Single(brought.Write(true, [texts[0]], now).Events)).Centre);
        Assert.Null(brought.With(new PageRemoved()).Centre);
    }

    [Fact]
    public void keeps_its_files_until_somebody_says_which_it_has()
    {
        ImmutableArray<FileId> report = [new("fil-aaaaaaaaaaaa")];
        var withFile = written.With(Assert.Single(written.Write(true, texts, now, files: new(report)).Events));
        Assert.Equal(report, withFile.Files);
        Assert.Empty(withFile.Write(true, texts, now, files: new(report)).Events);
        Assert.Equal(report, withFile.With(Assert.Single(withFile.Write(true, [texts[0]], now).Events)).Files);
        Assert.Empty(withFile.With(Assert.Single(withFile.Write(true, texts, now, files: new([])).Events)).Files);
        Assert.Empty(withFile.With(new PageRemoved()).Files);
    }

    [Fact]
    public void needs_a_text() => Assert.Equal(PageRefusals.NoText, written.Write(true, [], now).Refusal);

    [Fact]
    public void takes_each_language_once() =>
        Assert.Equal(PageRefusals.LanguageTwice, written.Write(true, [new("nb", "a1"), new("nb", "b2")], now).Refusal);

    [Fact]
    public void can_be_taken_back_once()
    {
        var removed = written.With(Assert.Single(written.Remove(true).Events));
        Assert.Equal(PageRefusals.NotFound, removed.Remove(true).Refusal);
    }
}
