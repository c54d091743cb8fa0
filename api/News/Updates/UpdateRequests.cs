using System.ComponentModel.DataAnnotations;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Api.Minutes;
using NetworkBackend.Deadlines;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Files;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Updates;

/// <summary>A text in one language.</summary>
internal sealed record TextRecord
{
    /// <summary>The language tag (BCP 47).</summary>
    [OneOf("nb", "nn", "se", "en", "nb-x-lettlest")]
    public required string Language { get; init; }

    /// <summary>The title, as plain text.</summary>
    [StringLength(UpdateTextLimits.Title, MinimumLength = 1)]
    public required string Title
    {
        get;
        init => field = TextCleaner.ReplacePastedControlCharacters(value);
    }

    /// <summary>The body, as plain text or Markdown. Pasted text is accepted as it is.</summary>
    [StringLength(UpdateTextLimits.Body)]
    public required string Body { get; init; }

    public UpdateText ToText() => new(Language, Title, Body);
}

/// <summary>The text of an update in one language.</summary>
internal sealed record UpdateTextRequest
{
    /// <summary>The title, as plain text.</summary>
    [StringLength(UpdateTextLimits.Title, MinimumLength = 1)]
    public required string Title
    {
        get;
        init => field = TextCleaner.ReplacePastedControlCharacters(value);
    }

    /// <summary>The body, in Markdown.</summary>
    [StringLength(UpdateTextLimits.Body)]
    public required string Body { get; init; }

    /// <summary>
    /// True if the text says something else than before, so that the other centres have to accept it first. Otherwise
    /// it is a correction.
    /// </summary>
    public bool NewContent { get; init; }
}

/// <summary>A new update.</summary>
internal sealed record UpdateRequest : UpdateContentRequest
{
    public static Problem ScheduleOutOfScope { get; } =
        new(
            403,
            "update.schedule_out_of_scope",
            "The key's scopes allow writing updates, but not publishing them with `publishAt`. "
                + "Leave the field out, or use a key with the scope `updates.publish`."
        );

    public static Problem PublishOutOfScope => Explanations.ProblemForCode("update.publish_out_of_scope");

    public static Problem PublishAndScheduleConflict { get; } =
        GatewayProblems.Shape.WithErrors([
            new("$.publish", ImmutableArray.Create("must be left out or false if publishAt is there")),
        ]);

    /// <summary>
    /// The centre or member that owns the update. A member must name a network that has <c>membersPublish</c>.
    /// </summary>
    public required OrganisationId Owner { get; init; }

    /// <summary>
    /// The texts, one for each language. Omit it only to copy the text of the source, or of another update.
    /// </summary>
    [MinLength(1), MaxLength(5)]
    public ImmutableArray<TextRecord>? Texts { get; init; }

    /// <summary>The source of the text: an activity's minutes, or a part of its group work.</summary>
    public SourceRequest? Source { get; init; }

    /// <summary>
    /// True to publish the update at once. Otherwise it is a draft, which <c>POST …/publish</c> publishes.
    /// </summary>
    public bool Publish { get; init; }

    /// <summary>
    /// When to publish the update automatically, with an offset, or without one in Norwegian local time.
    /// </summary>
    [TimeInNorway]
    public string? PublishAt { get; init; }

    /// <summary>True to refuse the request if the update would have no body in any language.</summary>
    public bool RequireBody { get; init; }

    /// <summary>
    /// Another update of the owner, also a withdrawn one. Its content fills what you leave out or empty, and the copy
    /// of an update for members is for members too. Invitations and consents are not copied.
    /// </summary>
    public UpdateId? CopyOf { get; init; }

    public UpdateDraft ToDraft() =>
        ToDraftWithOwnerAndTexts(Owner, Texts ?? []) with
        {
            PublishAt = PublishAt is null ? null : TimeInNorwayAttribute.ParseMoment(PublishAt),
            Source = Source?.ToSource(),
            Publish = Publish,
            RequiresBody = RequireBody,
            CopyOf = CopyOf,
        };
}

