using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using NetworkBackend.Api.Centres;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Auth.Tokens;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Notifications;
using NetworkBackend.Persons;

namespace NetworkBackend.Api.Persons;

internal sealed class PersonEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new(
            "Persons",
            "People who act for an organisation. Visible only to themselves, to leaders of their organisations and to operators."
        );

    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/persons").InChapter(Chapter);
        group.MapPost("", Register).WithOperation(PersonOperations.RegisterPerson);
        group.MapMethods("/{id}", Endpoints.GetAndHeadMethods, Get).WithOperation(PersonOperations.GetPerson);
        group.MapPatch("/{id}", CorrectDetails).WithOperation(PersonOperations.CorrectPerson);
        group
            .MapMethods("/{id}/export", Endpoints.GetAndHeadMethods, ExportPersonalData)
            .WithOperation(PersonOperations.ExportPerson);
        group.MapPost("/{id}/erase", Erase).WithOperation(PersonOperations.ErasePerson);
        group.MapPost("/{id}/identities", LinkIdentity).WithOperation(PersonOperations.LinkIdentity);
        group.MapDelete("/{id}/identities/{issuer}", UnlinkIdentity).WithOperation(PersonOperations.UnlinkIdentity);
    }

    private static async Task<ApiResult<PersonResponse>> Get(
        PersonId id,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Person(id).Get(caller, cancellation)).ToResult(PersonResponse.From);

    private static async Task<ApiResult<PersonExportResponse>> ExportPersonalData(
        PersonId id,
        Page page,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var before = long.MaxValue;
        if (
            page.After is { } after
            && !long.TryParse(after, NumberStyles.None, CultureInfo.InvariantCulture, out before)
        )
        {
            return GatewayProblems.CursorInvalid;
        }

        var outcome = await grains.Person(id).GetDataExport(caller, before, page.Fetch, cancellation);
        return outcome.Succeeded ? PersonExportResponse.From(outcome.Value, page) : outcome.Refusal.ToProblem();
    }

    private static async Task<ApiResult<PersonResponse>> CorrectDetails(
        PersonId id,
        Write<PersonPatch> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (PersonRequest.IsInvalidEmail(write.Body.Email is { Length: > 0 } email ? email : null))
        {
            return PersonRequest.InvalidEmail;
        }

        var outcome = await grains
            .Person(id)
            .CorrectDetails(write.Command, new PersonCorrection(write.Body.Name, write.Body.Email), cancellation);
        return outcome.ToResult(PersonResponse.From);
    }

    private static async Task<ApiResult<PersonResponse>> Erase(
        PersonId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Person(id).Erase(write.Command, cancellation)).ToResult(PersonResponse.From);

    private static async Task<ApiResult<PersonResponse>> LinkIdentity(
        PersonId id,
        Write<IdentityRequest> write,
        TokenReader tokens,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var (claims, problem) = await tokens.Validate(write.Body.Token, cancellation);
        if (claims is null)
        {
            var isRefused = problem!.Status == StatusCodes.Status401Unauthorized;
            return isRefused ? IdentityRequest.InvalidTokenInBody with { Detail = problem.Detail } : problem;
        }

        if (claims.Issuer.About != IssuerKind.Persons)
        {
            return IdentityRequest.TokenBelongsToOrganisation;
        }

        var outcome = await grains
            .Person(id)
            .LinkIdentity(write.Command, claims.Issuer.Name, claims.Identity, cancellation);
        return outcome.ToResult(PersonResponse.From) with { Location = $"/v1/persons/{id}" };
    }

    private static async Task<ApiResult<NoContent>> UnlinkIdentity(
        PersonId id,
        string issuer,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        (await grains.Person(id).UnlinkIdentity(write.Command, issuer, cancellation)).ToResult(_ => NoContent.Instance);

    private static async Task<ApiResult<PersonResponse>> Register(
        Write<PersonRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (write.Body.HasInvalidEmail)
        {
            return PersonRequest.InvalidEmail;
        }

        var id = write.DeriveId<PersonId>("per");
        var outcome = await grains
            .Person(id)
            .Register(write.Command, new PersonDetails(write.Body.Name, write.Body.Email), cancellation);
        return outcome.ToResult(PersonResponse.From) with { Location = $"/v1/persons/{id}" };
    }
}

