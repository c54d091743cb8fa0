using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Networks;

namespace NetworkBackend.Api.Networks;

/// <summary>The filter and page of a list of memberships.</summary>
internal sealed record MembershipListFilter(MembershipState? State, MembershipRole? Role, Page Page)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public Problem? Problem => Page.Problem;

    public MembershipFilter ToFilter(Caller by) =>
        new(State, Role is { } role ? EnumNames.ApiNameOf(role) : null) { SeenBy = by };

    public static ValueTask<MembershipListFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        return new(
            new MembershipListFilter(
                query.ReadEnum<MembershipState>("state"),
                query.ReadEnum<MembershipRole>("role"),
                query.ReadPaginationParameters()
            )
        );
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentOptionalQueryParameter("state", "Only memberships in this state.", typeof(MembershipState));
        builder.DocumentOptionalQueryParameter("role", "Only memberships with this role.", typeof(MembershipRole));
        builder.DocumentPaginationParameters();
    }
}
