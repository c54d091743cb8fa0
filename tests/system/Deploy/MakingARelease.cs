using System.Diagnostics;
using System.Runtime.Versioning;

namespace NetworkBackend.Tests.Deploy;

/// <summary>
/// The script in a small repository, with a program in place of the .NET SDK that writes one golden file.
/// </summary>
[UnsupportedOSPlatform("windows")]
[Trait("Size", "long")]
public sealed class MakingARelease
{
    private readonly string _folder = Databases.CreateFolder();

    private async Task<string> Run(string program, params string[] arguments)
    {
        ProcessStartInfo start = new(program, arguments)
        {
            WorkingDirectory = _folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment["PATH"] = $"{_folder}/bin:{Environment.GetEnvironmentVariable("PATH")}";
        foreach (var who in new[] { "AUTHOR", "COMMITTER" })
        {
            start.Environment[$"GIT_{who}_NAME"] = "Release";
            start.Environment[$"GIT_{who}_EMAIL"] = "release@example.org";
        }

        using var run = System.Diagnostics.Process.Start(start)!;
        var errors = run.StandardError.ReadToEndAsync();
        var said = await run.StandardOutput.ReadToEndAsync();
        await run.WaitForExitAsync();
        return $"{run.ExitCode} {said}{await errors}".Trim();
    }

    private async Task Prepare(string notes)
    {
        foreach (
            var (file, text) in new[]
            {
                (".gitignore", "/bin\n/artifacts\n"),
                ("Directory.Build.props", "<Version>1.2.0</Version>\n"),
                ("deploy/compose.yaml", "image: network-backend:1.2.0\n"),
                ("deploy/kubernetes/silos.yaml", "image: network-backend:1.2.0\n"),
                ("clients/typescript/package.json", """{ "version": "1.2.0" }"""),
                ("docs/releases.md", notes),
                ("tests/Releases/1.1.0/data", "then"),
                ("bin/dotnet", "#!/bin/sh\nmkdir -p tests/Releases/1.2.0 && echo now >tests/Releases/1.2.0/data\n"),
                ("deploy/release.sh", await File.ReadAllTextAsync(Path.Combine(DeploymentFile.Root, "release.sh"))),
                ("deploy/testing/record.sh", await File.ReadAllTextAsync($"{DeploymentFile.Root}/testing/record.sh")),
            }
        )
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Path.Combine(_folder, file))!);
            await File.WriteAllTextAsync(Path.Combine(_folder, file), text);
        }

        File.SetUnixFileMode(Path.Combine(_folder, "bin/dotnet"), UnixFileMode.UserRead | UnixFileMode.UserExecute);
        Assert.StartsWith("0", await Run("git", "init", "-q"), StringComparison.Ordinal);
        await Run("git", "add", ".");
        await Run("git", "commit", "-q", "-m", "Begin");
        await RecordPassedTests();
    }

    private async Task RecordPassedTests()
    {
        const string Steps = """
            root=$PWD work=$(mktemp -d)
            . deploy/testing/record.sh
            for run in usual rest long packages; do begin_record $run false && record_pass; done
            """;
        Assert.Equal("0", await Run("env", "-i", "PATH=/usr/bin:/bin", "bash", "-c", Steps));
    }

    [Theory]
    [InlineData("rm -r artifacts/runs/rest", "bash .ci/run")]
    [InlineData("rm artifacts/runs/long/passed", "bash deploy/test.sh --long")]
    [InlineData("sed -i 's/ on .*/ on another/' artifacts/runs/packages/subject", "bash deploy/test.sh --packages")]
    [InlineData("touch new && git add new && git commit -qm More", "bash .ci/run")]
    [InlineData("touch new && git add new && git commit -qm 'Release 1.2.0'", "bash .ci/run")]
    public async Task a_release_needs_all_tests_to_have_passed_on_its_commit_and_machine(string change, string lacking)
    {
        await Prepare("# Releases\n\n## 1.2.0\n\n- Courses.\n");
        Assert.Equal("0", await Run("bash", "-c", change));

        var printed = await Run("bash", "deploy/release.sh", "1.3.0");

        Assert.StartsWith("1 These must first pass", printed, StringComparison.Ordinal);
        Assert.Contains(lacking, printed, StringComparison.Ordinal);
        Assert.Equal("0", await Run("git", "tag"));
    }

    [Fact]
    public async Task a_release_stops_if_writing_the_golden_files_changes_another_file()
    {
        await Prepare("# Releases\n\n## 1.2.0\n\n- Courses.\n");
        var sdk = Path.Combine(_folder, "bin/dotnet");
        File.SetUnixFileMode(sdk, File.GetUnixFileMode(sdk) | UnixFileMode.UserWrite);
        await File.AppendAllTextAsync(sdk, "echo more >>deploy/compose.yaml\n");

        Assert.EndsWith(
            "deploy/compose.yaml",
            await Run("bash", "deploy/release.sh", "1.3.0"),
            StringComparison.Ordinal
        );
        Assert.Equal("0 Begin", await Run("git", "log", "--format=%s"));
    }

    [Fact]
    public async Task no_package_is_built_from_a_release_before_0_16_0()
    {
        await ReleaseWithStandInPackage();
        await Run("git", "mv", "tests/Releases/1.2.0", "tests/Releases/0.15.0");
        await Run("git", "commit", "-q", "-m", "Renumber the release");

        var printed = await Run("bash", "deploy/package.sh", "--release", "--deb", "--to", "packages");

        Assert.Matches("^1 The newest release, 0.15.0, .* leave out --release", printed);
        Assert.Empty(Directory.GetFileSystemEntries(Path.Combine(_folder, "packages")));
    }

    [Fact]
    public async Task the_release_script_tags_the_release_with_its_notes_and_begins_the_next_version()
    {
        await Prepare(
            "# Releases\n\n## 1.2.0\n\nThis version is not released yet.\n\n"
                + "- Courses.\n\n### For centres\n\n- Seats.\n\n## Upgrade steps\n\n- Stop first.\n"
        );

        Assert.StartsWith("0", await Run("bash", "deploy/release.sh", "1.3.0"), StringComparison.Ordinal);

        Assert.Equal("0 Begin 1.3.0\nRelease 1.2.0\nBegin", await Run("git", "log", "--format=%s"));
        var notes = await Run("git", "tag", "-l", "v1.2.0", "--format=%(contents)");
        Assert.Contains("1.2.0\n\n- Courses.\n\n### For centres\n\n- Seats.", notes, StringComparison.Ordinal);
        Assert.DoesNotContain("- Stop first.", notes, StringComparison.Ordinal);
        Assert.Equal(await Run("git", "rev-parse", "v1.2.0^{commit}"), await Run("cat", "tests/Releases/1.2.0/commit"));
        Assert.Equal("0 now", await Run("git", "show", "v1.2.0:tests/Releases/1.2.0/data"));
        Assert.All(
            [
                "deploy/compose.yaml",
                "deploy/kubernetes/silos.yaml",
                "Directory.Build.props",
                "clients/typescript/package.json",
            ],
            it => Assert.Contains("1.3.0", File.ReadAllText(Path.Combine(_folder, it)), StringComparison.Ordinal)
        );

        await Run("git", "tag", "-d", "v1.2.0");
        Assert.StartsWith(
            "0 v1.2.0 is set",
            await Run("bash", "deploy/release.sh", "--tags"),
            StringComparison.Ordinal
        );
        Assert.Equal("0", await Run("bash", "deploy/release.sh", "--tags"));
    }

    [Fact]
    public async Task no_tag_is_made_if_the_tests_of_the_golden_files_fail()
    {
        await Prepare("# Releases\n\n## 1.2.0\n\n- Courses.\n");
        var sdk = Path.Combine(_folder, "bin/dotnet");
        File.SetUnixFileMode(sdk, File.GetUnixFileMode(sdk) | UnixFileMode.UserWrite);
        await File.AppendAllTextAsync(sdk, "case \"$*\" in *Tests.Releases*) exit 1 ;; esac\n");

        Assert.StartsWith("1", await Run("bash", "deploy/release.sh", "1.3.0"), StringComparison.Ordinal);
        Assert.Equal("0", await Run("git", "tag"));
    }

    [Fact]
    public async Task the_release_script_also_tags_earlier_untagged_releases_with_the_notes_of_their_commit()
    {
        await Prepare("# Releases\n\n## 1.1.0\n\n- Feeds.\n");
        await File.WriteAllTextAsync(
            Path.Combine(_folder, "tests/Releases/1.1.0/commit"),
            (await Run("git", "rev-parse", "HEAD"))[2..]
        );
        await File.WriteAllTextAsync(Path.Combine(_folder, "docs/releases.md"), "## 1.2.0\n\n- Courses.\n");
        await Run("git", "add", ".");
        await Run("git", "commit", "-q", "-m", "Replace the news");
        await RecordPassedTests();

        await Run("bash", "deploy/release.sh", "1.3.0");

        Assert.Equal("0 v1.1.0\nv1.2.0", await Run("git", "tag"));
        Assert.Equal("0 1.1.0\n\n- Feeds.", await Run("git", "tag", "-l", "v1.1.0", "--format=%(contents)"));
        Assert.Equal("0 1.2.0\n\n- Courses.", await Run("git", "tag", "-l", "v1.2.0", "--format=%(contents)"));
    }

    [Fact]
    public async Task a_release_whose_commit_has_no_release_page_is_tagged_with_its_number()
    {
        await Prepare("# Releases\n");
        await Run("git", "rm", "-q", "docs/releases.md");
        await Run("git", "commit", "-q", "-m", "Remove the page");
        await File.WriteAllTextAsync(
            Path.Combine(_folder, "tests/Releases/1.1.0/commit"),
            (await Run("git", "rev-parse", "HEAD"))[2..]
        );

        await Run("bash", "deploy/release.sh", "--tags");

        Assert.Equal("0 1.1.0", await Run("git", "tag", "-l", "v1.1.0", "--format=%(contents)"));
    }

    [ProgramFact("/usr/bin/dpkg-deb")]
    public async Task the_package_script_builds_the_latest_release_with_checksum_and_notes_in_a_clone_without_tags()
    {
        await ReleaseWithStandInPackage();
        await Run("git", "clone", "-q", "--no-tags", ".", "clone");
        Assert.Equal("0", await Run("git", "-C", "clone", "tag"));
        File.Copy(Path.Combine(_folder, "deploy/package.sh"), Path.Combine(_folder, "package.sh"));

        // An upgrade can begin at the commit of a release, whose files do not name that release yet.
        foreach (var start in new[] { "origin/HEAD", "origin/HEAD~2", "origin/HEAD~3" })
        {
            var steps = $"""
                cd clone && rm -rf artifacts && git checkout -qf {start} && cp ../package.sh deploy/
                bash deploy/package.sh --release --deb && cd artifacts/packages
                sha256sum --check *.sha256 && cat *.deb *.md
                """;
            Assert.EndsWith(
                "1.2.0.deb: OK\n--deb <Version>1.2.0</Version>\n# Recovery network backend 1.2.0\n\n- Courses."
                    + "\n\n## Upgrade steps\n\n- Stop first.",
                await Run("bash", "-ec", steps),
                StringComparison.Ordinal
            );
        }
    }

    [Fact]
    public async Task a_shallow_clone_is_told_to_fetch_the_latest_release()
    {
        await ReleaseWithStandInPackage();
        await Run("git", "clone", "-q", "--depth", "1", "--no-tags", $"file://{_folder}", "clone");

        var printed = await Run("bash", "clone/deploy/package.sh", "--release");

        Assert.Matches("^1 .*git fetch --unshallow$", printed);
    }

    /// <summary>
    /// Releases 1.2.0 with a script that packs its option and version, and then commits the real script.
    /// </summary>
    private async Task ReleaseWithStandInPackage()
    {
        await Prepare(
            "# Releases\n\n## 1.2.0\n\n- [Courses](concepts.md#glossary).\n\n"
                + "## Upgrade steps\n\n- Stop first.\n\n## Rollback\n\n- Restore.\n"
        );
        var script = Path.Combine(_folder, "deploy/package.sh");
        await File.WriteAllTextAsync(
            script,
            """mkdir "$3" && echo "$1 $(cat "${0%/*}/../Directory.Build.props")" >"$3/1.2.0.deb" """
        );
        File.Copy(Path.Combine(DeploymentFile.Root, "program.sh"), Path.Combine(_folder, "deploy/program.sh"));
        await Run("git", "add", ".");
        await Run("git", "commit", "-q", "-m", "Add the scripts");
        await RecordPassedTests();
        await Run("bash", "deploy/release.sh", "1.3.0");

        File.Copy(Path.Combine(DeploymentFile.Root, "package.sh"), script, overwrite: true);
        await Run("git", "commit", "-q", "-am", "Change the script");
        var sdk = Path.Combine(_folder, "bin/dotnet");
        File.SetUnixFileMode(sdk, File.GetUnixFileMode(sdk) | UnixFileMode.UserWrite);
        await File.WriteAllTextAsync(sdk, "#!/bin/sh\necho 10.0.100\n");
    }

    [Fact]
    public async Task a_relative_backup_folder_keeps_its_meaning_when_the_script_first_builds_the_server()
    {
        await Prepare("# Releases\n");
        var sdk = Path.Combine(_folder, "bin/dotnet");
        File.SetUnixFileMode(sdk, File.GetUnixFileMode(sdk) | UnixFileMode.UserWrite);
        await File.WriteAllTextAsync(
            sdk,
            """
            #!/bin/bash
            case $1 in
              --list-sdks) echo 10.0.100 ;;
              publish) mkdir "${*: -1}" ;;
              *) realpath "${*: -1}" ;;
            esac
            """
        );
        var steps = $$"""
            cp {{DeploymentFile.Root}}/{backup,program}.sh deploy/
            mkdir api grains grains.interfaces lib silo web deploy/demo elsewhere
            touch global.json .editorconfig BannedSymbols.txt
            cd elsewhere && env -u BUILT_PROGRAM bash ../deploy/backup.sh --to backup
            """;

        Assert.EndsWith("/elsewhere/backup", await Run("bash", "-ec", steps), StringComparison.Ordinal);
    }

    [Fact]
    public async Task the_packed_manuals_commands_and_links_work_inside_the_archive()
    {
        await Prepare("# Releases\n");
        await File.WriteAllTextAsync(
            Path.Combine(_folder, "bin/dotnet"),
            """
            #!/bin/bash
            case $1 in
              --list-sdks) [ -e network-backend-1.2.0.tar.gz ] || echo 10.0.100 ;;
              msbuild) echo 1.2.0 ;;
              publish) mkdir "$4" && echo "$@" >"$4/NetworkBackend.Api.deps.json" ;;
              pack) mkdir "$6" && touch "$6/network-backend.1.2.0.nupkg" ;;
              *) echo "$@" ;;
            esac
            """
        );
        var printed = await Run("bash", Path.Combine(DeploymentFile.Root, "package.sh"), "--to", ".");
        Assert.StartsWith("0", printed, StringComparison.Ordinal);
        Assert.Equal("0", await Run("tar", "-xzf", "network-backend-1.2.0.tar.gz"));

        Assert.EndsWith(
            "/network-backend-1.2.0/NetworkBackend.Api.dll --verify",
            await Run("bash", "network-backend-1.2.0/deploy/run.sh", "--verify"),
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            "0",
            await Run("bash", "network-backend-1.2.0/deploy/cluster.sh", "--help"),
            StringComparison.Ordinal
        );

        Assert.True(File.Exists(Path.Combine(_folder, "network-backend-1.2.0/licences/NOTICES.txt")));
        ArchivedManual manual = new(Path.Combine(_folder, "network-backend-1.2.0"));
        Assert.Empty(manual.MissingFiles);
        Assert.Empty(manual.CommandsForAClone);
        Assert.Empty(manual.BrokenLinks);
        Assert.Empty(manual.LostHeadings);

        const string Options = "network-backend-1.2.0/NetworkBackend.Api.deps.json";
        Assert.DoesNotMatch("linux-x64|ReadyToRun", await Run("cat", Options));
        Assert.Matches(
            "-r linux-x64 .*PublishReadyToRun=true",
            await Run("tar", "-xzOf", "network-backend-1.2.0-linux-x64.tar.gz", Options)
        );
        if (File.Exists("/usr/bin/dpkg-deb"))
        {
            var contents = await Run("dpkg-deb", "--contents", "network-backend_1.2.0_amd64.deb");
            Assert.Contains("./usr/bin/network-backend-admin", contents, StringComparison.Ordinal);
            Assert.DoesNotMatch(@" \./(etc|var)/", contents);
        }
    }

    [Fact]
    public async Task the_notices_include_a_licence_text_for_every_server_library()
    {
        var dependencies = Path.Combine(AppContext.BaseDirectory, "NetworkBackend.Api.deps.json");
        Assert.Equal("0", await Run("bash", Path.Combine(DeploymentFile.Root, "notices.sh"), dependencies, "."));

        var notices = await File.ReadAllTextAsync(Path.Combine(_folder, "NOTICES.txt"));
        Assert.Matches("(?s)GeoNames.*Markdig.*Copyright Alexandre Mutel", notices);
        Assert.True(File.Exists(Path.Combine(_folder, "Markdig/BSD-2-Clause.txt")));
        Assert.True(File.Exists(Path.Combine(_folder, "PdfPig/Apache-2.0.txt")));
    }

    [Theory]
    [InlineData("# Releases\n")]
    [InlineData("# Releases\n\n## 1.2.0\n\nThis version is not released yet.\n\n")]
    public async Task a_release_without_notes_or_with_a_lower_next_version_changes_nothing(string page)
    {
        await Prepare(page);

        Assert.Contains(
            "Write the notes first",
            await Run("bash", "deploy/release.sh", "1.3.0"),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "does not come after",
            await Run("bash", "deploy/release.sh", "1.1.9"),
            StringComparison.Ordinal
        );

        Assert.Equal("0 Begin", await Run("git", "log", "--format=%s"));
    }
}