/// <summary>A person to register.</summary>
internal sealed partial record PersonRequest
{
    public static Problem InvalidEmail { get; } =
        new(
            422,
            "person.email",
            "Give a valid e-mail address, for example kari@senteret.example, or leave `email` out."
        );

    [StringLength(PersonDetailsLimits.Name, MinimumLength = 1)]
    public required string Name
    {
        get;
        init => field = TextCleaner.NormaliseName(value);
    }

    /// <summary>
    /// The e-mail address, for example <c>kari@senteret.example</c>. Formats such as
    /// <c>Kari &lt;kari@senteret.example&gt;</c> are accepted too.
    /// </summary>
    [StringLength(PersonDetailsLimits.Email)]
    public string? Email
    {
        get;
        init => field = value is null ? null : EmailAddress.Clean(value);
    }

    /// <summary>
    /// True if the e-mail address is syntactically invalid. Whether it exists is only known after sending a message.
    /// </summary>
    [JsonIgnore]
    public bool HasInvalidEmail => IsInvalidEmail(Email);

    /// <summary>True for an invalid e-mail address.</summary>
    public static bool IsInvalidEmail(string? email) => email is not null && !EmailPattern().IsMatch(email);

    [GeneratedRegex(@"^[^@\s.\p{C}]+(\.[^@\s.\p{C}]+)*@[^@\s.,\p{C}]+(\.[^@\s.,\p{C}]+)+\z")]
    private static partial Regex EmailPattern();
}

/// <summary>A correction of a person's details. Fields that are left out stay.</summary>
[FixedField("identities", "use POST …/identities")]
[FixedField("token", "use POST …/identities")]
internal sealed record PersonPatch : IMergePatch
{
    [StringLength(PersonDetailsLimits.Name, MinimumLength = 1)]
    public string? Name
    {
        get;
        init => field = value is null ? null : TextCleaner.NormaliseName(value);
    }

    /// <summary>An e-mail address; an empty string removes it.</summary>
    [StringLength(PersonDetailsLimits.Email)]
    public string? Email
    {
        get;
        init => field = value is null ? null : EmailAddress.Clean(value);
    }

    /// <summary>Leaves out the personal data.</summary>
    public override string ToString() => nameof(PersonPatch);
}

/// <summary>An identity to link to a person, so that they can sign in with it.</summary>
internal sealed record IdentityRequest
{
    public static Problem InvalidTokenInBody { get; } =
        new(
            422,
            "identity.token",
            "The token in the body is invalid; the response says why. Get a new one from its issuer, with this installation as the audience."
        );

    public static Problem TokenBelongsToOrganisation { get; } =
        new(
            422,
            "identity.not_a_person",
            "The token in the body belongs to an organisation. Send one from an issuer for persons."
        );

    /// <summary>A recent token from the issuer, with this installation as its audience.</summary>
    [StringLength(Credentials.MaxLength, MinimumLength = 1)]
    public required string Token { get; init; }

    /// <summary>Omits the token, so that it never ends up in logs.</summary>
    public override string ToString() => "IdentityRequest";
}

/// <summary>A linked identity: the issuer, and when it was linked.</summary>
internal sealed record IdentityResponse(string Issuer, DateTimeOffset Linked)
{
    public static IdentityResponse From(LinkedIdentity identity) => new(identity.Issuer, identity.Linked);
}

/// <summary>An organisation for which a person acts, and their role.</summary>
internal sealed record AuthorityResponse(OrganisationId Organisation, StaffRole Role);

/// <summary>A person.</summary>
internal sealed record PersonResponse(
    PersonId Id,
    string? Name,
    string? Email,
    ImmutableArray<AuthorityResponse> Authorities,
    ImmutableArray<IdentityResponse> Identities
) : IHasEntityTag, ISensitive
{
    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    public static PersonResponse From(PersonView view) =>
        new(
            view.Id,
            view.Details?.Name,
            view.Details?.Email,
            [
                .. view.Authorities.Select(authority => new AuthorityResponse(
                    authority.Organisation,
                    (StaffRole)authority.Role
                )),
            ],
            [.. view.Identities.Select(IdentityResponse.From)]
        )
        {
            Tag = EntityTag.Of(view.Version),
        };
}
