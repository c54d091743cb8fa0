using System.Net.Http.Json;
using System.Text.Json;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Backups;

/// <summary>A centre asks what is stored about it, and <c>deploy/export-centre.sh</c> saves that.</summary>
[Trait("Size", "long")]
public class GivingACentreItsData
{
    [Fact]
    public async Task the_centre_export_script_saves_every_page_including_non_public_data()
    {
        await using var home = await Installation.CreateEmpty(DatabaseKind.Sqlite);
        await using var server = await home.Start();
        await Story.PutCentre(server.Operator, "kbt");
        for (var number = 1; number <= 101; number++)
        {
            await server.Operator.PostAsJsonAsync(
                "/v1/updates",
                ExampleItems.Update("kbt", $"Utkast {number}", body: $"{new string('.', 1000)} Slutten på {number}")
            );
        }

        var file = await (
            await server.Operator.PostAsync(
                "/v1/files?owner=kbt&name=rapport.pdf",
                new ByteArrayContent("%PDF-1.4"u8.ToArray()) { Headers = { ContentType = new("application/pdf") } }
            )
        ).Content.ReadAsStringAsync();
        Assert.Contains("\"id\"", file, StringComparison.Ordinal);
        await server.Operator.PostAsJsonAsync(
            "/v1/updates",
            new
            {
                owner = "kbt",
                files = new[] { JsonDocument.Parse(file).RootElement.GetProperty("id").GetString() },
                texts = ExampleItems.InBokmal("Rapport", ""),
            }
        );

        var lastYear = TestClock.Now.Year - 1;
        var counts = new[] { new { period = $"{lastYear}-02", visits = 412 } };
        await server.Operator.PostAsJsonAsync("/v1/centres/kbt/visits", new { counts });

        var folder = Path.Combine(Databases.CreateFolder(), "kbt");
        string[] given = ["--url", $"{server.Address}", "--key-file", server.KeyFile];
        var (code, said) = await Installation.WaitForExit(
            Server.StartScript("export-centre.sh", ["--centre", "kbt", "--to", folder, .. given])
        );

        Assert.True(code == 0, said);
        var news = string.Concat(Directory.GetFiles(folder, "news*.json").Select(File.ReadAllText));
        Assert.All(Enumerable.Range(1, 101), number =>
            Assert.Contains($"\"Utkast {number}\"", news, StringComparison.Ordinal)
        );
        var whole = string.Concat(Directory.GetFiles(Path.Combine(folder, "news")).Select(File.ReadAllText));
        Assert.All(Enumerable.Range(1, 101), number =>
            Assert.Contains($"Slutten på {number}\"", whole, StringComparison.Ordinal)
        );
        Assert.Equal(
            "%PDF-1.4",
            await File.ReadAllTextAsync(Directory.GetFiles(Path.Combine(folder, "files"), "*-rapport.pdf").Single())
        );
        Assert.Contains(
            "centre.created",
            string.Concat(Directory.GetFiles(folder, "history*.json").Select(File.ReadAllText)),
            StringComparison.Ordinal
        );

        var visits = await File.ReadAllTextAsync(Path.Combine(folder, $"visits-{lastYear}.json"));
        Assert.Contains("\"visits\":412", visits, StringComparison.Ordinal);

        var (unknown, why) = await Installation.WaitForExit(
            Server.StartScript("export-centre.sh", ["--centre", "nobody", "--to", $"{folder}-2", .. given])
        );
        Assert.NotEqual(0, unknown);
        Assert.Contains("centre.not_found", why, StringComparison.Ordinal);
        Assert.False(Directory.Exists($"{folder}-2"));
    }
}
