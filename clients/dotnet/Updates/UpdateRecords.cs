namespace NetworkBackend.ApiClient;

/// <summary>
/// News of one centre or several. <c>State</c> is <c>draft</c>, <c>inviting</c>, <c>published</c>, <c>withdrawn</c> or
/// <c>merged</c>. <c>Texts</c> is empty after a redaction.
/// </summary>
public sealed record Update(
    string Id,
    string State,
    int Revision,
    string Owner,
    IReadOnlyList<RenderedText> Texts,
    IReadOnlyList<string> Topics,
    IReadOnlyList<string> Tags,
    IReadOnlyList<string> Networks,
    string Audience,
    IReadOnlyList<CentreConsent> Centres,
    string? Picture,
    IReadOnlyList<AttachedFile>? Files,
    string? Page,
    DateTimeOffset Created,
    DateTimeOffset? PublishAt,
    DateTimeOffset? Published,
    DateTimeOffset? Revised
) : Versioned
{
    /// <summary><c>centre</c> or <c>member</c>.</summary>
    public string? OwnerKind { get; init; }

    /// <summary>The listed activity that it announces.</summary>
    public string? Activity { get; init; }

    /// <summary>The consultation whose joint text it announces.</summary>
    public string? Consultation { get; init; }

    /// <summary>The networks whose coordinators have removed it.</summary>
    public IReadOnlyList<NetworkRemoval>? RemovedFrom { get; init; }

    public IReadOnlyList<CentreConsent>? Members { get; init; }
    public IReadOnlyList<UpdatePicture>? Pictures { get; init; }
    public string? Byline { get; init; }
    public string? OriginalUrl { get; init; }
    public DateTimeOffset? OriginalDate { get; init; }

    /// <summary>False if the centre has taken over a post of its website; null for other updates and readers.</summary>
    public bool? FollowsOriginal { get; init; }

    /// <summary>This and the next two come only from <see cref="ExternalUpdatesClient"/>.</summary>
    public string? ExternalId { get; init; }

    /// <summary>True while staff have taken it over, withdrawn or erased it.</summary>
    public bool? Locked { get; init; }

    /// <summary><c>created</c>, <c>changed</c>, <c>unchanged</c> or <c>ignored</c>.</summary>
    public string? Result { get; init; }
}

/// <param name="Language"><c>nb</c>, <c>nn</c>, <c>se</c>, <c>en</c> or <c>nb-x-lettlest</c>.</param>
/// <param name="Title">Plain text.</param>
/// <param name="Body">Plain text or Markdown.</param>
public record UpdateText(string Language, string Title, string Body) : ApiObject;

/// <summary>A text with HTML that is safe to embed.</summary>
public sealed record RenderedText(string Language, string Title, string Body, string Html)
    : UpdateText(Language, Title, Body);

/// <summary>
/// <c>Consent</c> is <c>owner</c>, <c>invited</c>, <c>accepted</c>, <c>declined</c> or <c>withdrawn</c>.
/// </summary>
public sealed record CentreConsent(string Id, string Consent, string? Comment) : ApiObject;

public sealed record AttachedFile(string Id, string Name, string MediaType, long Bytes, string Url) : ApiObject;

/// <summary>A <c>film</c> or <c>sound</c> on another website.</summary>
public sealed record MediaLink(string Kind, string Url, int? Seconds = null, bool? Captions = null) : ApiObject;

/// <summary>Marks an update as a <c>report</c>, <c>booklet</c>, <c>guide</c> or other material.</summary>
public sealed record Material(string Kind, IReadOnlyList<string>? ForWhom = null) : ApiObject;

/// <summary>What both a new update and a change can have. Properties that are null are not sent.</summary>
public abstract record UpdateFields : ApiObject
{
    public IReadOnlyList<string>? Topics { get; init; }
    public IReadOnlyList<string>? Tags { get; init; }
    public IReadOnlyList<string>? Networks { get; init; }

    /// <summary>Centres to ask to co-publish it. Earlier invitations stay.</summary>
    public IReadOnlyList<string>? InviteCentres { get; init; }

    public IReadOnlyList<string>? InviteMembers { get; init; }

    /// <summary>Up to 30. The first is the main picture.</summary>
    public IReadOnlyList<UpdatePicture>? Pictures { get; init; }

    public string? Byline { get; init; }

    /// <summary>Where it was first published.</summary>
    public string? OriginalUrl { get; init; }

    /// <summary>When it was first published. It sorts the update, and is fixed at publication.</summary>
    public DateTimeOffset? OriginalDate { get; init; }

    /// <summary><c>public</c> or <c>members</c>.</summary>
    public string? Audience { get; init; }

    public string? Picture { get; init; }
    public IReadOnlyList<string>? Files { get; init; }
    public IReadOnlyList<MediaLink>? Media { get; init; }
    public Material? Material { get; init; }
}

public sealed record NewUpdate(string Owner, IReadOnlyList<UpdateText> Texts) : UpdateFields
{
    public bool Publish { get; init; }
    public DateTimeOffset? PublishAt { get; init; }
}

public sealed record UpdateChange : UpdateFields
{
    /// <summary>All languages: those that you leave out are removed.</summary>
    public IReadOnlyList<UpdateText>? Texts { get; init; }

    /// <summary>Organisations that said no to an earlier text, to invite once more.</summary>
    public IReadOnlyList<string>? AskAgain { get; init; }

    /// <inheritdoc cref="TextChange.NewContent"/>
    public bool? NewContent { get; init; }

    /// <summary>Erases permanently what only earlier revisions have.</summary>
    public bool? EraseEarlier { get; init; }
}

/// <summary>Texts to erase, by default in all languages. Readers see the reason, so it must not repeat them.</summary>
public sealed record Redaction(int Revision, string Reason, IReadOnlyList<string>? Languages = null) : ApiObject;

/// <summary>A whole post of your website. Content that you leave out is removed.</summary>
public sealed record ExternalPost(IReadOnlyList<UpdateText> Texts) : UpdateFields
{
    /// <summary>False leaves a new update as a draft for staff.</summary>
    public bool? Publish { get; init; }

    /// <inheritdoc cref="TextChange.NewContent"/>
    public bool? NewContent { get; init; }

    /// <inheritdoc cref="UpdateChange.EraseEarlier"/>
    public bool? EraseEarlier { get; init; }
}

public sealed record ExternalUpdateSummary(string ExternalId, string Id, string State, bool Locked) : ApiObject;

/// <param name="Title">Plain text.</param>
/// <param name="Body">Plain text or Markdown.</param>
/// <param name="NewContent">
/// True if it says something else than before, so that the other centres have to accept it again.
/// </param>
public sealed record TextChange(string Title, string Body, bool NewContent = false) : ApiObject;

/// <summary>A centre's answer to an invitation. The comment is for the owner only.</summary>
public sealed record ConsentAnswer(string Answer, string? Comment = null)
{
    public static ConsentAnswer Accept { get; } = new("accept");
    public static ConsentAnswer Decline { get; } = new("decline");
    public static ConsentAnswer Withdraw { get; } = new("withdraw");
}

public sealed record UpdatePicture(string Id, string? Caption = null, string? Credit = null);
