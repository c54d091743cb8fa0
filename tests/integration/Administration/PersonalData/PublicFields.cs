using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Tests.DeclaredTexts;
using NetworkBackend.Tests.Pictures;

namespace NetworkBackend.Tests.PersonalData;

/// <summary>A program fills the declared public fields, and the public reads them back.</summary>
/// <remarks>In a request, the name of a declared field in angle brackets stands for a new text of its kind.</remarks>
/// <param name="drawText">Gives the wording of the next field.</param>
internal sealed class PublicFields(RunningGateway gateway, Client program, string centre, Func<string> drawText)
{
    private const string NewsTexts = """
        [{ "language": "nb", "title": "<UpdateText.title>", "body": "<UpdateText.body>" }]
        """;

    private const string EveryDay = """
        [{ "days": ["mon", "tue", "wed", "thu", "fri", "sat", "sun"], "starts": "12:00", "ends": "14:00" }]
        """;

    private static readonly (string Name, string Value) isNew = ("If-None-Match", "*");

    private readonly List<(string Place, string Text)> _sent = [];
    private readonly List<string> _shown = [];

    /// <summary>The public fields, by <c>Record.path</c>.</summary>
    public static Dictionary<string, TextField> Declarations { get; } =
        Markers.Declared.Where(it => it.Field.IsPublic).ToDictionary(it => it.Place, it => it.Field);

    public IEnumerable<string> SentPlaces => _sent.Select(it => it.Place);

    /// <summary>The texts that were accepted, but that the public could not read as they were sent.</summary>
    public IEnumerable<(string Place, string Text)> Hidden =>
        _sent.Where(sent => !_shown.Exists(it => it.Contains(sent.Text, StringComparison.Ordinal)));

    /// <summary>Fails at the first request that is refused.</summary>
    public async Task SendAll()
    {
        await SendNews();
        await SendNewsInOtherWays();
        await SendPage();
        await SendActivity();
        await SendOffering();
        await SendConsultation();
        await SendSubmission();
        await SendCentre();
        await SendMemberAndNetwork();
        await SendHelpWords();
    }

    private async Task SendNews()
    {
        var alt = Uri.EscapeDataString(NewText("PictureCaption.alt"));
        var picture = await program.SendPhoto(Drawings.UniquePng(), $"owner={centre}&alt={alt}").IsStatus(201);
        var path = await Create(
            "/v1/updates",
            $$"""
            {
              "owner": "{{centre}}", "publish": true, "texts": {{NewsTexts}}, "material": { "kind": "report" },
              "tags": ["<UpdateContent.tags>"], "byline": "<UpdateContent.byline>",
              "originalUrl": "<UpdateContent.originalUrl>", "media": [{ "kind": "film", "url": "<MediaLink.url>" }],
              "pictures": [
                { "id": "{{picture.Text(
                "id"
            )}}", "caption": "<UpdatePicture.caption>", "credit": "<UpdatePicture.credit>" }
              ]
            }
            """
        );
        await Read(path);
        await Read($"/v1/pictures/{picture.Text("id")}");
        await SendRecommendation($"{path}/recommendations");
    }

    private async Task SendRecommendation(string path)
    {
        const string Items = """
            { "items": [{ "text": "<WrittenRecommendation.text>", "name": "<WrittenRecommendation.name>" }] }
            """;
        const string Answer =
            """{ "answer": "will-do", "text": "<RecommendationAnswer.text>", "again": "2099-11-01" }""";
        await Send(program, "PUT", path, Items, isNew);
        await Send(program, "PUT", $"{path}/1/answer", Answer);
        await Send(program, "POST", $"{path}/1/seen", """{ "text": "<CommandText.observation>" }""");
        await Read(path);
    }

    private async Task SendNewsInOtherWays()
    {
        var path = await Create("/v1/updates", $$"""{ "owner": "{{centre}}", "texts": {{NewsTexts}} }""");
        await program.Post($"{path}/publish", null, IfMatch.Any).IsStatus(200);
        await Read(path);

        const string OnlyTexts = $$"""{ "texts": {{NewsTexts}} }""";
        await Send(program, "PATCH", path, OnlyTexts, IfMatch.Any);
        const string Translation = """{ "title": "<UpdateText.title>", "body": "<UpdateText.body>" }""";
        await Send(program, "PUT", $"{path}/texts/nn", Translation, IfMatch.Any);
        await Read(path);

        var mirrored = await Send(program, "PUT", $"/v1/external-updates/{centre}/1", OnlyTexts);
        await Read($"/v1/updates/{mirrored.Text("id")}");
    }

    /// <summary>It is deleted afterwards, because every page of the shared site would link to it.</summary>
    private async Task SendPage()
    {
        var address = $"/v1/pages/{gateway.UniqueName("side")}";
        var page = await Send(gateway.Operator, "PUT", address, $$"""{ "texts": {{NewsTexts}} }""", isNew);
        var path = $"/v1/pages/{page.Text("id")}";
        await Read(path);
        await gateway.Operator.Delete(path, IfMatch.Any).IsStatus(204);
    }

