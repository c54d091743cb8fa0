using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Keys;

namespace NetworkBackend.Api;

/// <summary>The texts of the API reference that belong to no single operation.</summary>
internal static class ApiReference
{
    private static string IntroductionMarkdown =>
        $"""
            News, networks, members and joint consultation responses of the user-run recovery centres.
            The main jobs need only these operations:

            {string.Join('\n', MainJobs.All.Select(it => it.ToMarkdown()))}

            `/docs` has this reference as web pages, and `/docs/manual` has a quickstart and the conventions that all operations share.
            Each error code has a page under `/problems`. Responses may gain fields and enum values. Requests with unknown fields are rejected.
            Browsers get errors as HTML pages.
            """;

    public static ReferenceTexts Texts { get; } =
        new()
        {
            Description = IntroductionMarkdown,
            Jobs = MainJobs.All,
            KeyPurposesFor = DeskKeyPurposes.PurposeLabelsAllowing,
            Tags = ApiConcepts.Chapters().ToDictionary(it => it.Name, it => it.Description, StringComparer.Ordinal),
            Parameters = new Dictionary<string, string>(StringComparer.Ordinal)
            {
                ["feed"] = "joint for joint updates, all for all public updates.",
                ["kind"] = "centres, members, networks or topics.",
                ["key"] = "The id of the centre or network, or the key of the topic.",
                ["externalId"] = "Your own id for the post, such as its number.",
                ["format"] = "atom, rss, json or html.",
                ["language"] = "nb, nn, se, en or nb-x-lettlest.",
                ["issuer"] = "The issuer's name in this installation's configuration.",
            },
            ParameterExamples = new Dictionary<string, string>(StringComparer.Ordinal)
            {
                ["q"] = "\"brukermedvirkning\"",
                ["region"] = "\"Midt-Norge\"",
                ["tag"] = "\"høring\"",
                ["topic"] = "\"hope\"",
                ["network"] = "\"knutepunkt\"",
                ["member"] = "\"eksempel-kommune\"",
                ["centre"] = "\"kbt,varres\"",
                ["reference"] = "\"23/1234\"",
                ["url"] = "\"https://www.regjeringen.no/no/dokumenter/horing/id3012345/\"",
                ["owner"] = "\"kbt\"",
                ["name"] = "\"Årsrapport 2026.pdf\"",
                ["versjon"] = "2",
                ["pass"] = "\"key-k3v9x2m7q4w8.q4w8k3v9x2m7\"",
                ["replaces"] = "\"fil-k3v9x2m7q4w8\"",
                ["alt"] = "\"Fem mennesker rundt et bål\"",
                ["participant"] = "\"3f9a61c07be24d58a1c97e05b6d2f843\"",
                ["place"] = "\"Elverum\"",
                ["county"] = "\"Innlandet\"",
                ["externalId"] = "\"post-17\"",
                ["focusX"] = "50",
                ["focusY"] = "40",
                ["width"] = "960",
                ["from"] = "\"2026-01-01T00:00:00Z\"",
                ["to"] = "\"2027-01-01T00:00:00Z\"",
                ["type"] = "\"update.published\"",
                ["types"] = """["update.published", "update.revised", "update.withdrawn"]""",
                ["issuer"] = "\"ansattporten\"",
                ["language"] = "\"nb\"",
                ["states"] = """["open", "full"]""",
                ["stream"] = "\"update/u:upd-k3v9x2m7q4w8\"",
                ["after"] = "\"AQIDBAUGBzEgNDI\"",
                ["lastEventId"] = "\"0.41\"",
                ["hub.topic"] = "\"https://elsewhere.example/feed.xml\"",
                ["hub.challenge"] = "\"aW52ZW50ZWQgYnkgdGhlIGh1Yg\"",
                ["hub.lease_seconds"] = "\"864000\"",
                ["source"] = "\"src-k3v9x2m7q4w8\"",
                ["token"] = "\"k3v9x2m7q4w8\"",
                ["cursor"] = "\"AbVK1in2CWJpa3ViZW4\"",
                ["feed"] = "\"joint\"",
                ["key"] = "\"kbt\"",
                ["format"] = "\"atom\"",
                ["archive"] = "\"1-0\"",
                ["number"] = "1",
                ["question"] = "1",
                ["table"] = "3",
                ["series"] = "\"ingenting-om-oss-uten-oss\"",
                ["version"] = "1",
                ["date"] = "\"2027-03-04\"",
                ["delivery"] = "\"chg-0-1205\"",
            },
        };
}
