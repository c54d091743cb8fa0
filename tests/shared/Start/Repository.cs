using NetworkBackend.Tests.Architecture;

namespace NetworkBackend.Tests.Start;

/// <summary>The folder that all this was built from.</summary>
internal static class Repository
{
    public static string Root { get; } = Find(new(AppContext.BaseDirectory));

    /// <summary>
    /// The source files of the tests in a folder such as "Activities", whichever project they are in.
    /// </summary>
    public static IEnumerable<string> TestFiles(string folder) =>
        from project in new[] { "shared", "unit", "integration", "system" }
        from path in Areas
            .FoldersOf($"tests/{project}", folder)
            .DefaultIfEmpty(Path.Combine(Root, "tests", project, folder))
        where Directory.Exists(path)
        from file in Directory.EnumerateFiles(path, "*.cs", SearchOption.AllDirectories)
        select file;

    /// <summary>
    /// The C# files of a folder, without build output. Paths are relative to it, with slashes on every system.
    /// </summary>
    public static IEnumerable<string> SourceFiles(string folder) =>
        from file in Directory.EnumerateFiles(Path.Combine(Root, folder), "*.cs", SearchOption.AllDirectories)
        let path = Path.GetRelativePath(Path.Combine(Root, folder), file).Replace(Path.DirectorySeparatorChar, '/')
        where !path.Split('/').Any(it => it is "bin" or "obj")
        select path;

    private static string Find(DirectoryInfo folder) =>
        File.Exists(Path.Combine(folder.FullName, "NetworkBackend.sln")) ? folder.FullName : Find(folder.Parent!);
}
