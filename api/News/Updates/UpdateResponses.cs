using System.Text.Json.Serialization;
using NetworkBackend.Activities;
using NetworkBackend.Api.Files;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Minutes;
using NetworkBackend.Api.Networks;
using NetworkBackend.Consultations;
using NetworkBackend.Html;
using NetworkBackend.Networks;
using NetworkBackend.Persons;
using NetworkBackend.Pictures;
using NetworkBackend.Sources;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Updates;

/// <summary>
/// A centre with its consent. <c>comment</c> is what it wrote with its answer, for the owner and the centre itself.
/// </summary>
internal sealed record ConsentResponse(
    OrganisationId Id,
    ConsentState Consent,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Comment = null
)
{
    public static ConsentResponse From(CentreConsent centre) => new(centre.Id, centre.Consent, centre.Comment);

    public static ImmutableArray<ConsentResponse> ConsentsOfCentres(ImmutableArray<CentreConsent> allConsents) =>
        [.. allConsents.Where(it => !it.IsMember).Select(From)];

    public static ImmutableArray<ConsentResponse> ConsentsOfMembers(ImmutableArray<CentreConsent> allConsents) =>
        [.. allConsents.Where(it => it.IsMember).Select(From)];

    public static OwnerKind KindOfOwner(ImmutableArray<CentreConsent> allConsents) =>
        allConsents.Any(it => it is { Consent: ConsentState.Owner, IsMember: true })
            ? OwnerKind.Member
            : OwnerKind.Centre;
}

/// <summary>Whether an owner is listed in <c>/v1/centres</c> or in <c>/v1/members</c>.</summary>
internal enum OwnerKind
{
    Centre,
    Member,
}

/// <summary>Whether an update was written here or imported.</summary>
internal enum Origin
{
    Native,
    Imported,
}

/// <summary>
/// The source of an imported update, and the URL of the original. <c>morePictures</c> is true if the original has
/// pictures that the update lacks.
/// </summary>
internal sealed record ImportResponse(SourceId Source, string? Link, bool MorePictures);

/// <summary>A text in one language: title and Markdown as written, and the Markdown rendered as safe HTML.</summary>
internal sealed record TextResponse(string Language, string Title, string Body, string Html)
{
    public static TextResponse From(UpdateText text) =>
        new(text.Language, text.Title, text.Body, RenderedHtmlCache.GetOrRender(text.Body));
}

/// <summary>A permanent erasure of texts.</summary>
internal sealed record RedactionResponse(
    int Revision,
    ImmutableArray<string> Languages,
    DateTimeOffset At,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Reason
)
{
    public static RedactionResponse From(Redaction redaction) =>
        new(redaction.Revision, redaction.Languages, redaction.At, redaction.Reason);
}

