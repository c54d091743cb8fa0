using System.Globalization;
using System.Text.Json;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Bench;

/// <summary>Prepares the lead's page of a letter with open suggestions, through the API and the sign-in form.</summary>
internal sealed class ReviewedLetter(HttpClient client)
{
    private const string Lead = "kbt";
    private const string Party = "sagatun";
    private const string ChangedWord = "mener";
    private const int SentencesOnAPage = 28;
    private const int SentencesInAParagraph = 4;
    private const int CommentsOnAVersion = 4;

    /// <summary>Prints the page's path, and the cookie of a leader's session.</summary>
    public static async Task<int> Prepare(
        string address,
        string keyFile,
        string pages,
        string sections,
        string suggestions,
        string comments
    )
    {
        using HttpClient client = new(new SocketsHttpHandler()) { BaseAddress = new(address) };
        var key = await File.ReadAllTextAsync(keyFile);
        client.DefaultRequestHeaders.Authorization = new("Bearer", key.Trim());
        ReviewedLetter letter = new(client);
        var texts = WriteSections(
            int.Parse(pages, CultureInfo.InvariantCulture),
            int.Parse(sections, CultureInfo.InvariantCulture)
        );
        var id = await letter.BeginResponse(texts);
        await letter.Suggest(id, texts, int.Parse(suggestions, CultureInfo.InvariantCulture));
        await letter.Comment(id, int.Parse(comments, CultureInfo.InvariantCulture));
        Console.WriteLine($"/desk/{Lead}/svar/{id} {await letter.SignIn()}");
        return 0;
    }

    /// <summary>A page has about 2,600 characters.</summary>
    private static string[] WriteSections(int pages, int sections)
    {
        Random random = new(pages);
        string[] syllables = ["ba", "de", "fi", "go", "hå", "ke", "lø", "mu", "ny", "ræ"];
        var sentences = Enumerable.Range(0, pages * SentencesOnAPage).Select(_ => $"Vi {ChangedWord} {WriteWords()}.");
        string[] paragraphs = [.. sentences.Chunk(SentencesInAParagraph).Select(it => string.Join(' ', it))];
        return [.. paragraphs.Chunk(paragraphs.Length / sections).Select(it => string.Join("\n\n", it))];

        string WriteWords() =>
            string.Join(' ', Enumerable.Range(0, 12).Select(_ => string.Concat(random.GetItems(syllables, 3))));
    }

    private async Task<string> BeginResponse(string[] texts)
    {
        var deadline = ProcessClock
            .Current.GetUtcNow()
            .AddDays(60)
            .ToString("yyyy-MM-dd'T'12:00", CultureInfo.InvariantCulture);
        var consultation = await Send(
            HttpMethod.Post,
            "/v1/consultations",
            new
            {
                owner = Lead,
                title = $"Lov {Guid.NewGuid():N}",
                issuer = "Departementet",
                deadline,
            }
        );
        var id = consultation.GetProperty("id").GetString()!;
        string[] centres = [Party];
        var sections = texts.Select(text => new { title = "Svaret vårt", text });
        await Send(
            HttpMethod.Post,
            $"/v1/consultations/{id}/response",
            new
            {
                lead = Lead,
                centres,
                leadFinishes = true,
                sections,
            }
        );
        return id;
    }

    /// <summary>One more is accepted, so that the open ones have to be merged.</summary>
    private async Task Suggest(string id, string[] texts, int open)
    {
        var responsePath = $"/v1/consultations/{id}/response";
        var places = (
            from section in texts.Index()
            from offset in Enumerable.Range(0, section.Item.Length)
            where section.Item.AsSpan(offset).StartsWith(ChangedWord, StringComparison.Ordinal)
            select (Section: section.Index + 1, Offset: offset)
        ).ToList();
        for (var number = 0; number <= open; number++)
        {
            var (section, from) = places[number * places.Count / (open + 1)];
            await Send(
                HttpMethod.Post,
                $"{responsePath}/sections/{section}/amendments",
                new
                {
                    basedOn = 1,
                    from,
                    to = from + ChangedWord.Length,
                    replacement = "krever",
                }
            );
        }

        await Send(HttpMethod.Post, $"{responsePath}/amendments/1/accept", new { });
    }

    /// <summary>Each comment begins a thread on a paragraph. Each new version moves all paragraphs.</summary>
    private async Task Comment(string id, int count)
    {
        var sectionPath = $"/v1/consultations/{id}/response/sections/1";
        foreach (var numbers in Enumerable.Range(0, count).Chunk(CommentsOnAVersion))
        {
            var section = await client.GetFromJsonAsync<JsonElement>(sectionPath);
            var version = section.GetProperty("version").GetInt32();
            var text = section.GetProperty("text").GetString()!;
            foreach (var number in numbers)
            {
                var paragraph = new { version, offset = number * text.Length / count };
                var comment = new
                {
                    text = $"Styret vårt vil gjerne se en kilde for dette, jamfør sak {number}.",
                    paragraph,
                };
                await Send(HttpMethod.Post, $"{sectionPath}/comments", comment);
            }

            await Send(HttpMethod.Put, sectionPath, new { title = "Svaret vårt", text = $"Ja. {text}" }, version);
        }
    }

    private async Task<string> SignIn()
    {
        var registered = await Send(HttpMethod.Post, "/v1/persons", new { name = "Leder" });
        var person = registered.GetProperty("id").GetString();
        await Send(HttpMethod.Put, $"/v1/centres/{Lead}/staff/{person}", new { role = "leader" });
        var link = await Send(
            HttpMethod.Post,
            "/v1/keys",
            new
            {
                label = "Lenke",
                purpose = "sign-in-link",
                organisation = Lead,
                role = "leader",
                person,
            }
        );

        using SocketsHttpHandler handler = new();
        using HttpClient browser = new(handler) { BaseAddress = client.BaseAddress };
        browser.DefaultRequestHeaders.Add("Sec-Fetch-Site", "same-origin");
        using FormUrlEncodedContent form = new([
            new("kode", link.GetProperty("key").GetString()),
            new("nr", $"{Guid.NewGuid():N}"),
        ]);
        using var signedIn = await browser.PostAsync("/logg-inn", form);
        signedIn.EnsureSuccessStatusCode();
        return handler.CookieContainer.GetCookieHeader(new Uri(client.BaseAddress!, $"/desk/{Lead}"));
    }

    private async Task<JsonElement> Send(HttpMethod method, string path, object body, int? basedOn = null)
    {
        using HttpRequestMessage request = new(method, path) { Content = JsonContent.Create(body) };
        if (basedOn is not null)
        {
            request.Headers.Add("If-Match", $"\"{basedOn}\"");
        }

        using var response = await client.SendAsync(request);
        var json = await response.Content.ReadAsStringAsync();
        return response.IsSuccessStatusCode
            ? JsonElement.Parse(json)
            : throw new InvalidOperationException($"{path}: {json}");
    }
}
