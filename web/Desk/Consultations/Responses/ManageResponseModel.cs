using NetworkBackend.Consultations;
using NetworkBackend.Shared.Texts.Merging;
using NetworkBackend.Web.Desk.Comparisons;
using NetworkBackend.Web.Desk.Networks;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>The model of a consultation with its joint text, for the parties.</summary>
/// <param name="Consultation">The consultation.</param>
/// <param name="Response">The text; null if there is none that the caller may see.</param>
public sealed record ManageResponseModel(ConsultationView Consultation, ResponseView? Response)
{
    public ImmutableArray<DiscussedSection> Sections { get; init; } = [];

    /// <summary>Open amendments, and the organisation's own decided ones.</summary>
    public ImmutableArray<ReviewedAmendment> Amendments { get; init; } = [];

    /// <summary>The sections that have changed since the organisation answered.</summary>
    public ImmutableArray<SectionDifference> ChangesSinceVerdict { get; init; } = [];

    /// <summary>Unconfirmed findings of possible personal data.</summary>
    public ImmutableArray<FindingView> UnconfirmedFindings { get; init; } = [];

    /// <summary>For the lead: the parts, of which it can erase some.</summary>
    public ImmutableArray<TextPart> TextParts { get; init; } = [];

    public SubmissionView? Submission { get; init; }

    /// <summary>The numbers of sections where others wait for a reply from the organisation.</summary>
    public ImmutableArray<int> SectionNumbersAwaitingReply { get; init; } = [];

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

    /// <summary>The suggested contact person: the caller, at the centre's telephone and e-mail address.</summary>
    public ResponseContact? SuggestedContact { get; init; }

    public IEnumerable<string> QuestionsWithoutSection =>
        Consultation.Profile.Questions.Except(Sections.Select(it => it.Section.Title));

    public IEnumerable<AmendmentView> OpenAmendments =>
        Amendments.Select(it => it.Amendment).Where(it => it.State == AmendmentState.Open);
}

/// <summary>A section with its text, and its comments from the oldest.</summary>
public sealed record DiscussedSection(SectionSummary Section, string Text, ImmutableArray<CommentView> Comments)
{
    public bool IsErased => Section.Bytes > 0 && Text.Length == 0;

    /// <summary>The end and the first words of each block, after which a paragraph can be placed.</summary>
    internal List<(int End, string Opening)> Places =>
        field ??= BlockText.Of(Text).Blocks.ConvertAll(it => (it.To, ReadableText.Of(it.Body).Opening));
}
