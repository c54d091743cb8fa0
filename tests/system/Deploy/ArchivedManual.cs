using System.Text.RegularExpressions;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Deploy;

/// <summary>The faults that a reader would meet who has only the unpacked archive.</summary>
internal sealed partial class ArchivedManual(string archive)
{
    /// <summary>Scripts and deployment files that a page names, and the archive lacks.</summary>
    public IEnumerable<string> MissingFiles =>
        from page in Pages
        from Match file in DeployedFile().Matches(File.ReadAllText(page))
        where
            !Path.Exists(Path.Combine(archive, file.Value)) && !Path.Exists(Path.Combine(archive, "deploy", file.Value))
        select $"{page}: {file.Value}";

    public IEnumerable<string> CommandsForAClone =>
        from page in Pages
        from Match command in CommandForAClone().Matches(File.ReadAllText(page))
        select $"{page}: {command.Value}";

    public IEnumerable<string> BrokenLinks =>
        from page in Pages
        from Match link in LinkedFile().Matches(Code().Replace(File.ReadAllText(page), ""))
        where !Path.Exists(Path.Combine(Path.GetDirectoryName(page)!, link.Value))
        select $"{page}: {link.Value}";

    /// <summary>
    /// Unit tests check the repository's links to headings, so those links work here if no heading is lost.
    /// </summary>
    public IEnumerable<string> LostHeadings =>
        from page in Pages
        let original = Path.Combine(Repository.Root, Path.GetRelativePath(archive, page))
        from heading in File.ReadLines(original).Where(it => it.StartsWith('#')).Except(File.ReadLines(page))
        select $"{page}: {heading}";

    private string[] Pages =>
        [
            Path.Combine(archive, "SECURITY.md"),
            .. Directory.GetFiles(Path.Combine(archive, "deploy"), "README.md", SearchOption.AllDirectories),
            .. Directory.GetFiles(Path.Combine(archive, "docs"), "*.md", SearchOption.AllDirectories),
        ];

    // The operator creates deploy/secrets/, and deploy/demo/ is described as source code.
    [GeneratedRegex(@"\bdeploy/(?!secrets/|demo/)[\w./-]*\w|[\w-]+\.sh\b")]
    private static partial Regex DeployedFile();

    [GeneratedRegex(@"\.ci/run|\bgit [a-z-]+|\bdotnet (build|test|publish)\b")]
    private static partial Regex CommandForAClone();

    [GeneratedRegex(@"(?<=\]\()(?!https?:)[^)#\s]+")]
    private static partial Regex LinkedFile();

    [GeneratedRegex(@"^```.*?^```|`[^`\n]*`", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex Code();
}
