using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Persons;

namespace NetworkBackend.Api.Centres;

/// <summary>A person's role in a centre.</summary>
internal enum StaffRole
{
    Reader = Role.Reader,
    Editor = Role.Editor,
    Leader = Role.Leader,
}

/// <summary>The role to give.</summary>
internal sealed record StaffRequest
{
    public required StaffRole Role { get; init; }
}

/// <summary>A person's role in a centre.</summary>
internal sealed record StaffResponse(PersonId Person, OrganisationId Centre, StaffRole Role) : ISensitive;

/// <summary>A member of a centre's staff, as returned to its staff.</summary>
internal sealed record ColleagueResponse(PersonId Person, string? Name, string? Email, StaffRole Role)
{
    public static ColleagueResponse From(StaffView view) =>
        new(view.Person, view.Details?.Name, view.Details?.Email, (StaffRole)view.Role);
}

/// <summary>A page of a centre's staff.</summary>
internal sealed record StaffListResponse(ImmutableArray<ColleagueResponse> Items, string? Next) : IPaged, ISensitive;

/// <summary>Whether an operator asks to be refused like everybody else if the centre would lose its last leader.</summary>
internal sealed record KeepLeader(bool IsRequired, Problem? Problem)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public static ValueTask<KeepLeader?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var isRequired = query.ReadEnum<BooleanParameter>("keepLeader") == BooleanParameter.True;
        return new(new KeepLeader(isRequired, query.CombinedErrorsProblem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.DocumentOptionalQueryParameter(
            "keepLeader",
            "true also keeps an operator from removing the centre's last leader. Nobody else can do that.",
            typeof(BooleanParameter)
        );
}

internal static class StaffEndpoints
{
    public static async Task<ApiResult<StaffListResponse>> List(
        OrganisationId id,
        Page page,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.PersonQueries.ListStaff(caller, id, page.After, page.Fetch, cancellation);
        if (!outcome.Succeeded)
        {
            return outcome.Refusal.ToProblem();
        }

        var list = page.ToListResponse(outcome.Value, it => it.Person.Value, ColleagueResponse.From);
        return new StaffListResponse(list.Items, list.Next);
    }

    public static async Task<ApiResult<StaffResponse>> SetRole(
        OrganisationId id,
        PersonId person,
        KeepLeader leader,
        Write<StaffRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains
            .Person(person)
            .ChangeRole(write.Command, new Authority(id, (Role)write.Body.Role), leader.IsRequired, cancellation);
        return outcome.ToResult(_ => new StaffResponse(person, id, write.Body.Role));
    }

    public static async Task<ApiResult<NoContent>> RemoveRole(
        OrganisationId id,
        PersonId person,
        KeepLeader leader,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains
            .Person(person)
            .ChangeRole(write.Command, new Authority(id, Role.None), leader.IsRequired, cancellation);
        return outcome.ToResult(_ => NoContent.Instance);
    }
}