    private async Task SendActivity()
    {
        const string Times = """
            "starts": "2099-03-04T18:00", "ends": "2099-03-04T20:00"
            """;
        var path = await Create(
            "/v1/activities",
            $$"""
            {
              "owner": "{{centre}}", "publish": true, "kind": "seminar", "format": "physical", {{Times}},
              "pools": { "physical": {} }, "welcome": "<NewActivity.welcome>",
              "title": "<ActivityProfile.title>", "summary": "<ActivityProfile.summary>",
              "series": "<ActivityProfile.series>", "place": "<ActivityProfile.place>", "url": "<ActivityProfile.url>",
              "tags": ["<ActivityProfile.tags>"], "price": "<ActivityProfile.price>",
              "signUpUrl": "<ActivityProfile.signUpUrl>",
              "programme": [{
                {{Times}}, "title": "<ShownSession.title>", "track": "<ShownSession.track>",
                "room": "<ShownSession.room>", "speakers": [{ "role": "<ProgrammeSpeaker.role>" }]
              }]
            }
            """
        );
        const string Evaluation = """
            {
              "until": "2099-04-01T12:00",
              "questions": [{
                "key": "travel", "kind": "choice", "text": "<PlannedQuestion.text>",
                "options": ["<PlannedQuestion.options>", "Annet"]
              }]
            }
            """;
        await Send(program, "PUT", $"{path}/evaluation", Evaluation, isNew);
        await Read(path);
        await Read($"{path}/evaluation");
    }

    private async Task SendOffering()
    {
        var path = await Create(
            "/v1/offerings",
            $$"""
            {
              "owner": "{{centre}}", "publish": true, "kind": "drop-in", "access": "walk-in", "texts": {{NewsTexts}},
              "times": {{EveryDay}}, "holidays": "open", "town": "Hamar",
              "venue": "<OfferingPlace.venue>", "address": "<OfferingPlace.address>", "price": "<OfferingFacts.price>",
              "firstTime": "<OfferingFacts.firstTime>", "tags": ["<OfferingFacts.tags>"]
            }
            """
        );
        var day = DateOnly.FromDateTime(TestClock.Now.UtcDateTime).AddDays(14);
        await Send(program, "PUT", $"{path}/dates/{day:O}", """{ "note": "<DateNote.text>" }""", IfMatch.Any);
        await Read(path);
    }

    private async Task SendConsultation()
    {
        var path = await Create(
            "/v1/consultations",
            $$"""
            {
              "owner": "{{centre}}", "deadline": "2099-06-01T23:59", "title": "<ConsultationProfile.title>",
              "issuer": "<ConsultationProfile.issuer>", "reference": "<ConsultationProfile.reference>",
              "questions": ["<ConsultationProfile.questions>"],
              "documents": [{ "title": "<ConsultationDocument.title>", "url": "<ConsultationDocument.url>" }]
            }
            """
        );
        await program.Post($"{path}/open", null).IsStatus(200);
        await Read(path);
        await program.Post($"{path}/close", null).IsStatus(200);
    }

    private async Task SendSubmission()
    {
        const string Submission = """
            {
              "format": "html", "channel": "<SubmissionChange.channel>", "reference": "<SubmissionChange.reference>",
              "publishedUrl": "<SubmissionChange.publishedUrl>",
              "contact": {
                "name": "<ResponseContact.name>", "telephone": "<ResponseContact.telephone>",
                "email": "<ResponseContact.email>"
              }
            }
            """;
        const string Points = """
            { "points": [{ "asked": "<OutcomePoint.asked>", "outcome": "partly", "note": "<OutcomePoint.note>" }] }
            """;
        var path = await CreateSignedResponse();
        await Send(program, "POST", $"{path}/response/submit", Submission);
        await program.Patch($"{path}/submission", new { sent = true }, IfMatch.Any).IsStatus(200);
        await Send(program, "PUT", $"{path}/submission/outcome", Points, IfMatch.Any);
        await Read($"{path}/submission");

        var letter = await gateway.Public.Get($"{path}/submission/file").IsStatus(200);
        _shown.Add(WebUtility.HtmlDecode(Encoding.UTF8.GetString(letter.Body)));
    }

    /// <summary>Returns the consultation's path.</summary>
    private async Task<string> CreateSignedResponse()
    {
        var consultation = await program.Post("/v1/consultations", ExampleItems.Consultation(centre)).IsStatus(201);
        var path = $"/v1/consultations/{consultation.Text("id")}";
        await program.Post($"{path}/response", ExampleItems.Response(centre)).IsStatus(201);
        var section = await program.Get($"{path}/response/sections/1").IsStatus(200);
        var read = new[] { new { section = 1, hash = section.Text("hash") } };
        await program.Put($"{path}/response/verdicts/{centre}", new { verdict = "sign", read }).IsStatus(200);
        return path;
    }

