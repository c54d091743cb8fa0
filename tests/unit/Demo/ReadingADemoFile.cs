using System.Text.Json;
using NetworkBackend.Silo.Demo;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Demo;

[Trait("Size", "rest")]
public class ReadingADemoFile
{
    [Fact]
    public async Task the_demo_file_has_invented_content_only_for_example_centres()
    {
        var demo = await DemoFile.Read(SiloHost.WholeDemoFile, "nb", CancellationToken.None);
        string[] inExamples =
        [
            .. demo.Centres.Where(it => it.Hours is not null).Select(it => it.Id),
            .. demo.Offerings!.Select(it => it.Centre),
            .. demo
                .Updates.Where(it => it.Published is null)
                .SelectMany(it => (string[])[it.Owner, .. it.JointWith ?? [], .. it.Invited ?? []]),
            .. demo.Activities!.Where(it => it.Period is null)
                .SelectMany(it => it.Organisers!.Concat(it.Invited ?? [])),
            .. demo.Consultations!.Where(it => it.Deadline is null).SelectMany(it => it.Centres),
        ];

        Assert.Equal(demo.Examples.ToHashSet(), [.. inExamples]);
        Assert.All(demo.Centres, it =>
            Assert.Equal(it.Example, it.Name.StartsWith("Eksempel", StringComparison.Ordinal))
        );
        Assert.All(demo.Updates, it => Assert.NotNull(it.English));
        Assert.Equal("Samling.", demo.AppendNoticeIfExample("sagatun", "Samling.", "nb"));
        Assert.Equal("Tea.\n\nThis is a made-up example.", demo.AppendNoticeIfExample("eksempel-midt", "Tea.\n", "en"));
    }

    [Theory, InlineData("en"), InlineData("nb")]
    public async Task the_demos_activities_and_responses_have_the_chosen_language_and_no_slash(string language)
    {
        var demo = await DemoFile.Read(SiloHost.WholeDemoFile, language, CancellationToken.None);
        var titles = demo.Activities!.Select(it => it.Title).Concat(demo.Consultations!.Select(it => it.Title));

        Assert.All(titles, it => Assert.Equal(language, it.Language));
        Assert.DoesNotContain(" / ", JsonSerializer.Serialize(demo), StringComparison.Ordinal);
    }

    [Fact]
    public async Task the_whole_demo_has_no_response_in_the_name_of_a_real_centre()
    {
        var demo = await DemoFile.Read(SiloHost.WholeDemoFile, "en", CancellationToken.None);

        Assert.Equal(3, demo.Consultations!.Count);
        Assert.Empty(demo.Consultations.SelectMany(it => it.Centres).Except(demo.Examples));
    }

    [Fact]
    public async Task a_title_without_translations_stays_norwegian_in_an_english_demo()
    {
        var demo = await ReadOwnFile(
            """
            { "organisations": [{ "id": "ks", "kind": "ngo", "name": "KS", "summary": { "nb": "Bare bokmål" } }],
              "activities": [{ "id": "a", "kind": "course", "title": "Kurs", "state": "held", "interested": 5 }] }
            """
        );

        Assert.Equal(new DemoText("Kurs", "nb"), demo.Activities!.Single().Title);
        Assert.Equal("Bare bokmål", demo.Organisations.Single().Summary);
    }

    [Theory]
    [InlineData("{}", "it has no centres")]
    [InlineData("""{ "extends": "missing.json" }""", "missing.json' cannot be read")]
    [InlineData("""{ "extends": "own.json" }""", "extends a file that extends another")]
    [InlineData("""{ "leader": { "sv": "Ledare" } }""", "a text with translations needs")]
    public async Task an_invalid_demo_file_is_refused_with_the_cause(string content, string message)
    {
        var refused = await Assert.ThrowsAsync<SiloRefusedException>(() => ReadOwnFile(content));

        Assert.Contains(message, refused.Message, StringComparison.Ordinal);
    }

    private static async Task<DemoFile> ReadOwnFile(string content)
    {
        var folder = Directory.CreateTempSubdirectory("demo-");
        try
        {
            var file = Path.Combine(folder.FullName, "own.json");
            await File.WriteAllTextAsync(file, content);
            return await DemoFile.Read(file, "en", CancellationToken.None);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
