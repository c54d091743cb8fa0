using NetworkBackend.Consultations;
using NetworkBackend.Formats.Diff.Merging;
using NetworkBackend.Html;
using NetworkBackend.Html.Editing;
using NetworkBackend.Html.Footnotes;
using NetworkBackend.Web.Desk.Comparisons;
using NetworkBackend.Web.Desk.Networks;
using NetworkBackend.Web.Desk.Responses.Outlines;
using NetworkBackend.Web.Desk.Responses.Paragraphs;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>The model of a consultation with its joint text, for the parties.</summary>
/// <param name="Response">The text; null if there is none that the caller may see.</param>
public sealed record ManageResponseModel(ConsultationView Consultation, ResponseView? Response)
{
    public ImmutableArray<DiscussedSection> Sections { get; init; } = [];

    /// <summary>The organisation whose desk shows the page.</summary>
    public OrganisationId Reader { get; init; }

    public DiscussionView Discussion { get; init; } =
        new(Amendments: [], Threads: [], Sections: [], CanWriteToAll: false);

    public PageFocus Focus { get; init; } = new();

    /// <summary>For the form of <see cref="PageFocus.Paragraph"/>; null if the page has none.</summary>
    public CommentPreview? NewComment { get; init; }

    /// <summary>For the form of <see cref="PageFocus.Addressee"/>; null if the page has none.</summary>
    public CommentPreview? CommentToParty { get; init; }

    /// <summary>The card of <see cref="PageFocus.Editing"/>; null if the page has none.</summary>
    public ParagraphForm? ParagraphForm { get; init; }

    /// <summary>The parties that get no e-mail about a comment.</summary>
    public ImmutableArray<OrganisationId> PartiesWithoutMail { get; init; } = [];

    public ChangesSinceReading Changes { get; init; } = new(Sections: []);

    /// <summary>Unconfirmed findings of possible personal data.</summary>
    public ImmutableArray<FindingView> UnconfirmedFindings { get; init; } = [];

    /// <summary>For the lead: the parts, of which it can erase some.</summary>
    public ImmutableArray<TextPart> TextParts { get; init; } = [];

    public SubmissionView? Submission { get; init; }

    /// <summary>The centres that can begin a text. Empty if there is one already.</summary>
    public ImmutableArray<OrganisationId> PossibleLeadCentres { get; init; } = [];

    /// <summary>
    /// Who leads a text that the caller cannot read; null if the caller may not know whether there is one.
    /// </summary>
    public ResponseLead? LeadOfUnreadableText { get; init; }

    /// <summary>The networks that a text can begin with.</summary>
    public NetworkChoice Networks { get; init; } = NetworkChoice.None;

    /// <summary>The parties that the caller can take off.</summary>
    public ImmutableArray<OrganisationId> RemovableParties { get; init; } = [];

    /// <summary>The changes of the parties that the organisation has not seen yet.</summary>
    public ImmutableArray<PartyChange> UnseenPartyChanges { get; init; } = [];

    /// <summary>The contact person of the last file, or else the caller at the centre's number and address.</summary>
    public ResponseContact? SuggestedContact { get; init; }

    public IEnumerable<string> QuestionsWithoutSection =>
        Consultation.Profile.Questions.Except(Sections.Select(it => it.Section.Title));

    /// <summary>Open amendments, and the organisation's own decided ones.</summary>
    public ImmutableArray<ReviewedAmendment> Amendments => Discussion.Amendments;

    public IEnumerable<AmendmentView> OpenAmendments =>
        Amendments.Select(it => it.Amendment).Where(it => it.State == AmendmentState.Open);

    /// <summary>Contributors could decide too, but would be offered their own suggestions.</summary>
    public bool HasSuggestionsToDecide =>
        Response is { CallerLeads: true } && Response.Allows(ResponseAction.DecideAmendment) && OpenAmendments.Any();

    internal LetterOutline Outline => field ??= new(this);
}

/// <summary>A section with its text.</summary>
public sealed record DiscussedSection(SectionSummary Section, string Text)
{
    public bool IsErased => Section.Bytes > 0 && Text.Length == 0;

    internal EditableText Paragraphs =>
        field ??= RenderedHtmlCache.GetOrCreate(
            $"paragraphs {Section.AllowsFootnotes}",
            Text,
            () => EditableText.Of(Text, Section.AllowsFootnotes),
            it => Text.Length + it.Html.Sum(html => html.Length)
        );

    /// <summary>The end and the first words of each block, after which a paragraph can be placed.</summary>
    internal List<(int End, string Opening)> Places =>
        field ??= BlockText.Of(Text).Blocks.ConvertAll(it => (it.To, OpeningOf(it.Body)));

    private string OpeningOf(string block) =>
        ReadableText.Of(Section.AllowsFootnotes ? FootnoteSyntax.RemoveFrom(block) : block).Opening;
}
