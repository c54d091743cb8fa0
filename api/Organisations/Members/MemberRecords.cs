using System.ComponentModel.DataAnnotations;
using System.Reflection;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.DerivedRecords;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Pictures;

namespace NetworkBackend.Api.Members;

/// <summary>The type of organisation.</summary>
internal enum MemberKind
{
    Municipality,
    HealthTrust,
    UserOrganisation,
    CarerOrganisation,
    CompetenceCentre,
    Education,
    StateAdministrator,
    Ngo,
    Centre,
}

/// <summary>A member organisation's profile, as its leaders write it.</summary>
[TextsOf<MemberProfile>]
internal sealed partial record MemberRequest : IBodyWithId
{
    /// <summary>Optional. If present, it must be the id in the URL.</summary>
    [StringLength(64)]
    public string? Id { get; init; }

    public required MemberKind Kind { get; init; }

    [StringLength(MemberProfileLimits.Name, MinimumLength = 1)]
    public required string Name
    {
        get;
        init => field = TextCleaner.NormaliseName(value);
    }

    /// <summary>
    /// The organisation number: nine digits, also with spaces, prefix and suffix: <c>910 000 004</c>,
    /// <c>NO 910 000 004 MVA</c>.
    /// </summary>
    [RegularExpression(
        @"^[\s.]*([Nn][Oo])?([\s.-]*[0-9]){9}[\s.]*([Mm][Vv][Aa])?[\s.]*$",
        ErrorMessage = "must be nine digits"
    )]
    [StringLength(40)]
    public string? OrganisationNumber
    {
        get;
        init => field = value is null ? null : TextCleaner.KeepDigits(value);
    }

    [RegularExpression(@"^\s*[0-9]{4}\s*$", ErrorMessage = "must be four digits")]
    [StringLength(20)]
    public string? Municipality
    {
        get;
        init => field = value is null ? null : TextCleaner.KeepDigits(value);
    }

    /// <summary>The first day on which the municipality number is valid.</summary>
    public DateOnly? MunicipalityFrom { get; init; }

    /// <summary>The last day on which the municipality number is valid.</summary>
    public DateOnly? MunicipalityTo { get; init; }

    /// <summary>
    /// The id of a picture of your organisation. Omit the field to keep the logo, or send an empty string to remove it.
    /// The former logo is erased, unless something else shows it.
    /// </summary>
    [RegularExpression("^(pic-[a-z0-9]{8,40})?$", ErrorMessage = "must be the id of a picture, or empty")]
    public string? Logo { get; init; }

    public MemberProfile ToProfile() =>
        AddTextsTo(
            new MemberProfile(
                EnumNames.ApiNameOf(Kind),
                Name,
                OrganisationNumber,
                Municipality,
                MunicipalityFrom,
                MunicipalityTo,
                Logo: Logo is null ? null : new(Logo)
            )
        );
}

/// <summary>A member organisation.</summary>
[TextsOf<MemberProfile>]
internal sealed partial record MemberResponse(
    OrganisationId Id,
    MemberKind Kind,
    string Name,
    string? OrganisationNumber,
    string? Municipality,
    DateOnly? MunicipalityFrom,
    DateOnly? MunicipalityTo
) : IHasEntityTag
{
    /// <summary>The id of the picture that is its logo.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PictureId? Logo { get; private init; }

    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    public static MemberResponse From(MemberView view) =>
        new MemberResponse(
            view.Id,
            EnumNames.Parse<MemberKind>(view.Profile.Kind),
            view.Profile.Name,
            view.Profile.OrganisationNumber,
            view.Profile.Municipality,
            view.Profile.MunicipalityFrom,
            view.Profile.MunicipalityTo
        )
        {
            Logo = view.Profile.Logo,
            Tag = EntityTag.Of(view.Version),
        }.WithTextsOf(view.Profile);
}

/// <summary>The filter for members.</summary>
internal sealed record MemberFilter(string? Kind, Page Page) : IBoundParameter, IEndpointParameterMetadataProvider
{
    public Problem? Problem => Page.Problem;

    public static ValueTask<MemberFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        return new(
            new MemberFilter(
                query.ReadEnum<MemberKind>("kind") is { } kind ? EnumNames.ApiNameOf(kind) : null,
                query.ReadPaginationParameters()
            )
        );
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentOptionalQueryParameter("kind", "Only organisations of this kind.", typeof(MemberKind));
        builder.DocumentPaginationParameters();
    }
}

/// <summary>
/// A change to a member organisation, as a JSON merge patch. Omitted fields stay the same, and lists are replaced as a
/// whole.
/// </summary>
[PatchOf<MemberRequest>(nameof(MemberRequest.Id))]
internal sealed partial record MemberPatch : IMergePatch
{
    /// <summary>
    /// The id of a picture of your organisation. Omit the field to keep the logo, or send an empty string to remove it.
    /// The former logo is erased, unless something else shows it.
    /// </summary>
    [RegularExpression("^(pic-[a-z0-9]{8,40})?$", ErrorMessage = "must be the id of a picture, or empty")]
    public string? Logo { get; init; }

    public MemberProfile ApplyAndConvertToProfile(MemberRequest current) =>
        (ApplyTo(current) with { Logo = Logo }).ToProfile();
}
