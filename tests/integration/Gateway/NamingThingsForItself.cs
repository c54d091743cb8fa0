using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Ids;
using NetworkBackend.Networks;

namespace NetworkBackend.Tests.Gateway;

/// <summary>
/// What goes out and in has the gateway's own records, so that a name inside can change and the API does not. Words are
/// the same inside.
/// </summary>
[Collection("gateway")]
public class NamingThingsForItself(RunningGateway gateway)
{
    [Fact]
    public void request_and_response_types_contain_no_grain_contract_records()
    {
        HashSet<Type> seen = [];
        foreach (var type in gateway.Endpoints.SelectMany(it => it.Metadata).SelectMany(Described))
        {
            Collect(type, seen);
        }

        Assert.Contains(seen, it => it.Name == "UpdateResponse");
        Assert.Contains(seen, it => it.Name == "CentreRequest");
        Assert.Empty(
            seen.Where(it => it.Assembly == typeof(OrganisationId).Assembly && !it.IsEnum && !IsId(it))
                .Select(it => it.FullName)
        );
    }

    [Fact]
    public void the_api_enum_of_member_kinds_matches_the_domains_kinds() =>
        Assert.Equal(Member.Kinds.Order(), EnumNames.ApiNamesOf(typeof(Api.Members.MemberKind)).Order());

    [Fact]
    public void the_api_enum_of_membership_roles_matches_the_domains_roles() =>
        Assert.Equal(
            Membership.AllowedRoles.Order(),
            EnumNames.ApiNamesOf(typeof(Api.Networks.MembershipRole)).Order()
        );

    private static IEnumerable<Type> Described(object metadata) =>
        metadata switch
        {
            IProducesResponseTypeMetadata { Type: { } type } => [type],
            IAcceptsMetadata { RequestType: { } type } => [type],
            _ => [],
        };

    private static void Collect(Type type, HashSet<Type> seen)
    {
        var inner = Nullable.GetUnderlyingType(type) ?? type;
        if (inner.IsGenericType)
        {
            foreach (var argument in inner.GetGenericArguments())
            {
                Collect(argument, seen);
            }
        }

        var isOurs = inner.Namespace?.StartsWith("NetworkBackend", StringComparison.Ordinal) == true;
        if (isOurs && seen.Add(inner) && !inner.IsEnum && !IsId(inner))
        {
            foreach (var property in Json.Options.GetTypeInfo(inner).Properties)
            {
                Collect(property.PropertyType, seen);
            }
        }
    }

    private static bool IsId(Type type) =>
        type.GetInterfaces().Any(it => it.IsGenericType && it.GetGenericTypeDefinition() == typeof(IId<>));
}
