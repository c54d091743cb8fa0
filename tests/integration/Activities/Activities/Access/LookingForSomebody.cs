using System.Text;
using System.Text.RegularExpressions;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities.Access;

/// <summary>
/// Two worlds that differ only in who one participant is. Outsiders look for Kari in both: somebody at the sign-up
/// form, a partner, and a key that only writes.
/// </summary>
[Collection("site")]
[Trait("Size", "rest")]
public partial class LookingForSomebody(RunningGateway gateway)
{
    private const string KarisNumber = "912 34 567";

    [Theory, OnDatabases]
    public Task outsiders_get_the_same_responses_whether_or_not_a_person_is_registered(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, gateway, async host =>
        {
            var without = await Seen(host, "Per Annen", "900 00 000", "m-2", Leaving.Stays);
            Assert.Equal(without, await Seen(host, "Kari Prøve", KarisNumber, "m-1", Leaving.Stays));
        });

    [Theory, InlineData(Leaving.SignsOff), InlineData(Leaving.ErasesHerself), InlineData(Leaving.IsTakenOff)]
    public async Task outsiders_cannot_detect_that_a_given_person_cancels_or_is_erased(Leaving leaving) =>
        Assert.Equal(
            await Seen(gateway, "Per Annen", "900 00 000", "m-2", leaving),
            await Seen(gateway, "Kari Prøve", KarisNumber, "m-1", leaving)
        );

    [Fact]
    public async Task outsiders_cannot_detect_that_a_given_person_frees_the_last_seat() =>
        Assert.Equal(
            await Seen(gateway, "Per Annen", "900 00 000", "m-2", Leaving.SignsOff, seats: 2),
            await Seen(gateway, "Kari Prøve", KarisNumber, "m-1", Leaving.SignsOff, seats: 2)
        );

    public enum Leaving
    {
        Stays,
        SignsOff,
        ErasesHerself,
        IsTakenOff,
    }

    /// <summary>Everything that the outsiders see, without ids and times.</summary>
    private static async Task<string> Seen(
        RunningGateway host,
        string name,
        string phone,
        string number,
        Leaving leaving,
        int seats = 12
    )
    {
        var partner = await host.CreateMember();
        var (editor, centre, path) = await RegisteringByName.Open(
            host,
            seats,
            new { id = partner, role = "co-organiser" }
        );
        var (municipality, writer) = (
            await host.IssueKeyFor(partner, "editor"),
            await host.IssueKeyFor(centre, "editor", "registrations.write")
        );
        using var participant = await host.SignUp(path, name, phone, "Går på metadon");
        var hers = (
            await editor.Post(
                $"{path}/registrations",
                new
                {
                    mode = "physical",
                    name,
                    phone,
                    externalId = number,
                }
            )
        ).IsStatus(200).Text("id");

        List<string> seen = [];
        void Note(Reply reply) =>
            seen.Add($"{reply.Status} {(reply.Status < 400 ? Encoding.UTF8.GetString(reply.Body) : reply.Said())}");
        var (askers, offices) = (host.Mailbox("nysgjerrig"), host.Mailbox("kommunen"));
        using var asker = await host.SignUp(path, "Kari", KarisNumber, "Er du her?");
        await asker.Press("Lagre det jeg har rettet", ("epost", askers));
        Note(
            await municipality.Post(
                $"{path}/registrations",
                new
                {
                    mode = "physical",
                    name = "Kari Prøve",
                    phone = KarisNumber,
                    email = offices,
                    externalId = "K",
                }
            )
        );
        foreach (
            var row in new object[]
            {
                new
                {
                    mode = "physical",
                    name = "Kari Prøve",
                    phone = KarisNumber,
                },
                new
                {
                    mode = "physical",
                    name = "Kari Prøve",
                    phone = KarisNumber,
                },
                new
                {
                    mode = "physical",
                    name = "Hvem som helst",
                    externalId = "m-1",
                },
            }
        )
        {
            Note(await writer.Post($"{path}/registrations", row));
        }

        seen.AddRange([(await host.WaitForMail(askers)).Text, (await host.WaitForMail(offices)).Text]);
        await Leave(participant, editor, $"{path}/registrations/{hers}", leaving);
        await asker.Open(asker.Path);
        seen.Add(asker.Text);
        Note(await municipality.Get($"{path}/registrations"));
        Note(await host.Public.Get(path));
        Note(await writer.Get($"/v1/activities?centre={centre}"));

        if (leaving == Leaving.Stays)
        {
            await PutOff(host, path);
            seen.Add((await host.WaitForMail(askers, 2)).Text);
            await TakePlace(host, path);
            await Evaluate(host, path, participant);
            seen.AddRange([await Evaluate(host, path, asker), await Evaluate(host, path, asker)]);
            await editor.Post($"{path}/hold", null, IfMatch.Any).IsStatus(200);
            Note(await host.Public.Get($"/v1/evidence/attendance?centre={centre}"));
        }

        return OfOneWorld().Replace(string.Join('\n', seen), "…");
    }

    private static async Task Leave(Visitor participant, Client editor, string place, Leaving leaving)
    {
        if (leaving == Leaving.IsTakenOff)
        {
            await editor.Post($"{place}/cancel", null).IsStatus(200);
        }
        else if (leaving != Leaving.Stays)
        {
            await participant.Press(leaving == Leaving.SignsOff ? "Meld meg av" : "Slett meg");
        }
    }

    /// <summary>
    /// Far ahead, because the e-mail about a change no longer asks for a choice once the activity has begun.
    /// </summary>
    private static async Task PutOff(RunningGateway host, string path)
    {
        var to = (await host.Operator.Get(path)).Text("format");
        await host
            .Operator.Post(
                $"{path}/shape",
                new
                {
                    to,
                    starts = "2099-06-01T10:00",
                    reason = "Ny dag",
                },
                IfMatch.Any
            )
            .IsStatus(200);
    }

    private static async Task TakePlace(RunningGateway host, string path)
    {
        await host.Begin(path);
        object plan = new
        {
            questions = new[] { new { key = "best" } },
            until = "2099-12-31T23:59",
            hiddenBelow = 3,
        };
        await host.Operator.Put($"{path}/evaluation", plan, ("If-None-Match", "*")).IsStatus(201);
    }

    private static async Task<string> Evaluate(RunningGateway host, string there, Visitor withLink)
    {
        using var visitor = await host.Visit(
            $"/evaluering/{there.Split('/')[^1]}?lenke={withLink.Path.Split('/')[^1]}"
        );
        await visitor.Press(visitor.Page.QuerySelector("main button")!.TextContent.Trim(), ("best", "Kaffen"));
        return $"{visitor.Status} {visitor.Text}";
    }

    /// <summary>Ids, names that the gateway numbers, codes and times.</summary>
    /// <remarks>A page's text can have no space between a month and «kl.».</remarks>
    [GeneratedRegex(
        @"\b(act|reg)-[a-z0-9]+|\b[a-z]+-\d+|[0-9a-f]{40}|(?<=participant=)[0-9a-f]{32}|\d{4}-\d\d-\d\dT[\d:.]+|\d+\.\d+\.\d{4}|\d+\. [a-zæøå]+?(?=kl\.|\b)|kl\. [\d.–]+"
    )]
    private static partial Regex OfOneWorld();
}
