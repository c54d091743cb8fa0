using System.Reflection;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace NetworkBackend.Tests.Storage;

/// <summary>
/// A row for each of <see cref="Databases.OfThisRun"/>. The test gets the trait <c>Database=either</c>, by which
/// <c>--rest</c> repeats the usual run's cases on PostgreSQL.
/// </summary>
[TraitDiscoverer("NetworkBackend.Tests.Storage.EitherDatabaseTrait", "NetworkBackend.Tests.Shared")]
public sealed class OnDatabasesAttribute : DataAttribute, ITraitAttribute
{
    public override IEnumerable<object[]> GetData(MethodInfo testMethod) =>
        Databases.OfThisRun.Select(it => new object[] { it });
}

public sealed class EitherDatabaseTrait : ITraitDiscoverer
{
    public IEnumerable<KeyValuePair<string, string>> GetTraits(IAttributeInfo traitAttribute) =>
        [new("Database", "either")];
}
