using NetworkBackend.Keys;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Access;

/// <summary>Those who have a link from staff, and those who once had access.</summary>
public sealed partial class AccessStory
{
    private string ActivityPath => $"/v1/activities/{names["activity"]}";

    private async Task<Asking[]> WithLinks()
    {
        using var organiser = await Visitor.For(gateway, names["home"]);
        await organiser.Open($"/desk/{names["home"]}/aktiviteter/{names["activity"]}/folk");
        await organiser.Follow("Egen lenke");
        await organiser.Press("Vis personens egen lenke", ("hvem", names["registration"]));
        var seatCode = organiser.Page.QuerySelector("li input[readonly]")!.GetAttribute("value")!.Split('/')[^1];

        var formerVolunteer = await Volunteer("former door link");
        await gateway.Operator.Post($"{ActivityPath}/organisers/{names["left"]}/leave", null).IsStatus(200);
        return
        [
            new("seat link", null, "", names["home"], seatCode),
            await Volunteer("door link"),
            new("former link", null, "", names["home"], replacedCode),
            formerVolunteer,
        ];
    }

    private async Task<Asking[]> Former()
    {
        var key = await gateway.KeyFor(names["home"], "leader");
        await gateway.Operator.Delete($"/v1/keys/{KeyId.In(key.Key!)}").IsStatus(204);
        using var signedOut = await Visitor.For(gateway, names["home"], "leader");
        var cookies = signedOut.Cookies;
        await signedOut.Open($"/desk/{names["home"]}/meg");
        await signedOut.Press("Logg ut");
        return
        [
            new("former key", key.Key, "", names["home"], null),
            new("former session", null, cookies, names["home"], null),
            await FormerPartner(),
            await Leader("former organiser", names["left"]),
        ];
    }

    private async Task<Asking> Volunteer(string name)
    {
        var link = (await gateway.Operator.Post($"{ActivityPath}/door-link", null)).IsStatus(201).Text("link");
        using Visitor volunteer = new(gateway.Public.Http.BaseAddress!);
        await volunteer.Send(
            new(HttpMethod.Post, link) { Content = new FormUrlEncodedContent([new("knapp", "apne")]) }
        );
        return new(name, null, volunteer.CookiesFor(link), names["home"], link.Split('/')[^1]);
    }

    private async Task<Asking> FormerPartner()
    {
        var municipality = await gateway.Member();
        async Task Partners(params object[] more) =>
            await gateway
                .Operator.Patch(
                    ActivityPath,
                    new
                    {
                        profile = new
                        {
                            kind = "course",
                            title = "Kurs",
                            partners = (object[])[new { id = names["partner"], role = "commissioner" }, .. more],
                        },
                    },
                    IfMatch.Any
                )
                .IsStatus(200);

        await Partners(new { id = municipality, role = "co-organiser" });
        var leader = await Leader("former partner", municipality);
        var sent = await gateway
            .Public.With(leader.Key)
            .Post(
                $"{ActivityPath}/registrations",
                new
                {
                    mode = "physical",
                    name = "Perolav Strand",
                    note = "Penicillinallergi",
                    externalId = "17",
                }
            );
        await Partners();
        return leader with { Code = sent.IsStatus(201).Text("privateLink").Split('/')[^1] };
    }
}
