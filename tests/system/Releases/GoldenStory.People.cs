using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text.Json;
using NetworkBackend.Tests.Files;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Releases;

/// <summary>
/// What the erasure of people and texts has to find in old data: participants by name, corrected minutes and notes,
/// pictures, pages.
/// </summary>
internal sealed partial class GoldenStory
{
    private async Task RecordPeopleByName()
    {
        var evening = await Send(
            "/v1/activities",
            new
            {
                owner = "kbt",
                kind = "gathering",
                title = "Åpen kveld",
                summary = "Kom som du er.",
                format = "physical",
                place = "Trondheim",
                starts = "2099-10-01T18:00",
                ends = "2099-10-01T20:00",
                organisers = new[] { "sagatun" },
                pools = new { physical = new { capacity = 2 } },
            }
        );
        await Send(HttpMethod.Post, $"{evening}/organisers/sagatun/accept");
        await Send(HttpMethod.Post, $"{evening}/confirm");
        await Send(HttpMethod.Post, $"{evening}/open");
        var first = await Send(
            $"{evening}/registrations",
            new
            {
                mode = "physical",
                name = "Kari Nordmann",
                email = "kari@example.org",
                phone = "22 33 44 55",
                note = "Bruker rullestol",
                externalId = "17",
            }
        );
        await Send(HttpMethod.Patch, first, new { note = "Bruker rullestol, allergi mot nøtter" });
        var second = await Send(
            $"{evening}/registrations",
            new
            {
                mode = "physical",
                name = "Ola Nordmann",
                note = "Hørselshemmet",
            }
        );
        await Send(
            $"{evening}/registrations",
            new
            {
                mode = "physical",
                name = "Per Hansen",
                phone = "40 40 40 40",
            }
        );
        await Send(HttpMethod.Post, $"{second}/cancel");
    }

    private async Task RecordCorrectedMinutes()
    {
        var past = await Send(
            "/v1/activities",
            new
            {
                owner = "kbt",
                kind = "gathering",
                title = "Gruppearbeid om håp",
                format = "physical",
                period = "2025-10",
                pools = new { physical = new { } },
            }
        );
        await Send(HttpMethod.Post, $"{past}/confirm");
        await Send(HttpMethod.Post, $"{past}/hold");
        await Send(
            HttpMethod.Put,
            $"{past}/minutes",
            new { title = "Referat", text = "Kari Nordmann fortalte om seg selv." },
            "If-None-Match"
        );
        await Send(
            HttpMethod.Put,
            $"{past}/minutes",
            new { title = "Referat", text = "En deltaker fortalte om erfaringer." },
            "If-Match",
            "\"1\""
        );
        await Send(
            HttpMethod.Put,
            $"{past}/groupwork/1",
            new { question = "Hva gir håp?", summary = "Folk." },
            "If-None-Match"
        );
        await Send(
            HttpMethod.Put,
            $"{past}/groupwork/1/tables/1",
            new { name = "Bord 1", notes = "Per Hansen sa noe om seg selv." },
            "If-None-Match"
        );
        await Send(
            HttpMethod.Put,
            $"{past}/groupwork/1/tables/1",
            new { name = "Bord 1", notes = "Å bli trodd på." },
            "If-Match",
            "\"1\""
        );
        await Send(HttpMethod.Post, $"{past}/report");
    }

    private async Task RecordPicturesAndPages()
    {
        var (shown, draft, removed) = (
            await UploadPicture("Folk rundt et bord"),
            await UploadPicture("Kari Nordmann på møtet"),
            await UploadPicture("Et tomt rom", "sal-480.jpg")
        );
        var update = await Send(
            "/v1/updates",
            new
            {
                owner = "kbt",
                texts = Texts("Med bilde")[..1],
                picture = shown,
            }
        );
        await Send(HttpMethod.Post, $"{update}/publish");
        await Send(
            "/v1/updates",
            new
            {
                owner = "kbt",
                texts = Texts("Utkast med bilde")[..1],
                picture = draft,
            }
        );
        var pictures = new[] { removed, shown }.Select(id => new
        {
            id,
            caption = "Fra samlingen",
            credit = "KBT",
        });
        await Send(
            "/v1/updates",
            new
            {
                owner = "kbt",
                texts = Texts("Med bilder")[..1],
                pictures,
                byline = "Styret",
                publish = true,
            }
        );
        await Send(HttpMethod.Patch, "/v1/centres/kbt", new { logo = shown });
        await Send(HttpMethod.Patch, $"/v1/pictures/{shown}", new { alt = "Fire personer rundt et bord" });
        await Send(HttpMethod.Delete, $"/v1/pictures/{removed}");

        await Send(HttpMethod.Put, "/v1/pages/om", new { texts = Texts("Om oss") }, "If-None-Match");
        await Send(HttpMethod.Put, "/v1/pages/presse", new { texts = Texts("Presse") }, "If-None-Match");
        await Send(HttpMethod.Delete, "/v1/pages/presse");
    }

    private async Task RecordFiles()
    {
        var (report, unused) = (await UploadFile("rapport.pdf", ""), await UploadFile("ubrukt.pdf", ""));
        var update = await Send(
            "/v1/updates",
            new
            {
                owner = "kbt",
                texts = Texts("Med rapport")[..1],
                files = new[] { report },
                material = new { kind = "report" },
            }
        );
        await Send(HttpMethod.Post, $"{update}/publish");
        await Send(
            HttpMethod.Patch,
            update,
            new { files = new[] { await UploadFile("rapport-2.pdf", $"&replaces={report}") } }
        );
        await Send(HttpMethod.Delete, $"/v1/files/{unused}");
    }

    private async Task RecordCorrectedPerson()
    {
        var person = await SendAndReadId(
            HttpMethod.Post,
            "/v1/persons",
            new { name = "Kari Normann", email = "kari@example.org" }
        );
        await Send(
            HttpMethod.Patch,
            $"/v1/persons/{person}",
            new { name = "Kari Nordmann", email = "kari.nordmann@example.org" }
        );
    }

    private async Task<string> UploadFile(string name, string more)
    {
        using ByteArrayContent file = new(Papers.Pdf(name));
        file.Headers.ContentType = new MediaTypeHeaderValue("application/pdf");
        using var stored = await by.PostAsync($"/v1/files?owner=kbt&name={name}{more}", file);
        Assert.True(stored.IsSuccessStatusCode, await stored.Content.ReadAsStringAsync());
        return (await stored.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("id").GetString()!;
    }

    private async Task<string> UploadPicture(string alt, string name = "bord-480.jpg")
    {
        using ByteArrayContent file = new(
            await System.IO.File.ReadAllBytesAsync(Path.Combine(Repository.Root, "deploy", "demo", "pictures", name))
        );
        file.Headers.ContentType = new MediaTypeHeaderValue("image/jpeg");
        using var stored = await by.PostAsync($"/v1/pictures?owner=kbt&alt={Uri.EscapeDataString(alt)}", file);
        Assert.True(stored.IsSuccessStatusCode, await stored.Content.ReadAsStringAsync());
        return (await stored.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("id").GetString()!;
    }
}
