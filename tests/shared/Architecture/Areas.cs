using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Architecture;

/// <summary>The folders in which the projects group their concepts. An area is no part of a namespace.</summary>
internal static class Areas
{
    /// <summary>From the bottom up.</summary>
    public static IReadOnlyList<string> All { get; } =
    ["Shared", "Media", "Organisations", "News", "Consultations", "Activities", "Delivery", "Administration"];

    /// <summary>The folders that a project has for a concept.</summary>
    public static IEnumerable<string> FoldersOf(string project, string concept) =>
        All.Select(area => Path.Combine(Repository.Root, project, area, concept)).Where(Directory.Exists);
}
