namespace NetworkBackend.Tests.Releases;

internal sealed partial class GoldenStory
{
    private async Task RecordMembersInANetwork()
    {
        const string Path = "/v1/networks/medlemmenes";
        await Send(
            HttpMethod.Put,
            Path,
            new
            {
                kind = "regional",
                name = "Medlemmenes",
                contact = "Kari",
                membersPublish = true,
            },
            "If-None-Match"
        );
        await Send(
            HttpMethod.Put,
            Path,
            new
            {
                kind = "regional",
                name = "Medlemmenes",
                contact = "Sentralbordet",
            }
        );
        await Send(
            HttpMethod.Put,
            "/v1/members/laget",
            new
            {
                kind = "ngo",
                name = "Laget",
                recoveryContacts = "Kari",
            },
            "If-None-Match"
        );
        await Send(
            HttpMethod.Put,
            "/v1/members/laget",
            new
            {
                kind = "ngo",
                name = "Laget",
                recoveryContacts = "Styret",
            }
        );

        await Send(HttpMethod.Post, $"{Path}/invitations", new { member = "laget" });
        await Send(HttpMethod.Post, $"{Path}/members/laget/record-yes", new { takesPart = true });
        await Send(HttpMethod.Post, $"{Path}/members/laget/leave");

        var update = await SendAndReadId(
            HttpMethod.Post,
            "/v1/updates",
            new
            {
                owner = "laget",
                texts = Texts("Fra laget"),
                networks = new[] { "medlemmenes", "knutepunkt" },
                inviteMembers = new[] { "ks" },
                publish = true,
            }
        );
        await Send(HttpMethod.Post, $"/v1/networks/knutepunkt/updates/{update}/remove", new { reason = "Lokalt" });

        var activity = await SendAndReadId(
            HttpMethod.Post,
            "/v1/activities",
            new
            {
                owner = "kbt",
                network = "medlemmenes",
                kind = "seminar",
                title = "Med laget",
                format = "digital",
                period = "2020-01",
                pools = new { digital = new { } },
                inviteMembers = new[] { "laget" },
            }
        );
        await Send(HttpMethod.Post, $"/v1/activities/{activity}/organisers/laget/accept");
        await Send(HttpMethod.Post, $"/v1/activities/{activity}/confirm");
        await Send(HttpMethod.Post, $"{Path}/activities/{activity}/remove", new { reason = "Feil nettverk" });
        using var staff = await SignInAtDesk("Liv Nordmann", "editor");
        await staff.Open("/desk/kbt");
        await staff.Press("Greit, slett begrunnelsen");

        var offering = await SendAndReadId(
            HttpMethod.Post,
            "/v1/offerings",
            new
            {
                owner = "kbt",
                kind = "drop-in",
                access = "walk-in",
                texts = Texts("Tur"),
                shownIn = new[] { "knutepunkt" },
                publish = true,
            }
        );
        var consultation = await SendAndReadId(
            HttpMethod.Post,
            "/v1/consultations",
            new
            {
                owner = "kbt",
                network = "knutepunkt",
                title = "Fylkesplan",
                issuer = "Fylket",
                deadline = Later,
            }
        );
        foreach (var item in new[] { $"offerings/{offering}", $"consultations/{consultation}" })
        {
            await Send(HttpMethod.Post, $"/v1/networks/knutepunkt/{item}/remove", new { reason = "Lokalt" });
            await staff.Open("/desk/kbt");
            await staff.Press("Greit, slett begrunnelsen");
        }
    }
}
