using System.ComponentModel.DataAnnotations;
using System.Text;
using System.Text.Json.Serialization;
using NetworkBackend.Api.DerivedRecords;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.OpeningHours;
using NetworkBackend.Pictures;

namespace NetworkBackend.Api.Centres;

/// <summary>A centre's profile, as its editors write it.</summary>
[TextsOf<CentreProfile>]
internal sealed partial record CentreRequest : IBodyWithId
{
    /// <summary>Optional. If present, it must be the id in the URL.</summary>
    [StringLength(64)]
    public string? Id { get; init; }

    public required CentreKind Kind { get; init; }

    [StringLength(CentreProfileLimits.Name, MinimumLength = 1)]
    public required string Name
    {
        get;
        init => field = TextCleaner.NormaliseName(value);
    }

    /// <summary>A description of its work.</summary>
    [StringLength(CentreProfileLimits.Summary)]
    public string? Summary { get; init; }

    /// <summary>Its location.</summary>
    [StringLength(CentreProfileLimits.Place)]
    public string? Place { get; init; }

    /// <summary>The region it serves.</summary>
    [StringLength(CentreProfileLimits.Region)]
    public string? Region { get; init; }

    /// <summary>The URL of its website.</summary>
    [
        StringLength(CentreProfileLimits.Site),
        RegularExpression(@"^https?://[^\s]+$", ErrorMessage = "must be an http or https address")
    ]
    public string? Site { get; init; }

    [MaxLength(CentreProfileLimits.DepartmentsItems), Each(1, CentreProfileLimits.Departments), Distinct]
    public ImmutableArray<string> Departments { get; init; } = [];

    /// <summary>What the centre stands for, one value in each item. Its page on the site lists them.</summary>
    [MaxLength(CentreProfileLimits.ValuesItems), Each(1, CentreProfileLimits.Values), Distinct]
    public ImmutableArray<string> Values { get; init; } = [];

    public BoardRecord? Board { get; init; }

    /// <summary>Its contact details. Omit the field to keep them, or send <c>{}</c> to remove them.</summary>
    public ContactRecord? Contact { get; init; }

    /// <summary>
    /// The id of one of its pictures. Omit the field to keep it, or send an empty string to remove it.
    /// </summary>
    [RegularExpression("^(pic-[a-z0-9]{8,40})?$", ErrorMessage = "must be the id of a picture, or empty")]
    public string? Picture { get; init; }

    /// <summary>
    /// The language that the centre writes in, which the desk offers first. Omit the field to keep it; the default is
    /// <c>nb</c>.
    /// </summary>
    [OneOf("nb", "nn")]
    public string? Language { get; init; }

    /// <summary>
    /// The id of a picture of your organisation. Omit the field to keep the logo, or send an empty string to remove it.
    /// The former logo is erased, unless something else shows it.
    /// </summary>
    [RegularExpression("^(pic-[a-z0-9]{8,40})?$", ErrorMessage = "must be the id of a picture, or empty")]
    public string? Logo { get; init; }

    public CentreProfile ToProfile() =>
        AddTextsTo(
            new CentreProfile(
                Kind: Kind,
                Name: Name,
                Summary: Summary,
                Place: Place,
                Region: Region,
                Site: Site,
                Departments: Departments,
                Values: Values,
                Board: Board?.ToBoard(),
                Contact: Contact?.ToContact(),
                Picture: Picture is null ? null : new(Picture),
                Language: Language,
                Logo: Logo is null ? null : new(Logo)
            )
        );
}

/// <summary>The texts of all earlier profiles are erased permanently. Correct the current one first.</summary>
internal sealed record RedactCentreRequest
{
    /// <summary>The reason, for the audit log. It must not repeat the erased content.</summary>
    [StringLength(CommandTextLimits.RedactionReason, MinimumLength = 1)]
    public required string Reason { get; init; }
}

/// <summary>The centre leaves all lists. Its URL and its history stay.</summary>
internal sealed record CloseCentreRequest
{
    /// <summary>The centre to go to instead, if there is one.</summary>
    public OrganisationId? Successor { get; init; }
}

/// <summary>A centre's contact details, without those of individuals.</summary>
[TextsOf<CentreContact>]
internal sealed partial record ContactRecord
{
    /// <summary>The phone number, as displayed. The opening hours have the same.</summary>
    [StringLength(CentreContactLimits.Telephone, MinimumLength = 1)]
    public string? Telephone { get; init; }

    /// <summary>The centre's e-mail address.</summary>
    [
        StringLength(CentreContactLimits.Email),
        RegularExpression(@"^[^@\s<>]+@[^@\s<>]+\.[^@\s<>]+$", ErrorMessage = "must be an e-mail address")
    ]
    public string? Email { get; init; }

