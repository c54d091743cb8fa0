using NetworkBackend.Activities;
using NetworkBackend.Consultations;
using NetworkBackend.Minutes;
using NetworkBackend.Search;
using NetworkBackend.UnsavedTexts;

namespace NetworkBackend.Requests;

/// <summary>The kinds of text that can name somebody.</summary>
public enum TextHitKind
{
    /// <summary>Unspecified.</summary>
    None,

    /// <summary>A published update, with its captions, byline, tags and links.</summary>
    Update,

    /// <summary>An update that is not published yet.</summary>
    Draft,

    /// <summary>A withdrawn update with its reason, or a deleted draft.</summary>
    RemovedUpdate,

    /// <summary>A copy that was merged into an update. The item is that update.</summary>
    MergedUpdate,

    /// <summary>The announcement of an activity or a joint text. The item is what it announces.</summary>
    Announcement,

    /// <summary>What an organisation wrote when it answered an invitation to co-publish an update.</summary>
    InvitationAnswer,

    /// <summary>A recommendation in a report, or an answer to it. The item is the update.</summary>
    Recommendation,

    /// <summary>The description of a picture.</summary>
    Picture,

    /// <summary>The name or text of an update's file. The item is the update.</summary>
    UpdateFile,

    /// <summary>The name or text of a page's file. The item is the page.</summary>
    PageFile,

    /// <summary>A static page.</summary>
    Page,

    /// <summary>The description or programme of an activity, or the reason for its last change.</summary>
    Activity,

    /// <summary>A message to an activity's participants, or the reason for an earlier change.</summary>
    ActivityMessage,

    /// <summary>The minutes of an activity, or a part of its group work.</summary>
    Proceedings,

    /// <summary>Answers in an activity's evaluation.</summary>
    EvaluationAnswer,

    Offering,

    /// <summary>A part of a joint text.</summary>
    JointText,

    CentreProfile,

    /// <summary>The texts of a centre's opening hours.</summary>
    OpeningHours,

    /// <summary>A member organisation's profile.</summary>
    MemberProfile,

    /// <summary>The profile of a network that the organisation coordinates.</summary>
    Network,

    /// <summary>The help words, which all centres share.</summary>
    HelpWords,

    /// <summary>A coordinator's reason for removing the item from a network.</summary>
    RemovalReason,

    /// <summary>What a participant wrote when signing up. The item is the activity.</summary>
    SignUp,

    /// <summary>A text that the caller has typed and not saved. The item is the path of its page.</summary>
    Unsaved,

    /// <summary>The address of a static page, which stays when the page is corrected.</summary>
    PageAddress,
}

/// <summary>A text that contains the name, e-mail address or telephone number that was searched for.</summary>
/// <param name="Item">The id of the item in which it is corrected or erased.</param>
/// <param name="Title">The title of the item or file; empty if it has none.</param>
/// <param name="Excerpts">The words around each match; empty if the caller may erase, but not read them.</param>
[GenerateSerializer, Immutable, Alias("text-hit")]
public sealed partial record TextHit(TextHitKind Kind, string Item, string Title, ImmutableArray<MarkedText> Excerpts)
{
    /// <summary>True if anybody can read it without signing in.</summary>
    [Id(0)]
    public bool IsPublic { get; init; }

    /// <summary>True if the passages are in an earlier version, and not in the current one.</summary>
    [Id(1)]
    public bool IsEarlierVersion { get; init; }

    /// <summary>Which text of an activity's proceedings it is.</summary>
    [Id(2)]
    public PartId? ProceedingsPart { get; init; }

    [Id(3)]
    public TextPart? JointTextPart { get; init; }

    /// <summary>The other organisation that has to erase it; null if the caller can.</summary>
    [Id(4)]
    public OrganisationId? OrganisationToAsk { get; init; }

    /// <summary>Which of an activity's sign-ups it is.</summary>
    [Id(5)]
    public RegistrationId? Registration { get; init; }

    /// <summary>Which of the caller's unsaved texts it is.</summary>
    [Id(6)]
    public TypedForm? UnsavedForm { get; init; }

    /// <summary>True for an unsaved text that the caller has thrown away, and that its form does not load.</summary>
    [Id(7)]
    public bool IsInBin { get; init; }
}

/// <summary>The texts that a search found.</summary>
/// <param name="Hits">Public ones first.</param>
/// <param name="HasMore">True if a kind of text has more hits than the result can have.</param>
[GenerateSerializer, Immutable, Alias("found-texts")]
public sealed partial record FoundTexts(ImmutableArray<TextHit> Hits, bool HasMore);
