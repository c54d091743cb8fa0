using System.Collections.Concurrent;

namespace NetworkBackend.Api.Http.Auth;

/// <summary>The operations of all concepts, and the permissions that follow from them.</summary>
internal sealed class ApiOperations(IEnumerable<Operation> all)
{
    private readonly ConcurrentDictionary<Role, ImmutableArray<string>> _permissions = [];

    public ImmutableArray<Operation> All { get; } = [.. all];

    /// <summary>The permissions of all operations.</summary>
    public IReadOnlyList<string> Permissions { get; } = DistinctPermissionsOf(all);

    /// <summary>
    /// The permissions that a credential of this role can be limited to: those of all operations that its holder may
    /// call.
    /// </summary>
    public IReadOnlyList<string> GrantablePermissionsFor(Role role) => _permissions.GetOrAdd(
        role, holder => DistinctPermissionsOf(All.Where(it => it.Access.Allows(holder, isOwn: true) || (it.Access.Oneself && holder > Role.None))));

    private static ImmutableArray<string> DistinctPermissionsOf(IEnumerable<Operation> operations) =>
        [.. operations.SelectMany(it => new[] { it.Permission, it.PermissionForMore }).OfType<string>().Distinct().Order(StringComparer.Ordinal)];
}