    private async Task SendCentre()
    {
        const string Profile = """
            "name": "<CentreProfile.name>", "summary": "<CentreProfile.summary>", "place": "<CentreProfile.place>",
            "region": "<CentreProfile.region>", "site": "<CentreProfile.site>",
            "departments": ["<CentreProfile.departments>"], "values": ["<CentreProfile.values>"],
            "board": { "mandate": "<Board.mandate>", "seats": 5 },
            "contact": {
              "telephone": "<CentreContact.telephone>", "email": "<CentreContact.email>",
              "address": "<CentreContact.address>", "openingHours": "<CentreContact.openingHours>"
            }
            """;
        await SendOrganisation("centres", await gateway.CreateCentre(), "local", Profile);

        const string Hours = $$"""
            { "visits": "walk-in", "times": {{EveryDay}}, "firstVisit": "<CentreHours.firstVisit>" }
            """;
        await Send(program, "PUT", $"/v1/centres/{centre}/hours", Hours, isNew);
        await Read($"/v1/centres/{centre}/hours");
    }

    private async Task SendMemberAndNetwork()
    {
        const string Member = """
            "name": "<MemberProfile.name>", "summary": "<MemberProfile.summary>", "site": "<MemberProfile.site>",
            "recoveryContacts": "<MemberProfile.recoveryContacts>", "telephone": "<MemberProfile.telephone>"
            """;
        const string Network = """
            "name": "<NetworkProfile.name>", "goals": ["<NetworkProfile.goals>"],
            "purpose": "<NetworkProfile.purpose>", "contact": "<NetworkProfile.contact>"
            """;
        await SendOrganisation("members", await gateway.CreateMember(), "ngo", Member);
        await SendOrganisation("networks", await gateway.CreateNetwork(), "regional", Network);
    }

    /// <summary>Its name is put back afterwards, because the forms of other tests list it.</summary>
    private async Task SendOrganisation(string collection, string id, string kind, string fields)
    {
        var path = $"/v1/{collection}/{id}";
        await Send(gateway.Operator, "PUT", path, $$"""{ "kind": "{{kind}}", {{fields}} }""", IfMatch.Any);
        await Read(path);
        await gateway.Operator.Put(path, new { kind, name = id }, IfMatch.Any).IsStatus(200);
    }

    /// <summary>The list is put back afterwards, because the tests share it.</summary>
    private async Task SendHelpWords()
    {
        const string Address = "/v1/help-words";
        const string Entries = """
            {
              "entries": [{
                "words": ["<HelpEntry.words>"],
                "leadsTo": [{
                  "kind": "page", "target": "/<HelpTarget.target>", "title": "<HelpTarget.title>",
                  "text": "<HelpTarget.text>", "titleInNynorsk": "<HelpTarget.titleInNynorsk>",
                  "textInNynorsk": "<HelpTarget.textInNynorsk>", "titleInEnglish": "<HelpTarget.titleInEnglish>",
                  "textInEnglish": "<HelpTarget.textInEnglish>"
                }]
              }]
            }
            """;
        var before = await program.Get(Address).IsStatus(200);
        try
        {
            await Send(program, "PUT", Address, Entries, IfMatch.Any);
            await Read(Address);
        }
        finally
        {
            await program.Put(Address, new { entries = before.Json.GetProperty("entries") }, IfMatch.Any).IsStatus(200);
        }
    }

    /// <summary>Returns the item's path.</summary>
    private async Task<string> Create(string collection, string template)
    {
        var created = await Send(program, "POST", collection, template);
        return $"{collection}/{created.Text("id")}";
    }

    private async Task<Reply> Send(
        Client sender,
        string method,
        string path,
        string template,
        params (string Name, string Value)[] headers
    )
    {
        var body = Regex.Replace(template, @"<(\w+\.\w+)>", it => NewText(it.Groups[1].Value));
        var reply = await sender.Send(method, path, Client.Raw(body), headers);
        Assert.True(reply.Status is 200 or 201, $"{method} {path} {body}\n{Encoding.UTF8.GetString(reply.Body)}");
        return reply;
    }

    private async Task Read(string path)
    {
        var reply = await gateway.Public.Get(path).IsStatus(200);
        _shown.AddRange(PublicTextRoutes.StringsIn(reply.Json));
    }

    /// <summary>Each text has a number of its own, so that no field can stand in for another.</summary>
    private string NewText(string place)
    {
        var declaration = Declarations[place];
        var words = declaration.Truncate($"{_sent.Count:000} {drawText()}").TrimEnd();
        var slug = Regex.Replace(words.ToLowerInvariant(), "[^a-z0-9]+", "-").TrimEnd('-');
        var text = declaration.Kind switch
        {
            TextKind.Url => $"https://example.org/{slug}",
            TextKind.Email => $"{slug}@example.org",
            TextKind.Key => slug,
            _ => words,
        };
        _sent.Add((place, text));
        return text;
    }
}