/// <summary>
/// An update. Some fields depend on the caller's permissions. <c>page</c> is the path of a public update's page on the
/// site.
/// </summary>
internal sealed record UpdateResponse(
    UpdateId Id,
    UpdateState State,
    int Revision,
    OrganisationId Owner,
    ImmutableArray<TextResponse> Texts,
    ImmutableArray<string> Topics,
    ImmutableArray<string> Tags,
    ImmutableArray<NetworkId> Networks,
    Audience Audience,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] PictureId? Picture,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        ImmutableArray<UpdatePictureRecord>? Pictures,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Byline,
    ImmutableArray<RedactionResponse> Redactions,
    ImmutableArray<ConsentResponse> Centres,
    ImmutableArray<ConsentResponse> Members,
    OwnerKind OwnerKind,
    Origin Origin,
    DateTimeOffset Created,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] DateTimeOffset? PublishAt,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Missed,
    DateTimeOffset? Published,
    DateTimeOffset? Revised,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] DateTimeOffset? Withdrawn,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Reason,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] SourceResponse? Source,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ImportResponse? Imported,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] UpdateId? MergedInto,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Page,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ImmutableArray<AttachedFileResponse>? Files,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ImmutableArray<MediaRecord>? Media,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] MaterialRecord? Material,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        ImmutableArray<NetworkRemovalResponse>? RemovedFrom
) : IHasEntityTag
{
    /// <summary>The suffix of the ETag for callers who see all fields.</summary>
    public const string Full = "full";

    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    /// <summary>The activity that it announces, while the update is published and the activity is listed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ActivityId? Activity { get; init; }

    /// <summary>The consultation, op-ed or oral hearing whose joint text it announces.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ConsultationId? Consultation { get; init; }

    /// <summary>Where it was first published.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? OriginalUrl { get; init; }

    /// <summary>When it was first published elsewhere.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? OriginalDate { get; init; }

    /// <summary>Its original, until the two are compared. Only for its owner.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ChangedOriginalResponse? ChangedOriginal { get; init; }

    /// <summary>
    /// False if the centre has taken it over. Only for its owner, and only if a source or a mirror sends it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? FollowsOriginal { get; init; }

    /// <summary>What returns if it follows again. Only for its owner, and only while it can.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public OriginalToFollowResponse? OriginalToFollow { get; init; }

    /// <summary>The translations that are not shown, because the original has changed. Only for its owner.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<TextResponse>? WaitingTranslations { get; init; }

    /// <summary>The owner's other updates that may have what was removed here. Only for its owner.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<UpdateId>? SimilarUpdates { get; init; }

    /// <summary>Your id for the post. Only under <c>/v1/external-updates</c>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ExternalId { get; init; }

    /// <summary>True once it is taken over, withdrawn or erased here. Only under <c>/v1/external-updates</c>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Locked { get; init; }

    /// <summary>What a <c>PUT</c> under <c>/v1/external-updates</c> did.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public MirrorResult? Result { get; init; }

    /// <summary>Where people read a public update.</summary>
    public static string PagePathOf(UpdateId id) => $"/updates/{id}.html";

    /// <summary>Its files; null for none.</summary>
    public static ImmutableArray<AttachedFileResponse>? FilesOf(UpdateContent content) =>
        content.Files.IsDefaultOrEmpty ? null : [.. content.Files.Select(AttachedFileResponse.From)];

    /// <summary>Its films and sound; null for none.</summary>
    public static ImmutableArray<MediaRecord>? MediaOf(UpdateContent content) =>
        content.Media.IsDefaultOrEmpty ? null : [.. content.Media.Select(MediaRecord.From)];

    public static UpdateResponse From(UpdateView view) =>
        new(
            Id: view.Id,
            State: view.State,
            Revision: view.Revision,
            Owner: view.Owner,
            Texts: [.. view.Content.Texts.Select(TextResponse.From)],
            Topics: view.Content.Topics,
            Tags: view.Content.Tags,
            Networks: view.Content.Networks,
            Audience: view.Content.Audience,
            Picture: view.Content.Picture,
            Pictures: UpdatePictureRecord.AllOf(view.Content),
            Byline: view.Content.Byline,
            Redactions: [.. view.Redactions.Select(RedactionResponse.From)],
            Centres: ConsentResponse.ConsentsOfCentres(view.Centres),
            Members: ConsentResponse.ConsentsOfMembers(view.Centres),
            OwnerKind: ConsentResponse.KindOfOwner(view.Centres),
            Origin: view.Imported is null ? Origin.Native : Origin.Imported,
            Created: view.Created,
            PublishAt: view.PublishAt,
            Missed: view.Missed,
            Published: view.Published,
            Revised: view.Revised,
            Withdrawn: view.Withdrawn,
            Reason: view.Reason,
            Source: view.Source is { } source ? SourceResponse.From(source) : null,
            Imported: view.Imported is { } imported
                ? new(imported.Source, imported.Link, imported.HasMorePictures)
                : null,
            MergedInto: view.MergedInto,
            Page: view.State == UpdateState.Published && view.Content.Audience == Audience.Public
                ? PagePathOf(view.Id)
                : null,
            Files: FilesOf(view.Content),
            Media: MediaOf(view.Content),
            Material: MaterialRecord.From(view.Content.Material),
            RemovedFrom: NetworkRemovalResponse.From(view.Removals)
        )
        {
            Activity = view.Announces?.Activity,
            Consultation = view.Announces?.Consultation,
            OriginalUrl = view.Content.OriginalUrl,
            OriginalDate = view.Content.OriginalDate,
            ChangedOriginal = view.ChangedOriginal is { } original ? ChangedOriginalResponse.From(original) : null,
            FollowsOriginal = view.FollowsOriginal,
            OriginalToFollow = view.OriginalToFollow is { } content ? OriginalToFollowResponse.From(content) : null,
            WaitingTranslations = view.WaitingTranslations.IsEmpty
                ? null
                : [.. view.WaitingTranslations.Select(TextResponse.From)],
            SimilarUpdates = view.SimilarToReview.IsEmpty ? null : view.SimilarToReview,
            Tag = EntityTag.Of(view.Version, view.Full ? Full : null),
        };
}

/// <summary>A revision of an update. <c>redacted</c> lists the languages whose texts were erased.</summary>
internal sealed record RevisionResponse(
    int Number,
    DateTimeOffset At,
    PersonId? Person,
    OrganisationId? Organisation,
    ImmutableArray<TextResponse> Texts,
    ImmutableArray<string> Redacted,
    ImmutableArray<string> Topics,
    ImmutableArray<string> Tags,
    ImmutableArray<NetworkId> Networks,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        ImmutableArray<UpdatePictureRecord>? Pictures,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Byline,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ImmutableArray<AttachedFileResponse>? Files
)
{
    public static RevisionResponse From(UpdateRevision revision) =>
        new(
            Number: revision.Number,
            At: revision.At,
            Person: revision.Person,
            Organisation: revision.Organisation,
            Texts: [.. revision.Content.Texts.Select(TextResponse.From)],
            Redacted: revision.Redacted,
            Topics: revision.Content.Topics,
            Tags: revision.Content.Tags,
            Networks: revision.Content.Networks,
            Pictures: UpdatePictureRecord.AllOf(revision.Content),
            Byline: revision.Content.Byline,
            Files: UpdateResponse.FilesOf(revision.Content)
        );
}