/// <summary>
/// A change to an update, as a JSON merge patch. Omitted fields stay the same, and lists are replaced, except for
/// <c>inviteCentres</c>, which adds invitations.
/// </summary>
[FixedField("state", "use POST …/publish, PUT …/schedule or POST …/withdraw")]
[FixedField("publish", "use POST …/publish")]
[FixedField("publishAt", "use PUT …/schedule")]
[FixedField("source", "create a new update from the other source")]
[FixedField("copyOf", "use POST /v1/updates to make a copy")]
internal sealed record UpdatePatch : IMergePatch
{
    /// <summary>
    /// The texts in all languages. Those that you leave out are removed. To change one language only, use
    /// <c>PUT /v1/updates/{id}/texts/{language}</c>.
    /// </summary>
    [MinLength(1), MaxLength(5)]
    public ImmutableArray<TextRecord>? Texts { get; init; }

    /// <summary>All topics. Those that you leave out are removed.</summary>
    [MaxLength(10), Each(1, 64), Distinct]
    public ImmutableArray<string>? Topics { get; init; }

    /// <summary>All tags. Those that you leave out are removed.</summary>
    [MaxLength(UpdateContentLimits.TagsItems), Each(1, UpdateContentLimits.Tags), Distinct]
    public ImmutableArray<string>? Tags { get; init; }

    /// <summary>All networks in whose feeds it is. Those that you leave out are removed.</summary>
    [MaxLength(50), Distinct]
    public ImmutableArray<NetworkId>? Networks { get; init; }

    /// <summary>Further centres to invite. Earlier invitations stay.</summary>
    [MaxLength(200), Distinct]
    public ImmutableArray<OrganisationId>? InviteCentres { get; init; }

    /// <summary>Further member organisations to invite. Earlier invitations stay.</summary>
    [MaxLength(200), Distinct]
    public ImmutableArray<OrganisationId>? InviteMembers { get; init; }

    /// <summary>
    /// Centres and members to invite once more. The text must have changed since they said no. Other invitations stay.
    /// </summary>
    [MaxLength(200), Distinct]
    public ImmutableArray<OrganisationId>? AskAgain { get; init; }

    /// <summary>
    /// Who can read the published update. It cannot change after the publication, or after another centre was invited.
    /// </summary>
    [OneOf("public", "members")]
    public string? Audience { get; init; }

    /// <summary>
    /// The id of a picture of the owner, which replaces the first picture. An empty string removes the first picture.
    /// </summary>
    [RegularExpression("^(pic-[a-z0-9]{8,40})?$", ErrorMessage = "must be the id of a picture, or empty")]
    public string? Picture { get; init; }

    /// <summary>
    /// All pictures in their order. Those that you leave out are removed. Change either this or <c>picture</c>.
    /// </summary>
    [MaxLength(UpdatePicture.Most)]
    public ImmutableArray<UpdatePictureRecord>? Pictures { get; init; }

    /// <summary>Who wrote the update. An empty string removes the byline.</summary>
    [StringLength(UpdateContentLimits.Byline)]
    public string? Byline { get; init; }

    /// <summary>
    /// The ids of all its files. Those that you leave out are removed. A new version of a file takes the place of the
    /// old one.
    /// </summary>
    [MaxLength(20), Distinct]
    public ImmutableArray<FileId>? Files { get; init; }

    /// <summary>All films and sound. Those that you leave out are removed.</summary>
    [MaxLength(MediaLink.Most)]
    public ImmutableArray<MediaRecord>? Media { get; init; }

    /// <summary>Where it was first published. An empty string removes it.</summary>
    [StringLength(UpdateContentLimits.OriginalUrl)]
    public string? OriginalUrl { get; init; }

    /// <summary>
    /// When it was first published elsewhere. An empty string removes it. It cannot change after the publication.
    /// </summary>
    [OriginalDate]
    public string? OriginalDate { get; init; }

    /// <summary>The <c>number</c> of <c>changedOriginal</c>, to end the comparison with this change.</summary>
    public int? ComparedOriginal { get; init; }

    /// <summary>True to discard the <c>waitingTranslations</c> whose languages are not in <c>texts</c>.</summary>
    public bool? DiscardTranslations { get; init; }

    /// <summary>The kind of material.</summary>
    public MaterialPatch? Material { get; init; }

    /// <summary>False if the update is no material any more.</summary>
    public bool? IsMaterial { get; init; }

    /// <summary>
    /// True to erase permanently all texts, pictures and files that only earlier revisions and drafts have.
    /// </summary>
    public bool? EraseEarlier { get; init; }

