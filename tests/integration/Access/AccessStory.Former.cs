using NetworkBackend.Keys;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Access;

/// <summary>Those who have a link from staff, and those who once had access.</summary>
public sealed partial class AccessStory
{
    private string ActivityPath => $"/v1/activities/{_names["activity"]}";

    private async Task<Asking[]> CreateLinkHolders()
    {
        using var organiser = await Visitor.SignInAt(gateway, _names["home"]);
        await organiser.Open($"/desk/{_names["home"]}/aktiviteter/{_names["activity"]}/folk");
        await organiser.Follow("Egen lenke");
        await organiser.Press("Vis personens egen lenke", ("hvem", _names["registration"]));
        var seatCode = organiser.Page.QuerySelector("li input[readonly]")!.GetAttribute("value")!.Split('/')[^1];

        var formerVolunteer = await CreateVolunteer("former door link");
        await gateway.Operator.Post($"{ActivityPath}/organisers/{_names["left"]}/leave", null).IsStatus(200);
        return
        [
            new("seat link", null, "", _names["home"], seatCode),
            await CreateVolunteer("door link"),
            new("former link", null, "", _names["home"], _replacedCode),
            formerVolunteer,
        ];
    }

    private async Task<Asking[]> CreateFormerStaff()
    {
        var key = await gateway.IssueKeyFor(_names["home"], "leader");
        await gateway.Operator.Delete($"/v1/keys/{KeyId.In(key.Key!)}").IsStatus(204);
        using var signedOut = await Visitor.SignInAt(gateway, _names["home"], "leader");
        var cookies = signedOut.Cookies;
        await signedOut.Open($"/desk/{_names["home"]}/meg");
        await signedOut.Press("Logg ut");
        return
        [
            new("former key", key.Key, "", _names["home"], null),
            new("former session", null, cookies, _names["home"], null),
            await CreateFormerPartner(),
            await SignInLeader("former organiser", _names["left"]),
        ];
    }

    private async Task<Asking> CreateVolunteer(string name)
    {
        var link = (await gateway.Operator.Post($"{ActivityPath}/door-link", null)).IsStatus(201).Text("link");
        using Visitor volunteer = new(gateway.Public.Http.BaseAddress!);
        await volunteer.Send(
            new(HttpMethod.Post, link) { Content = new FormUrlEncodedContent([new("knapp", "apne")]) }
        );
        return new(name, null, volunteer.CookiesFor(link), _names["home"], link.Split('/')[^1]);
    }

    private async Task<Asking> CreateFormerPartner()
    {
        var municipality = await gateway.CreateMember();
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
                            partners = (object[])[new { id = _names["partner"], role = "commissioner" }, .. more],
                        },
                    },
                    IfMatch.Any
                )
                .IsStatus(200);

        await Partners(new { id = municipality, role = "co-organiser" });
        var leader = await SignInLeader("former partner", municipality);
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
