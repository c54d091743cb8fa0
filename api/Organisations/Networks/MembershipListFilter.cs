using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Callers;
using NetworkBackend.Networks;

namespace NetworkBackend.Api.Networks;

/// <summary>The filter and page of a list of memberships.</summary>
internal sealed record MembershipListFilter(MembershipState? State, MembershipRole? Role, Page Page)
    : IBound,
        IEndpointParameterMetadataProvider
{
    public Problem? Problem => Page.Problem;

    public MembershipFilter ToFilter(Caller by) =>
        new(State, Role is { } role ? EnumNames.Of(role) : null) { SeenBy = by };

    public static ValueTask<MembershipListFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        return new(
            new MembershipListFilter(
                query.Word<MembershipState>("state"),
                query.Word<MembershipRole>("role"),
                query.Page()
            )
        );
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.Takes("state", "Only memberships in this state.", typeof(MembershipState));
        builder.Takes("role", "Only memberships with this role.", typeof(MembershipRole));
        builder.TakesPage();
    }
}
