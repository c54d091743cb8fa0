namespace NetworkBackend.Tests.Releases;

/// <summary>An oral hearing whose parties change.</summary>
internal sealed partial class GoldenStory
{
    private async Task RecordChangedParties()
    {
        var path = await Send(
            "/v1/consultations",
            new
            {
                kind = "oral-hearing",
                owner = "kbt",
                title = "Budsjettet",
                issuer = "Stortinget",
                deadline = Later,
                heldAt = Later,
                topics = new[] { "hope" },
            }
        );
        var quorum = new { atLeast = 1, ifMissed = "do-not-submit" };
        await Send(HttpMethod.Post, $"{path}/open");
        await Send(
            HttpMethod.Post,
            $"{path}/response",
            new
            {
                lead = "kbt",
                centres = new[] { "varres" },
                quorum,
            }
        );
        await Send(HttpMethod.Put, $"{path}/response/centres/sagatun");
        await Send(HttpMethod.Delete, $"{path}/response/centres/sagatun");
        await Send(HttpMethod.Put, $"{path}/response/centres/sagatun");
        await Send(HttpMethod.Put, $"{path}/response/speakers", new { speakers = new[] { "varres" } });
        await Send(HttpMethod.Put, $"{path}/response/lead", new { lead = "sagatun" });
        using var leader = await SignInAtDesk("Tone Nordmann", "leader");
        await leader.Open($"/desk/kbt/svar/{path.Split('/')[^1]}");
        await leader.Press("Det er greit");
        await leader.Press("Vi trekker oss");
        await RecordChangedHeadline();

        await leader.Open("/desk/kbt/svar/ny");
        await leader.Press("Lagre", ("tittel", "Ettervern"), ("fra", "Departementet"), ("frist", "2099-03-01"));
        await leader.Press("Be om signaturer", ("tekst-del", "Vi ber om mer tid."), ("med", "varres"));
        await leader.Press("Ta med", ("ny-part", "sagatun"));
        await leader.Press("Gi svar", ("svar", "SignExcept"), ("ord", "Helst et helt år."));
        await leader.Press("Lag det ferdige svaret");
        await leader.Press("Åpne teksten igjen");
        await leader.Press("Lag det ferdige svaret");
    }

    private async Task RecordChangedHeadline()
    {
        var opEd = new
        {
            kind = "op-ed",
            owner = "kbt",
            title = "Flere sentre",
            issuer = "Avisa",
            deadline = Later,
        };
        var path = await Send("/v1/consultations", opEd);
        var quorum = new { atLeast = 1, ifMissed = "do-not-submit" };
        var sections = new[] { new { title = "Kronikken", text = "Vi trenger flere." } };
        await Send(HttpMethod.Post, $"{path}/open");
        await Send(
            HttpMethod.Post,
            $"{path}/response",
            new
            {
                lead = "kbt",
                centres = new[] { "varres" },
                quorum,
                sections,
            }
        );
        await Send(HttpMethod.Post, $"{path}/response/signing");
        await Send(HttpMethod.Put, $"{path}/response/verdicts/varres", new { verdict = "abstain" });
        await Send(HttpMethod.Post, $"{path}/response/reopen", new { reason = "Ny overskrift" });
        await Send(HttpMethod.Patch, path, new { title = "Et senter i hver by" });
    }
}
