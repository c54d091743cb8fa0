using System.Text.Json.Serialization;
using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Updates;

/// <summary>A centre's consent to co-publish an update.</summary>
public enum ConsentState
{
    /// <summary>Owns the update.</summary>
    Owner,

    /// <summary>Invited; has not responded.</summary>
    Invited,

    /// <summary>Co-publishes it: the update shows the centre's name and appears in its feed.</summary>
    Accepted,

    Declined,

    /// <summary>Withdrew its consent after accepting.</summary>
    Withdrawn,
}

/// <summary>A centre's answer to an invitation.</summary>
public enum ConsentAnswer
{
    /// <summary>Co-publish; possible also after declining or withdrawing.</summary>
    Accept,

    Decline,

    /// <summary>Withdraw consent after accepting.</summary>
    Withdraw,

    /// <summary>Only send a comment, after accepting.</summary>
    Comment,
}

/// <summary>A centre and its consent.</summary>
/// <param name="IsAskedAgain">True if it accepted an earlier text, and is invited again because of new content.</param>
/// <param name="Comment">
/// What it wrote with its answer. Only for the owner and the centre itself; null in lists.
/// </param>
[GenerateSerializer, Immutable, Alias("centre-consent")]
public sealed partial record CentreConsent(
    OrganisationId Id,
    ConsentState Consent,
    bool IsAskedAgain = false,
    string? Comment = null
)
{
    /// <summary>True for a member organisation, false for a centre.</summary>
    [Id(0), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsMember { get; init; }

    /// <summary>True if the owner has removed it as organiser or co-publisher. It needs a new invitation.</summary>
    [Id(1), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRemoved { get; init; }

    /// <summary>
    /// True if it stopped organising an activity after that was held. It still counts in its figures.
    /// </summary>
    [Id(2), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool LeftAfterHeld { get; init; }
}

/// <summary>An invited centre's answer.</summary>
/// <param name="Comment">Words for the owner; null for none. They replace earlier ones.</param>
/// <param name="Version">The version of the update that it answers to; null for the current one.</param>
[GenerateSerializer, Immutable, Alias("invitation-answer")]
public sealed partial record InvitationAnswer(
    OrganisationId Centre,
    ConsentAnswer Answer,
    [Text(2000, ErasedBy.Redaction, Kind = TextKind.Paragraphs)] string? Comment = null,
    long? Version = null
);

/// <summary>What has changed in an update since a centre last answered.</summary>
/// <param name="Answered">The content that it answered to. It has no texts if they are erased.</param>
/// <param name="Texts">The changes of the texts, by language.</param>
/// <param name="WasAccepted">False if it declined or withdrew, and is asked again.</param>
[GenerateSerializer, Immutable, Alias("changes-since-answer")]
public sealed partial record ChangesSinceAnswer(
    UpdateContent Answered,
    ImmutableArray<TextChange> Texts,
    bool WasAccepted
);

/// <summary>A co-publisher whose consent is for an earlier revision.</summary>
/// <param name="Revision">The last revision that it accepted.</param>
/// <param name="Writing">
/// The number of the text that it accepted. A draft has several before its first revision is published.
/// </param>
/// <param name="IsRead">True if the centre has seen what was changed since.</param>
[GenerateSerializer, Immutable, Alias("outdated-consent")]
public sealed partial record OutdatedConsent(OrganisationId Centre, int Revision, int Writing = 0, bool IsRead = false);