    /// <summary>
    /// True to erase all files that earlier versions of the update showed and this one does not. Otherwise the owner
    /// can still open them.
    /// </summary>
    public bool? EraseOldFiles { get; init; }

    /// <summary>
    /// True if the update says something else than before. The names of other centres then return when they accept it.
    /// Otherwise it is a correction, and their names stay.
    /// </summary>
    public bool? NewContent { get; init; }

    /// <summary>True to refuse the request if the update would have no body in any language.</summary>
    public bool? RequireBody { get; init; }

    /// <summary>
    /// True to refuse a change of what other centres have accepted, unless <c>newContent</c> is sent.
    /// </summary>
    public bool? RequireChangeKind { get; init; }

    public UpdateChange ToChange() =>
        new(
            Texts is { } texts ? [.. texts.Select(text => text.ToText())] : null,
            Topics,
            Tags,
            Networks,
            InviteCentres,
            Audience is { } audience ? Enum.Parse<Audience>(audience, ignoreCase: true) : null,
            PictureId.TryFrom(Picture, out var picture) ? picture : null,
            Picture is ""
        )
        {
            Kind = ChangeKindOf(NewContent is true),
            InviteMembers = InviteMembers ?? [],
            AskAgain = AskAgain ?? [],
            Files = Files,
            Pictures = Pictures is { } pictures ? [.. pictures.Select(it => it.ToPicture())] : null,
            Byline = Byline,
            Media = Media is { } media ? [.. media.Select(it => it.ToLink())] : null,
            Material = IsMaterial is false ? null : Material?.ToMaterial(),
            OriginalUrl = OriginalUrl,
            OriginalDate = OriginalDateAttribute.Parse(OriginalDate),
            HasNoOriginalDate = OriginalDate is "",
            ComparedOriginal = ComparedOriginal,
            DiscardsTranslations = DiscardTranslations is true,
            IsNoMaterial = IsMaterial is false,
            KeepsForWhom = Material is { ForWhom: null },
            ErasesOldFiles = EraseOldFiles is true,
            ErasesEarlier = EraseEarlier is true,
            RequiresBody = RequireBody is true,
            IsKindUndecided = RequireChangeKind is true && NewContent is null,
        };

    public static UpdateChangeKind ChangeKindOf(bool isNew) =>
        isNew ? UpdateChangeKind.NewContent : UpdateChangeKind.Correction;
}

/// <summary>The scheduled publication of an update.</summary>
internal sealed record ScheduleRequest
{
    /// <summary>The time, with an offset, or without one in Norwegian local time.</summary>
    [TimeInNorway]
    public required string PublishAt { get; init; }

    public Moment ParsePublishTime() => TimeInNorwayAttribute.ParseMoment(PublishAt);
}

/// <summary>The reason for withdrawing an update.</summary>
internal sealed record WithdrawRequest
{
    [StringLength(CommandTextLimits.WithdrawalReason, MinimumLength = 1)]
    public required string Reason { get; init; }
}

/// <summary>The update into which an imported one is merged.</summary>
internal sealed record MergeRequest
{
    /// <summary>The published update of the same centre with the same content.</summary>
    public required UpdateId Into { get; init; }
}

/// <summary>Texts to erase permanently, everywhere. The reason remains visible to readers of the update.</summary>
internal sealed record RedactRequest
{
    /// <summary>The number of the revision with the texts.</summary>
    [Range(1, int.MaxValue)]
    public required int Revision { get; init; }

    /// <summary>The reason. It must not repeat the erased content.</summary>
    [StringLength(CommandTextLimits.RedactionReason, MinimumLength = 1)]
    public required string Reason { get; init; }

    /// <summary>The languages of the texts. Omit it for all.</summary>
    [MinLength(1), MaxLength(5), Each(1, 64), Distinct]
    public ImmutableArray<string>? Languages { get; init; }

    public RedactionRequest ToRedaction() => new(Revision, Languages ?? [], Reason);
}

/// <summary>A centre's answer to an invitation to co-publish an update.</summary>
internal sealed record ConsentRequest
{
    public required ConsentAnswer Answer { get; init; }

    /// <summary>
    /// Words for the owner, such as a condition. Only the owner and the centre itself see them. They replace earlier
    /// ones.
    /// </summary>
    [StringLength(InvitationAnswerLimits.Comment)]
    public string? Comment { get; init; }
}