    /// <summary>The street address, in one line. The opening hours have the same.</summary>
    [StringLength(CentreContactLimits.Address)]
    public string? Address { get; init; }

    /// <summary>
    /// The opening hours, in one line. The site shows this text only for a centre without weekly times.
    /// </summary>
    [StringLength(CentreContactLimits.OpeningHours)]
    public string? OpeningHours { get; init; }

    public CentreContact ToContact() => AddTextsTo(new CentreContact(Telephone, Email, Address, OpeningHours));

    public static ContactRecord? From(CentreContact? contact)
    {
        if (contact is null)
        {
            return null;
        }

        return new ContactRecord
        {
            Telephone = contact.Telephone,
            Email = contact.Email,
            Address = contact.Address,
            OpeningHours = contact.OpeningHours,
        }.WithTextsOf(contact);
    }
}

/// <summary>The state of a board's term.</summary>
internal enum BoardState
{
    InOffice,
    TermOver,
}

/// <summary>The elected users who govern a centre.</summary>
[TextsOf<Board>]
internal sealed partial record BoardRecord
{
    /// <summary>The board's responsibilities.</summary>
    [StringLength(BoardLimits.Mandate)]
    public string? Mandate { get; init; }

    /// <summary>How many members the board has.</summary>
    [Range(0, 1000)]
    public int? Seats { get; init; }

    /// <summary>The last day of its term.</summary>
    public DateOnly? TermEnds { get; init; }

    /// <summary>Ignored. It follows from the last day, and is accepted so that you can send back a response.</summary>
    public BoardState? State { get; init; }

    public Board ToBoard() => AddTextsTo(new Board(Mandate, Seats, TermEnds));

    public static BoardRecord? From(Board? board, bool isTermOver)
    {
        if (board is null)
        {
            return null;
        }

        return new BoardRecord
        {
            Mandate = board.Mandate,
            Seats = board.Seats,
            TermEnds = board.TermEnds,
            State = isTermOver ? BoardState.TermOver : BoardState.InOffice,
        }.WithTextsOf(board);
    }
}

/// <summary>A centre. One that was closed has the time, and may have the centre to go to instead.</summary>
[TextsOf<CentreProfile>]
internal sealed partial record CentreResponse(
    OrganisationId Id,
    CentreKind Kind,
    string Name,
    string? Summary,
    string? Place,
    string? Region,
    string? Site,
    ImmutableArray<string> Departments,
    ImmutableArray<string> Values,
    BoardRecord? Board,
    ContactRecord? Contact,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] PictureId? Picture,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Language,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] DateTimeOffset? Closed,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] OrganisationId? Successor
) : IHasEntityTag
{
    /// <summary>The id of the picture that is its logo.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PictureId? Logo { get; private init; }

    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    /// <summary>
    /// The same centre with computed opening hours if nobody has written them as text. They change without a new
    /// version, so they show in the tag.
    /// </summary>
    public CentreResponse WithComputedHoursIfUnwritten(ImmutableArray<HoursLine> hours)
    {
        var hasWrittenHours = Contact?.OpeningHours is { Length: > 0 };
        if (hasWrittenHours || hours.FirstOrDefault(it => it.Centre == Id) is not { } computed)
        {
            return this;
        }

        var digest = EntityTag.Of(Encoding.UTF8.GetBytes(computed.Text)).Value[1..9];
        return this with
        {
            Contact = (Contact ?? new()) with { OpeningHours = computed.Text },
            Tag = new($"{Tag.Value[..^1]}-{digest}\""),
        };
    }

    /// <summary>A term that ends changes what is shown without a new version, so it shows in the tag.</summary>
    public static CentreResponse From(CentreView view)
    {
        var profile = view.Profile;
        return new CentreResponse(
            Id: view.Id,
            Kind: profile.Kind,
            Name: profile.Name,
            Summary: profile.Summary,
            Place: profile.Place,
            Region: profile.Region,
            Site: profile.Site,
            Departments: profile.Departments,
            Values: profile.Values,
            Board: BoardRecord.From(profile.Board, view.IsTermOver),
            Contact: ContactRecord.From(profile.Contact),
            Picture: profile.Picture,
            Language: profile.Language,
            Closed: view.Closing?.At,
            Successor: view.Closing?.Successor
        )
        {
            Logo = profile.Logo,
            Tag = EntityTag.Of(view.Version, view.IsTermOver ? "term-over" : null),
        }.WithTextsOf(profile);
    }
}
