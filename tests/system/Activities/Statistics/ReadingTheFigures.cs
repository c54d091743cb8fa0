using System.Text;

namespace NetworkBackend.Tests.Statistics;

/// <summary>What everybody may fetch of what was held.</summary>
[Collection("gateway")]
public class ReadingTheFigures(RunningGateway gateway)
{
    private const string Hostile = "=HYPERLINK(\"https://example.org\";\"Klikk, her\");@x";

    [PythonFact]
    public async Task the_attendance_csv_parses_in_other_programs_and_escapes_formulas()
    {
        var owner = await gateway.CreateCentre();
        var profile = await gateway.Operator.Get($"/v1/centres/{owner}");
        Assert.Equal(
            200,
            (
                await gateway.Operator.Put(
                    $"/v1/centres/{owner}",
                    new { kind = "local", name = Hostile },
                    ("If-Match", profile.Tag!)
                )
            ).Status
        );
        await Held(owner);

        var answer = await gateway.Public.Get($"/v1/evidence/attendance.csv?centre={owner}");

        Assert.Equal((200, "text/csv; charset=utf-8; header=present"), (answer.Status, answer.Header("Content-Type")));
        Assert.Contains("attendance.csv", answer.Header("Content-Disposition"), StringComparison.Ordinal);
        var rows = await PythonsCsv.Read(answer.Body);
        Assert.Equal(
            [
                "centre",
                "name",
                "year",
                "kind",
                "activities",
                "joint",
                "takenPhysical",
                "takenDigital",
                "attendedPhysical",
                "attendedDigital",
                "counted",
            ],
            rows[0]
        );
        Assert.Equal(
            [
                owner,
                "'=HYPERLINK(\"https://example.org\";\"Klikk, her\");'@x",
                "2022",
                "seminar",
                "1",
                "0",
                "0",
                "0",
                "0",
                "0",
                "0",
            ],
            Assert.Single(rows.Skip(1))
        );
        Assert.Equal(
            304,
            (
                await gateway.Public.Get($"/v1/evidence/attendance.csv?centre={owner}", ("If-None-Match", answer.Tag!))
            ).Status
        );
    }

    [Fact]
    public async Task attendance_figures_are_the_same_for_every_caller_and_available_as_json()
    {
        var owner = await gateway.CreateCentre();
        await Held(owner);
        var file = $"/v1/evidence/attendance.csv?centre={owner}&year=2022&kind=seminar";
        Assert.Equal((await gateway.Public.Get(file)).Body, (await gateway.Operator.Get(file)).Body);
        var item = Assert.Single((await gateway.Public.Get(file.Replace(".csv", "", StringComparison.Ordinal))).Items);
        Assert.Equal(
            (owner, 2022, 1),
            (
                item.GetProperty("centre").GetString(),
                item.GetProperty("year").GetInt32(),
                item.GetProperty("activities").GetInt32()
            )
        );
        Assert.Equal(1, Lines(await gateway.Public.Get($"/v1/evidence/attendance.csv?centre={owner}&year=2021")));
        await gateway.Public.Get("/v1/evidence/attendance.csv?year=sometime").IsProblem(400, "query.invalid");
    }

    [Fact]
    public async Task the_excel_variant_has_norwegian_headings_and_semicolons()
    {
        var owner = await gateway.CreateCentre();
        await Held(owner);
        var answer = await gateway.Public.Get($"/v1/evidence/attendance.csv?centre={owner}&for=excel");
        var lines = new UTF8Encoding(true).GetString(answer.Body).TrimStart('\uFEFF').Split("\r\n");
        Assert.Equal(
            "Senter;Navn;År;Type;Aktiviteter;Felles med andre;Påmeldt fysisk;Påmeldt digitalt;Møtt fysisk;Møtt digitalt;Aktiviteter med telling",
            lines[0]
        );
        Assert.Equal(
            [$"\"{owner}\"", "2022", "\"Fagdag\"", "1"],
            lines[1].Split(';').Where((_, i) => i is 0 or 2 or 3 or 4)
        );
        Assert.StartsWith("attachment", answer.Header("Content-Disposition"), StringComparison.Ordinal);
        await gateway.Public.Get("/v1/evidence/attendance.csv?for=numbers").IsProblem(400, "query.invalid");
    }

    private static int Lines(Reply answer) =>
        Encoding.UTF8.GetString(answer.Body).Split("\r\n", StringSplitOptions.RemoveEmptyEntries).Length;

    private async Task Held(string owner)
    {
        var proposed = await gateway.Operator.Post(
            "/v1/activities",
            ExampleItems.Activity(owner, title: "Fagdag", kind: "seminar", seats: 10, period: "2022-10")
        );
        Assert.Equal(201, proposed.Status);
        foreach (var step in new[] { "confirm", "hold" })
        {
            Assert.Equal(
                200,
                (await gateway.Operator.Post($"/v1/activities/{proposed.Text("id")}/{step}", null, IfMatch.Any)).Status
            );
        }
    }
}
