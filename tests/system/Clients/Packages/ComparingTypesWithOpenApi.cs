using System.Text.Json;
using NetworkBackend.ApiClient;
using NetworkBackend.Tests.Gateway.Described;

namespace NetworkBackend.Tests.Clients.Packages;

/// <summary>Both clients have the same names for their types.</summary>
[Collection("clients")]
public class ComparingTypesWithOpenApi(Sandbox sandbox)
{
    private static readonly Dictionary<Type, string> schemas = new()
    {
        [typeof(Problem)] = "Problem",
        [typeof(FeedEntry)] = "FeedEntryResponse",
        [typeof(Occurrence)] = "OccurrenceResponse",
        [typeof(SubmittedResponse)] = "SubmissionSummaryResponse",
        [typeof(Update)] = "UpdateResponse",
        [typeof(NewUpdate)] = "UpdateRequest",
        [typeof(UpdateChange)] = "UpdatePatch",
        [typeof(TextChange)] = "UpdateTextRequest",
        [typeof(ConsentAnswer)] = "ConsentRequest",
        [typeof(Redaction)] = "RedactRequest",
        [typeof(ExternalPost)] = "ExternalUpdateRequest",
        [typeof(ExternalUpdateSummary)] = "ExternalUpdateSummaryResponse",
        [typeof(ExternalOffering)] = "ExternalOfferingRequest",
        [typeof(ExternalActivity)] = "ExternalActivityRequest",
        [typeof(SentItem)] = "ExternalItemResponse",
        [typeof(SentItemSummary)] = "ExternalItemSummaryResponse",
        [typeof(UploadedPicture)] = "PictureResponse",
        [typeof(UploadedFile)] = "StoredFileResponse",
        [typeof(Submission)] = "SubmissionResponse",
        [typeof(NetworkProfile)] = "NetworkResponse",
        [typeof(NewNetwork)] = "NetworkRequest",
        [typeof(NetworkChange)] = "NetworkPatch",
        [typeof(Membership)] = "MembershipResponse",
        [typeof(NewMembership)] = "MembershipRequest",
        [typeof(MemberRole)] = "SyncMemberRequest",
        [typeof(SyncedMember)] = "SyncedMemberResponse",
        [typeof(CurrentKey)] = "CurrentKeyResponse",
        [typeof(Registration)] = "RegistrationResponse",
        [typeof(NewRegistration)] = "RegistrationRequest",
        [typeof(RegistrationChange)] = "RegistrationPatch",
        [typeof(RegistrationResult)] = "RegistrationResult",
        [typeof(Change)] = "ChangeResponse",
        [typeof(ChangePage)] = "ChangeListResponse",
        [typeof(ExportPage)] = "ExportResponse",
        [typeof(Webhook)] = "WebhookResponse",
        [typeof(NewWebhook)] = "WebhookRequest",
        [typeof(WebhookChange)] = "WebhookPatch",
        [typeof(Delivery)] = "DeliveryResponse",
        [typeof(WebhookEvent)] = "ChangeEvent",
    };

    [Fact]
    public Task the_csharp_client_types_match_the_openapi_schemas() =>
        AssertMatch(schemas.Keys.Append(typeof(Selection)).ToDictionary(it => it.Name, it => TypeShape.Of(it)));

    [NodeFact]
    public async Task the_typescript_client_types_match_the_openapi_schemas() =>
        await AssertMatch(
            JsonSerializer.Deserialize<Dictionary<string, TypeShape>>(
                await TypeScriptDriver.RunNode("build/test/fields.js"),
                JsonSerializerOptions.Web
            )!
        );

    [Fact]
    public async Task the_comparison_detects_a_type_differing_from_its_schema()
    {
        var api = await Describe();
        Assert.Equal(
            [".id is string", ".colour does not exist", ".published is null or string", ".page may be absent"],
            Differences(api, TypeShape.Of(typeof(WrongUpdate)), "UpdateResponse", name: "")
        );
        Assert.Contains(
            ".owner is required",
            Differences(api, TypeShape.Of(typeof(UpdateChange)), "UpdateRequest", name: "")
        );
    }

    private async Task AssertMatch(Dictionary<string, TypeShape> shapes)
    {
        var api = await Describe();
        Assert.Equal(schemas.Keys.Select(it => it.Name).Append(nameof(Selection)).Order(), shapes.Keys.Order());
        string[] differences =
        [
            .. schemas.SelectMany(it => Differences(api, shapes[it.Key.Name], it.Value, it.Key.Name)),
        ];
        Assert.True(differences.Length == 0, string.Join("; ", differences));

        // Between them, the feeds of the agenda and of news take every part of a selection.
        var parameters = api
            .Operations.Where(it => it.Name is "getAgendaFeed" or "getFeed")
            .SelectMany(it => it.Operation.GetProperty("parameters").EnumerateArray());
        var inQuery = parameters
            .Where(it => it.GetProperty("in").ValueEquals("query"))
            .Select(it => it.GetProperty("name").GetString());
        Assert.Equal(inQuery.Distinct().Order(), shapes[nameof(Selection)].Fields.Keys.Append("cursor").Order());
    }

    private static List<string> Differences(Description api, TypeShape shape, string schema, string name)
    {
        var isRequest =
            schema.EndsWith("Request", StringComparison.Ordinal) || schema.EndsWith("Patch", StringComparison.Ordinal);
        return api.Document.GetProperty("components").GetProperty("schemas").TryGetProperty(schema, out var described)
            ? shape.Differences(api, described, isRequest, name)
            : [$"there is no schema {schema}"];
    }

    private async Task<Description> Describe() => new((await sandbox.Public.Get("/openapi/v1.json")).Json);

    private sealed record WrongUpdate(int Id, string Colour, DateTimeOffset Published, string Page);
}
