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
        GatewayOnDatabase.Run(kind, gateway, async on =>
        {
            var without = await Seen(on, "Per Annen", "900 00 000", "m-2", Leaving.Stays);
            Assert.Equal(without, await Seen(on, "Kari Prøve", KarisNumber, "m-1", Leaving.Stays));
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
        RunningGateway on,
        string name,
        string phone,
        string number,
        Leaving leaving,
        int seats = 12
    )
    {
        var partner = await on.Member();
        var (editor, centre, there) = await RegisteringByName.Open(
            on,
            seats,
            new { id = partner, role = "co-organiser" }
        );
        var (municipality, writer) = (
            await on.KeyFor(partner, "editor"),
            await on.KeyFor(centre, "editor", "registrations.write")
        );
        using var participant = await on.SignUp(there, name, phone, "Går på metadon");
        var hers = (
            await editor.Post(
                $"{there}/registrations",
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
        var (askers, offices) = (on.Mailbox("nysgjerrig"), on.Mailbox("kommunen"));
        using var asker = await on.SignUp(there, "Kari", KarisNumber, "Er du her?");
        await asker.Press("Lagre det jeg har rettet", ("epost", askers));
        Note(
            await municipality.Post(
                $"{there}/registrations",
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
            Note(await writer.Post($"{there}/registrations", row));
        }

        seen.AddRange([(await on.Mail(askers)).Text, (await on.Mail(offices)).Text]);
        await Leave(participant, editor, $"{there}/registrations/{hers}", leaving);
        await asker.Open(asker.Path);
        seen.Add(asker.Text);
        Note(await municipality.Get($"{there}/registrations"));
        Note(await on.Public.Get(there));
        Note(await writer.Get($"/v1/activities?centre={centre}"));

        if (leaving == Leaving.Stays)
        {
            await PutOff(on, there);
            seen.Add((await on.Mail(askers, 2)).Text);
            await TakePlace(on, there);
            await Evaluate(on, there, participant);
            seen.AddRange([await Evaluate(on, there, asker), await Evaluate(on, there, asker)]);
            await editor.Post($"{there}/hold", null, IfMatch.Any).IsStatus(200);
            Note(await on.Public.Get($"/v1/evidence/attendance?centre={centre}"));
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
            await participant.Press(leaving == Leaving.SignsOff ? "Jeg kan ikke komme" : "Slett meg");
        }
    }

    /// <summary>
    /// Far ahead, because the e-mail about a change no longer asks for a choice once the activity has begun.
    /// </summary>
    private static async Task PutOff(RunningGateway on, string there)
    {
        var to = (await on.Operator.Get(there)).Text("format");
        await on
            .Operator.Post(
                $"{there}/shape",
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

    private static async Task TakePlace(RunningGateway on, string there)
    {
        await on.Begin(there);
        object plan = new
        {
            questions = new[] { new { key = "best" } },
            until = "2099-12-31T23:59",
            hiddenBelow = 3,
        };
        await on.Operator.Put($"{there}/evaluation", plan, ("If-None-Match", "*")).IsStatus(201);
    }

    private static async Task<string> Evaluate(RunningGateway on, string there, Visitor withLink)
    {
        using var visitor = await on.Visit($"/evaluering/{there.Split('/')[^1]}?lenke={withLink.Path.Split('/')[^1]}");
        await visitor.Press(visitor.Page.QuerySelector("main button")!.TextContent.Trim(), ("best", "Kaffen"));
        return $"{visitor.Status} {visitor.Text}";
    }

    /// <summary>Ids, names that the gateway numbers, codes and times.</summary>
    [GeneratedRegex(
        @"\b(act|reg)-[a-z0-9]+|\b[a-z]+-\d+\b|[0-9a-f]{40}|\d{4}-\d\d-\d\dT[\d:.]+|\d+\.\d+\.\d{4}|\d+\. [a-zæøå]+|kl\. [\d.–]+"
    )]
    private static partial Regex OfOneWorld();
}
