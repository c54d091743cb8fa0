using NetworkBackend.Silo.Demo;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Demo;

public class ReadingADemoFile
{
    [Fact]
    public async Task the_demo_file_has_invented_content_only_for_example_centres()
    {
        var demo = await DemoFile.Read(SiloHost.WholeDemoFile, CancellationToken.None);
        string[] inExamples =
        [
            .. demo.Centres.Where(it => it.Hours is not null).Select(it => it.Id),
            .. demo.Offerings!.Select(it => it.Centre),
            .. demo
                .Updates.Where(it => it.Published is null)
                .SelectMany(it => (string[])[it.Owner, .. it.JointWith ?? [], .. it.Invited ?? []]),
            .. demo.Activities!.Where(it => it.DaysAhead is not null)
                .SelectMany(it => it.Organisers!.Concat(it.Invited ?? [])),
            .. demo.Consultations!.Where(it => it.Deadline is null).SelectMany(it => it.Centres),
        ];

        Assert.Equal(demo.Examples.ToHashSet(), [.. inExamples]);
        Assert.All(demo.Centres, it =>
            Assert.Equal(it.Example, it.Name.StartsWith("Eksempel", StringComparison.Ordinal))
        );
        Assert.All(demo.Updates.Where(it => inExamples.Contains(it.Owner)), it => Assert.NotNull(it.English));
        Assert.Equal("Samling", demo.MarkTitleIfExample("sagatun", "Samling"));
    }

    [Theory]
    [InlineData("{}", "it has no centres")]
    [InlineData("""{ "extends": "missing.json" }""", "missing.json' cannot be read")]
    [InlineData("""{ "extends": "own.json" }""", "extends a file that extends another")]
    public async Task an_invalid_demo_file_is_refused_with_the_cause(string content, string message)
    {
        var folder = Directory.CreateTempSubdirectory("demo-");
        var file = Path.Combine(folder.FullName, "own.json");
        await File.WriteAllTextAsync(file, content);
        var refused = await Assert.ThrowsAsync<SiloRefusedException>(() => DemoFile.Read(file, CancellationToken.None));
        folder.Delete(recursive: true);

        Assert.Contains(message, refused.Message, StringComparison.Ordinal);
    }
}
