using NetworkBackend.Files;
using NetworkBackend.Pages;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Pages;

public class WritingAPage
{
    private static readonly DateTimeOffset now = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly ImmutableArray<TextHash> texts = [new("nb", "a1"), new("nn", "b2")];
    private static readonly PageId pageId = new("styret");
    private static readonly PageContext editor = new(Caller.System, MayEditAllPages: true);
    private static readonly PageContext stranger = new(Caller.Public, MayEditAllPages: false);
    private static readonly EditablePage written = EditablePage.None.With(new PageWritten(texts, now));

    [Fact]
    public void the_event_holds_the_hashes_of_the_texts()
    {
        var decision = EditablePage.None.Write(editor, pageId, Page(texts), now);
        Assert.Equal(texts, Assert.IsType<PageWritten>(Assert.Single(decision.Events)).Texts);
    }

    [Fact]
    public void the_same_texts_record_no_event() =>
        Assert.Empty(written.Write(editor, pageId, Page(texts), now.AddDays(1)).Events);

    [Fact]
    public void a_caller_without_editing_rights_cannot_write_the_page() =>
        Assert.Equal(PageRefusals.NotAnEditor, written.Write(stranger, pageId, Page(texts), now).Refusal);

    [Fact]
    public void an_imported_page_keeps_its_centre_until_removal()
    {
        OrganisationId centre = new("kbt");
        var brought = written.With(
            Assert.Single(written.Write(editor, pageId, Page(texts) with { NewOwnerCentre = centre }, now).Events)
        );
        Assert.True(brought.IsCentreEditor(TestCaller.Editor(centre)));
        Assert.False(brought.IsCentreEditor(TestCaller.Leader(new("sagatun"))));
        Assert.Equal(
            centre,
            brought.With(Assert.Single(brought.Write(editor, pageId, Page([texts[0]]), now).Events)).Centre
        );
        Assert.Null(brought.With(new PageRemoved()).Centre);
    }

    [Fact]
    public void files_stay_unless_the_command_lists_files()
    {
        ImmutableArray<FileId> report = [new("fil-aaaaaaaaaaaa")];
        var withFile = written.With(
            Assert.Single(written.Write(editor, pageId, Page(texts) with { ReplacementFiles = report }, now).Events)
        );
        Assert.Equal(report, withFile.Files);
        Assert.Empty(withFile.Write(editor, pageId, Page(texts) with { ReplacementFiles = report }, now).Events);
        Assert.Equal(
            report,
            withFile.With(Assert.Single(withFile.Write(editor, pageId, Page([texts[0]]), now).Events)).Files
        );
        Assert.Empty(
            withFile
                .With(
                    Assert.Single(
                        withFile.Write(editor, pageId, Page(texts) with { ReplacementFiles = [] }, now).Events
                    )
                )
                .Files
        );
        Assert.Empty(withFile.With(new PageRemoved()).Files);
    }

    [Fact]
    public void a_hidden_page_stays_hidden_when_the_server_writes_it()
    {
        var hidden = written.With(Assert.Single(written.Hide(editor).Events));

        var decision = hidden.Write(editor, pageId, Page([texts[0]]), now);

        Assert.False(hidden.With(Assert.Single(decision.Events)).IsPublic);
        Assert.Empty(hidden.Hide(editor).Events);
    }

    [Fact]
    public void a_restore_hides_a_page_again()
    {
        PageRemovals removals = new();
        var events = written.Hide(editor).Events;
        Transition<EditablePage, PageEvent> hiding = new(
            written,
            events,
            written.With(events[0]),
            Caller.System,
            Today: default
        );
        var step = Assert.Single(removals.RemovalsIn(hiding));

        var decision = removals.DecideRepeatedRemoval(written, step, new("page/g:styret", now));

        Assert.IsType<PageHidden>(Assert.Single(decision.Events));
    }

    [Fact]
    public void a_restore_erases_the_slug_of_a_removed_page_again()
    {
        var decision = new PageRemovals().DecideRepeatedRemoval(written, new("removed"), new("page/g:styret", now));

        var erasure = Assert.Single(decision.Statements, it =>
            it.Sql.StartsWith("DELETE FROM page_slug", StringComparison.Ordinal)
        );
        Assert.Equal("styret", Assert.Single(erasure.Values));
    }

    [Fact]
    public void a_page_without_texts_is_refused() =>
        Assert.Equal(PageRefusals.NoText, written.Write(editor, pageId, Page([]), now).Refusal);

    [Fact]
    public void a_duplicate_language_is_refused() =>
        Assert.Equal(
            PageRefusals.LanguageTwice,
            written.Write(editor, pageId, Page([new("nb", "a1"), new("nb", "b2")]), now).Refusal
        );

    [Fact]
    public void a_second_removal_is_refused()
    {
        var removed = written.With(Assert.Single(written.Remove(editor, pageId).Events));
        Assert.Equal(PageRefusals.NotFound, removed.Remove(editor, pageId).Refusal);
    }

    [Theory]
    [InlineData("kbt-styret", "kbt", true, true)]
    [InlineData("kbt-styret", "kbt", false, false)]
    [InlineData("styret", "kbt", true, false)]
    [InlineData("sagatun-styret", "sagatun", true, false)]
    [InlineData("kbt-styret", null, true, false)]
    public void an_open_centre_creates_only_its_own_pages(string id, string? centre, bool isOpen, bool isCreated)
    {
        PageContext context = new(TestCaller.Editor(new("kbt")), MayEditAllPages: false) { IsForActiveCentre = isOpen };
        var requested = Page(texts) with { NewOwnerCentre = centre is null ? null : new(centre) };

        var decision = EditablePage.None.Create(context, new(id), requested, now);

        Assert.Equal(isCreated ? null : PageRefusals.NotAnEditor, decision.Refusal);
    }

    [Fact]
    public void a_new_page_cannot_replace_a_built_in_one() =>
        Assert.Equal(PageRefusals.IdTaken, EditablePage.None.Create(editor, new("om"), Page(texts), now).Refusal);

    private static RequestedPageContent Page(ImmutableArray<TextHash> hashes) =>
        new([.. hashes.Select(it => new UpdateText(it.Language, "Om oss", "Tekst."))], hashes);
}
