using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Consultations;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.StaffTasks;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Silo;
using static NetworkBackend.Tests.Consultations.InASilo;

namespace NetworkBackend.Tests.Consultations;

/// <summary>Seven centres discuss a letter. The test knows each paragraph by its first word.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public sealed class DiscussingAtRandom(RunningGateway gateway)
{
    private readonly Random _random = new(Trials.Seed);
    private readonly List<OrganisationId> _centres = [];
    private readonly List<OrganisationId> _parties = [];
    private readonly List<Suggestion> _openSuggestions = [];
    private readonly List<ExpectedThread> _threads = [];
    private readonly List<string> _removedWords = [];
    private readonly List<string> _erasedWords = [];
    private IConsultationGrain _grain = null!;

    private OrganisationId Lead => _parties[0];

    [Fact]
    public async Task the_named_centres_are_told_and_threads_follow_their_paragraphs_through_edits_and_erasures()
    {
        await BeginLetter();
        Func<Task>[] steps =
        [
            Suggest,
            Suggest,
            CommentOnParagraph,
            CommentInCard,
            Reply,
            Reply,
            Decide,
            Edit,
            Edit,
            Leave,
            Erase,
        ];
        for (var round = 0; round < Trials.Size(6, 40, 120); round++)
        {
            _random.Shuffle(steps);
            foreach (var step in steps)
            {
                await step();
                await AssertThreadsAreInPlace();
            }
        }

        Assert.NotEmpty(_erasedWords);
        var database = gateway.Services.GetRequiredService<IDatabase>();
        foreach (var word in _erasedWords.TakeLast(Trials.Size(3, 200, 600)))
        {
            Assert.Empty(await EveryTable.FindContaining(database, word));
        }
    }

    private async Task BeginLetter()
    {
        _centres.AddRange(Enumerable.Range(0, 7).Select(_ => new OrganisationId(gateway.UniqueName("centre"))));
        _parties.AddRange(_centres);
        var text = string.Join("\n\n", Enumerable.Range(0, 6).Select(_ => NewParagraph()));
        NewResponse response = new(
            Lead,
            [.. _parties],
            "nb",
            Example.TwoOfThree,
            HidesVerdicts: false,
            [new("Svar", text, null)]
        )
        {
            IsLeadsDraft = true,
        };
        var grains = gateway.Services.GetRequiredService<IGrainFactory>();
        _grain = await Begin(grains, new($"con-{Guid.NewGuid():N}"[..24]), TestClock.Now.AddDays(60), response);
    }

    private async Task Suggest()
    {
        var section = await ReadSection();
        var paragraph = Pick(ParagraphsOf(section));
        var end = section.Text.IndexOf(paragraph, StringComparison.Ordinal) + paragraph.Length;
        var author = Pick(_parties[1..]);
        ProposedAmendment amendment = new(section.Section.Version, end, end, $" {NewSentence()}");
        var proposed = AssertSucceeded(await _grain.ProposeAmendment(CommandBy(author), 1, amendment, default));
        _openSuggestions.Add(new(proposed.Amendment.Id, author, FirstWordOf(paragraph)));
    }

    private async Task CommentOnParagraph()
    {
        var section = await ReadSection();
        var word = FirstWordOf(Pick(ParagraphsOf(section)));
        var offset = section.Text.IndexOf(word, StringComparison.Ordinal) + _random.Next(30);
        NewComment comment = new(1, Thread: null, NewWord()) { Paragraph = new(section.Section.Version, offset) };
        var author = Pick(_parties);
        var preview = AssertSucceeded(await _grain.PreviewComment(Example.Leader(author), comment, default));
        _threads.Add(new(word, Card: null, []));
        await Send(author, comment, _threads[^1], preview.Recipients);
    }

    private async Task CommentInCard()
    {
        await Suggest();
        var card = Pick(_openSuggestions);
        var author = Pick(_parties);
        var discussion = await ReadDiscussion(author);
        var named = discussion.Amendments.Single(it => it.Amendment.Id == card.Id).CommentRecipients;
        _threads.Add(new(card.Paragraph, card, []));
        await Send(author, new(1, Thread: null, NewWord()) { Amendment = card.Id }, _threads[^1], named);
    }

    private async Task Reply()
    {
        var thread = await PickThread();
        var author = Pick(_parties);
        var discussion = await ReadDiscussion(author);
        var named = discussion.Threads[_threads.IndexOf(thread)].Recipients;
        await Send(author, new(1, thread.Comments[0].Id, NewWord()), thread, named);
    }

    private async Task Send(
        OrganisationId author,
        NewComment comment,
        ExpectedThread thread,
        ImmutableArray<OrganisationId> named
    )
    {
        var suggestions = thread.Card is { } card
            ? [card]
            : _openSuggestions.FindAll(it => it.Paragraph == thread.Paragraph);
        var writers = thread.Comments.Select(it => it.Organisation!.Value);
        var expected = suggestions
            .Select(it => it.Author)
            .Concat(writers)
            .Append(Lead)
            .Intersect(_parties)
            .Except([author]);
        var before = await ReadTaskEvents();

        thread.Comments.Add(AssertSucceeded(await _grain.AddComment(CommandBy(author), comment, default)));

        var after = await ReadTaskEvents();
        Assert.Equal(expected.ToHashSet(), named.ToHashSet());
        Assert.Equal(named.ToHashSet(), after.Except(before).Select(it => it.Centre).ToHashSet());
    }

    private Task Decide() => Settle([.. _openSuggestions.Take(1)]);

    private async Task Settle(List<Suggestion> suggestions)
    {
        foreach (var suggestion in suggestions)
        {
            AmendmentAcceptance acceptance = new(suggestion.Id, BasedOn: null, Text: null, Confirmed: []);
            var decision =
                _random.Next(2) == 0
                    ? _grain.AcceptAmendment(CommandBy(Lead), acceptance, default)
                    : _grain.RejectAmendment(CommandBy(Lead), suggestion.Id, "Nei.", default);
            await decision.Succeeds();
            _openSuggestions.Remove(suggestion);
        }
    }

    /// <summary>Moves a paragraph, or removes it and adds another somewhere.</summary>
    private async Task Edit()
    {
        var word = FirstWordOf(Pick(ParagraphsOf(await ReadSection())));
        var removes = _random.Next(3) == 0;
        await Settle(_openSuggestions.FindAll(it => removes && it.Paragraph == word));
        var section = await ReadSection();
        var paragraphs = ParagraphsOf(section);
        var chosen = paragraphs.Single(it => FirstWordOf(it) == word);
        paragraphs.Remove(chosen);
        paragraphs.Insert(_random.Next(paragraphs.Count + 1), removes ? NewParagraph() : chosen);
        _removedWords.AddRange(removes ? [word] : []);
        SectionText text = new("Svar", string.Join("\n\n", paragraphs), Contributors: null);
        await _grain.WriteSection(CommandBy(Lead), 1, section.Section.Version, text, default).Succeeds();
    }

    private async Task Leave()
    {
        var centre = Pick(_centres[1..]);
        if (!_parties.Contains(centre))
        {
            await _grain.AddParties(CommandBy(Lead), NewParties.Of(centre), default).Succeeds();
            _parties.Add(centre);
        }
        else if (_parties.Count > 4)
        {
            Assert.Null(await _grain.RemoveParty(CommandBy(centre), centre, default));
            _parties.Remove(centre);
        }
    }

    private async Task Erase()
    {
        var thread = await PickThread();
        var comment = Pick(thread.Comments);
        ResponseRedaction redaction = new(ResponsePart.Comment, comment.Id, Version: null, Centre: null, "Et navn");
        await _grain.RedactResponse(CommandBy(Lead), redaction, default).Succeeds();
        _erasedWords.Add(comment.Text.Trim());
        if (_removedWords is [])
        {
            return;
        }

        // A suggestion loses its place with its version.
        await Settle([.. _openSuggestions]);
        await _grain
            .RedactResponse(CommandBy(Lead), redaction with { Part = ResponsePart.Section, Number = 1 }, default)
            .Succeeds();
        _erasedWords.AddRange(_removedWords);
        _removedWords.Clear();
    }

    private async Task AssertThreadsAreInPlace()
    {
        var section = await ReadSection();
        var discussion = await ReadDiscussion(Lead);
        Assert.Equal(_threads.Select(it => it.Comments.Count), discussion.Threads.Select(it => it.Comments.Length));
        foreach (var (expected, shown) in _threads.Zip(discussion.Threads))
        {
            var first = shown.Comments[0];
            var start = section.Text.IndexOf(expected.Paragraph, StringComparison.Ordinal);
            Assert.Equal(start, first.Paragraph?.Offset ?? -1);
            Assert.Equal(start < 0, first.Quotation is not null);
            Assert.Matches($"^$|^{expected.Paragraph}", first.Quotation ?? "");
            var words = first.Quotation + string.Concat(shown.Comments.Select(it => it.Text));
            Assert.DoesNotContain(_erasedWords, it => words.Contains(it, StringComparison.Ordinal));
        }
    }

    /// <summary>Each event of a task is e-mailed once.</summary>
    private async Task<List<(OrganisationId Centre, TaskEvent Event)>> ReadTaskEvents()
    {
        List<(OrganisationId, TaskEvent)> events = [];
        foreach (var centre in _centres)
        {
            var steps = AssertSucceeded(await _grain.ListNextStepsForParty(Caller.System, centre, default));
            var task = steps.Steps.SingleOrDefault(it => it.Type == TaskTypes.Discussion);
            events.AddRange(task?.Events.Select(it => (centre, it)) ?? []);
        }

        return events;
    }

    private async Task<ExpectedThread> PickThread()
    {
        if (_threads is [])
        {
            await CommentOnParagraph();
        }

        return Pick(_threads);
    }

    private async Task<SectionView> ReadSection() =>
        AssertSucceeded(await _grain.GetSection(Example.Leader(Lead), 1, default));

    private async Task<DiscussionView> ReadDiscussion(OrganisationId party) =>
        AssertSucceeded(await _grain.GetDiscussion(Example.Leader(party), default));

    private static List<string> ParagraphsOf(SectionView section) => [.. section.Text.TrimEnd().Split("\n\n")];

    private static string FirstWordOf(string paragraph) => paragraph.Split(' ')[0];

    private T Pick<T>(List<T> items) => items[_random.Next(items.Count)];

    /// <summary>Without a vowel, a word would count as an abbreviation, and end no sentence.</summary>
    private string NewWord() => _random.GetString("ghijklmnopqrstuvwxyz", 10) + "o";

    private string NewSentence() => $"Q{NewWord()} {NewWord()} {NewWord()}.";

    private string NewParagraph() => $"{NewSentence()} {NewSentence()}";

    private sealed record Suggestion(int Id, OrganisationId Author, string Paragraph);

    private sealed record ExpectedThread(string Paragraph, Suggestion? Card, List<CommentView> Comments);
}
