using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Clients;

/// <summary>
/// What makes clients out of the API's description, where <c>install.sh</c> has got it: openapi-typescript for
/// TypeScript, Kiota for C#.
/// </summary>
internal static class Generators
{
    public const string TypeScript = "TypeScript";
    public const string CSharp = "CSharp";

    /// <summary>By its language, the files that name the versions.</summary>
    private static readonly Dictionary<string, string[]> named = new()
    {
        [TypeScript] = ["package-lock.json"],
        [CSharp] = ["dotnet-tools.json", "project.xml"],
    };

    /// <summary>What somebody has written in a language.</summary>
    public static string Sources(string language) =>
        Path.Combine(Repository.Root, "tests", "system", "Clients", language);

    /// <summary>What was got for it.</summary>
    public static string Installed(string language) => Path.Combine(Repository.Root, "artifacts", "clients", language);

    /// <summary>True where it is here in the versions that are named now.</summary>
    public static bool AreHere(string language) =>
        named[language]
            .All(file =>
                Path.Combine(Installed(language), file) is var installed
                && File.Exists(installed)
                && File.ReadAllText(installed) == File.ReadAllText(Path.Combine(Sources(language), file))
            );
}

/// <summary>A test that makes a client, and is left out with a word where that cannot be done.</summary>
internal sealed class ClientFactAttribute : FactAttribute
{
    public ClientFactAttribute(string language) =>
        Skip = Generators.AreHere(language)
            ? null
            : $"what makes clients in {language} is not here (bash tests/system/Clients/install.sh)";
}
