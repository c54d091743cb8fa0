using NetworkBackend.Changes;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Ids;
using NetworkBackend.Pictures;

namespace NetworkBackend.Members;

/// <summary>The id of a centre or member organisation, which share one id space. A slug, e.g. <c>kbt</c>.</summary>
[GenerateSerializer, Immutable, Alias("organisation-id"), SlugFormat("kbt")]
public readonly partial record struct OrganisationId(string Value);

/// <summary>A member organisation's profile.</summary>
/// <param name="Kind">One of <c>municipality health-trust user-organisation carer-organisation competence-centre
/// education state-administrator ngo centre</c>.</param>
/// <param name="OrganisationNumber">Nine digits with a modulus-11 check digit, without spaces.</param>
/// <param name="Municipality">The municipality number: four digits as text, with its leading zero.</param>
/// <param name="MunicipalityFrom">The first day on which that number applies; null if unknown or unlimited.</param>
/// <param name="MunicipalityTo">The last day on which it applies; null if unknown or unlimited.</param>
/// <param name="Summary">What the organisation does. A change erases the earlier text.</param>
/// <param name="Site">The URL of its website.</param>
/// <param name="RecoveryContacts">
/// Its recovery contacts, and how to reach them. A change erases the earlier text.
/// </param>
/// <param name="Logo">Its logo. In a change, null keeps the current one and an empty id removes it.</param>
/// <param name="Telephone">The number that people ring about its activities. A change erases the earlier one.</param>
[GenerateSerializer, Immutable, Alias("member-profile")]
public sealed partial record MemberProfile(
    string Kind,
    [Text(200, ErasedBy.Nothing, Public = true)] string Name,
    string? OrganisationNumber,
    string? Municipality,
    DateOnly? MunicipalityFrom = null,
    DateOnly? MunicipalityTo = null,
    [Text(2000, ErasedBy.Change, Kind = TextKind.Paragraphs, Public = true, KeptIfOmitted = true)]
        string? Summary = null,
    [Text(2000, ErasedBy.Change, Kind = TextKind.Url, Public = true, KeptIfOmitted = true)] string? Site = null,
    [Text(4000, ErasedBy.Change, Kind = TextKind.Paragraphs, Public = true, KeptIfOmitted = true)]
        string? RecoveryContacts = null,
    PictureId? Logo = null,
    [Text(40, ErasedBy.Change, Kind = TextKind.Telephone, Public = true, KeptIfOmitted = true)] string? Telephone = null
);

/// <summary>A member organisation, as returned to callers.</summary>
/// <param name="Version">Increases with every change.</param>
[GenerateSerializer, Immutable, Alias("member-view")]
public sealed partial record MemberView(OrganisationId Id, long Version, MemberProfile Profile)
{
    /// <summary>Its changes, as the API reports them.</summary>
    public static ChangedThing Changes { get; } = new("member", "/v1/members/{id}", "member.changed", "member.created");
}
