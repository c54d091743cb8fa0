using System.Reflection;
using Xunit.Sdk;

namespace NetworkBackend.Tests.Storage;

/// <summary>A row for each of <see cref="Databases.OfThisRun"/>.</summary>
public sealed class OnDatabasesAttribute : DataAttribute
{
    public override IEnumerable<object[]> GetData(MethodInfo testMethod) =>
        Databases.OfThisRun.Select(it => new object[] { it });
}
