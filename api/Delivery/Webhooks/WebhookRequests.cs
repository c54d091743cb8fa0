using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using NetworkBackend.Api.Changes;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Webhooks;

/// <summary>
/// The event in a webhook request about a change (CloudEvents 1.0.2). <c>grains/Delivery/Webhooks/WebhookMessage.cs</c>
/// writes it, and a test compares the two.
/// </summary>
/// <param name="Specversion">The version of CloudEvents.</param>
/// <param name="Id">The same for every attempt, and equal to <c>webhook-id</c>.</param>
/// <param name="Source">The URL of the list of changes.</param>
/// <param name="Type">The type of the change, between <c>no.recoveryknutepunkt.</c> and <c>.v1</c>.</param>
/// <param name="Subject">The kind and the id of the changed resource.</param>
/// <param name="Time">When the change happened, in UTC. It is not the time of the delivery.</param>
/// <param name="Timestamp">The same time, as Standard Webhooks names it.</param>
/// <param name="Datacontenttype">The media type of <c>data</c>.</param>
/// <param name="Data">The change, as in <c>/v1/changes</c>.</param>
internal sealed record ChangeEvent(
    [property: OneOf("1.0")] string Specversion,
    string Id,
    string Source,
    string Type,
    string Subject,
    DateTimeOffset Time,
    DateTimeOffset Timestamp,
    [property: OneOf("application/json")] string Datacontenttype,
    ChangeResponse Data
);

/// <summary>
/// The event in a webhook request about a registration. Only webhooks of the activity's organisers get it.
/// </summary>
/// <param name="Specversion">The version of CloudEvents.</param>
/// <param name="Id">The same for every attempt, and equal to <c>webhook-id</c>.</param>
/// <param name="Source">The URL of the list of changes.</param>
/// <param name="Type">The type of the event, between <c>no.recoveryknutepunkt.</c> and <c>.v1</c>.</param>
/// <param name="Subject">
/// <c>registration/</c>, and the ids of activity and registration with a slash between them.
/// </param>
/// <param name="Time">When the change of the registration happened, in UTC. It is not the time of the delivery.</param>
/// <param name="Timestamp">The same time, as Standard Webhooks names it.</param>
/// <param name="Datacontenttype">The media type of <c>data</c>.</param>
internal sealed record SeatEvent(
    [property: OneOf("1.0")] string Specversion,
    string Id,
    string Source,
    string Type,
    string Subject,
    DateTimeOffset Time,
    DateTimeOffset Timestamp,
    [property: OneOf("application/json")] string Datacontenttype,
    SeatData Data
);

/// <summary>
/// A registration was made, changed or erased (<c>registration.changed</c>). The other types say that somebody was
/// offered seats, got them from the waiting list, or lost them.
/// </summary>
/// <param name="Seq">A position in the event log, which events can share. It is not in the list of changes.</param>
/// <param name="Type">The type of the event.</param>
/// <param name="Resource">Always <c>registration</c>.</param>
/// <param name="Id">The ids of activity and registration with a slash between them.</param>
/// <param name="Revision">Always 0: registrations have no revisions.</param>
/// <param name="At">The time of the event.</param>
/// <param name="Deleted">True if the participant was erased. Only with <c>registration.changed</c>.</param>
/// <param name="Url">The path of the registration, for keys of the organisers.</param>
internal sealed record SeatData(
    long Seq,
    [property: OneOf("registration.cancelled", "registration.changed", "registration.offered", "registration.seated")]
        string Type,
    [property: OneOf("registration")] string Resource,
    string Id,
    long Revision,
    DateTimeOffset At,
    bool Deleted,
    string Url
);

/// <summary>The event in a request that tests a webhook.</summary>
/// <param name="Specversion">The version of CloudEvents.</param>
/// <param name="Id">Equal to <c>webhook-id</c>.</param>
/// <param name="Source">The URL of the list of changes.</param>
/// <param name="Type">Always the same.</param>
/// <param name="Subject"><c>webhook/</c> and the id of the webhook.</param>
/// <param name="Time">The time of the test.</param>
/// <param name="Timestamp">The same time, as Standard Webhooks names it.</param>
/// <param name="Datacontenttype">The media type of <c>data</c>.</param>
/// <param name="Data">The tested webhook.</param>
internal sealed record TrialEvent(
    [property: OneOf("1.0")] string Specversion,
    string Id,
    string Source,
    [property: OneOf("no.recoveryknutepunkt.webhook.test.v1")] string Type,
    string Subject,
    DateTimeOffset Time,
    DateTimeOffset Timestamp,
    [property: OneOf("application/json")] string Datacontenttype,
    TrialData Data
);

/// <summary>The webhook that is tested.</summary>
/// <param name="Seq">Always 0: nothing changed.</param>
/// <param name="Type">Always the same.</param>
/// <param name="Resource">Always <c>webhook</c>.</param>
/// <param name="Id">The id of the webhook.</param>
/// <param name="Revision">The version of the webhook.</param>
/// <param name="At">The time of the test.</param>
/// <param name="Deleted">Always false.</param>
/// <param name="Url">The path of the webhook.</param>
internal sealed record TrialData(
    long Seq,
    [property: OneOf("webhook.test")] string Type,
    string Resource,
    string Id,
    long Revision,
    DateTimeOffset At,
    bool Deleted,
    string Url
);

/// <summary>Describes the requests that this server sends to webhooks.</summary>
internal sealed class WebhookRequests : IExamples
{
    private const string Tag = "Webhooks";

    /// <summary>A secret for the examples. It was never in use.</summary>
    public const string ExampleSecret = "whsec_KkXABS5nfwPoFvbi4+QrX+nAqfjok8oM9RX3nCOMy9c=";

    /// <summary>The <c>webhook-timestamp</c> of the example.</summary>
    public const string ExampleTime = "1779019201";

    /// <summary>The signature of the example, over its body without whitespace.</summary>
    public const string ExampleSignature = "v1,J4potM8lQucAS15XbdYLL5LkOo5Qerx+ZL3nYQ3Cp9c=";

    private const string Signature =
        "One signature for each valid secret, separated by spaces. Each is `v1,` and the base64 HMAC-SHA256 of webhook-id, webhook-timestamp and the body, "
        + "joined by full stops.";

    public IReadOnlyDictionary<Type, string> ExampleBodiesByType { get; } =
        new Dictionary<Type, string>
        {
            [typeof(ChangeEvent)] = """
                {
                  "specversion": "1.0", "id": "chg-0-42", "source": "https://nettverk.example.org/v1/changes", "type": "no.recoveryknutepunkt.update.published.v1",
                  "subject": "update/upd-k3v9x2m7q4w8", "time": "2026-05-17T12:00:00Z", "timestamp": "2026-05-17T12:00:00Z", "datacontenttype": "application/json",
                  "data": { "seq": 42, "type": "update.published", "resource": "update", "id": "upd-k3v9x2m7q4w8", "revision": 1, "at": "2026-05-17T12:00:00Z", "deleted": false, "url": "/v1/updates/upd-k3v9x2m7q4w8" }
                }
                """,
            [typeof(SeatEvent)] = """
                {
                  "specversion": "1.0", "id": "chg-0-43-reg-k3v9x2m7q4w8", "source": "https://nettverk.example.org/v1/changes", "type": "no.recoveryknutepunkt.registration.offered.v1",
                  "subject": "registration/act-k3v9x2m7q4w8/reg-k3v9x2m7q4w8", "time": "2026-05-17T12:00:00Z", "timestamp": "2026-05-17T12:00:00Z", "datacontenttype": "application/json",
                  "data": {
                    "seq": 43, "type": "registration.offered", "resource": "registration", "id": "act-k3v9x2m7q4w8/reg-k3v9x2m7q4w8", "revision": 0, "at": "2026-05-17T12:00:00Z", "deleted": false,
                    "url": "/v1/activities/act-k3v9x2m7q4w8/registrations/reg-k3v9x2m7q4w8"
                  }
                }
                """,
            [typeof(TrialEvent)] = """
                {
                  "specversion": "1.0", "id": "test-0f5d4f0baa7b64cfc1fa57027ac8ece0", "source": "https://nettverk.example.org/v1/changes", "type": "no.recoveryknutepunkt.webhook.test.v1",
                  "subject": "webhook/whk-k3v9x2m7q4w8", "time": "2026-05-17T12:00:00Z", "timestamp": "2026-05-17T12:00:00Z", "datacontenttype": "application/json",
                  "data": { "seq": 0, "type": "webhook.test", "resource": "webhook", "id": "whk-k3v9x2m7q4w8", "revision": 1, "at": "2026-05-17T12:00:00Z", "deleted": false, "url": "/v1/webhooks/whk-k3v9x2m7q4w8" }
                }
                """,
            [typeof(ResyncEvent)] = """
                {
                  "specversion": "1.0", "id": "resync-1779019200", "source": "https://nettverk.example.org/v1/changes", "type": "no.recoveryknutepunkt.webhook.resync.v1",
                  "subject": "webhook/whk-k3v9x2m7q4w8", "time": "2026-05-17T12:00:00Z", "timestamp": "2026-05-17T12:00:00Z", "datacontenttype": "application/json",
                  "data": { "seq": 0, "type": "webhook.resync", "resource": "webhook", "id": "whk-k3v9x2m7q4w8", "revision": 1, "at": "2026-05-17T12:00:00Z", "deleted": false, "url": "/v1/webhooks/whk-k3v9x2m7q4w8" }
                }
                """,
        };

    public static async Task AddToOpenApiDocument(
        OpenApiDocument document,
        OpenApiDocumentTransformerContext context,
        CancellationToken cancellation
    )
    {
        var examples = context.ApplicationServices.GetRequiredService<Examples>();
        document.Webhooks = new Dictionary<string, IOpenApiPathItem>
        {
            ["change"] = await Item<ChangeEvent>(
                "tellOfChange",
                "Delivers a public change to a webhook, at least once.",
                "Verify the signature over the raw body, and reject timestamps older than five minutes. Respond at once, and process the event afterwards. "
                    + "Skip any `webhook-id` that you have processed."
            ),
            ["seat"] = await Item<SeatEvent>(
                "tellOfSeat",
                "Notifies an organiser's webhook that a registration was made, changed or erased.",
                "Signed and delivered like changes. An offer of seats expires at `offerExpires`, so notify the person. The server itself notifies people "
                    + "only by e-mail, and only if a mail server is configured and they gave an address."
            ),
            ["resync"] = await Item<ResyncEvent>(
                "tellOfRestore",
                "Tells a webhook that the server was restored from a backup.",
                "Sent to every webhook, whichever types it has. Changes that you have received may be lost, or may come again with "
                    + "another id. Copy everything again, and delete what is no longer there."
            ),
            ["trial"] = await Item<TrialEvent>(
                "tryWebhook",
                "Sends a test event to a webhook.",
                "Signed like changes, but sent only once, on `POST /v1/webhooks/{webhook}/test`."
            ),
        };

        async Task<IOpenApiPathItem> Item<T>(string name, string summary, string description)
        {
            var schema = await context.GetOrCreateSchemaAsync(typeof(T), null, cancellation);
            var data = typeof(T).GetProperty("Data")!.PropertyType;
            if (document.Components?.Schemas?.ContainsKey(data.Name) != true)
            {
                document.AddComponent(data.Name, await context.GetOrCreateSchemaAsync(data, null, cancellation));
            }

            // The framework inlines the nested record, because no endpoint uses it.
            schema.Properties!["data"] = new OpenApiSchemaReference(data.Name, document)
            {
                Description = schema.Properties["data"].Description,
            };
            document.AddComponent(typeof(T).Name, schema);
            return new OpenApiPathItem
            {
                Operations = new()
                {
                    [HttpMethod.Post] = new()
                    {
                        OperationId = name,
                        Summary = summary,
                        Description = description,
                        Tags = new HashSet<OpenApiTagReference> { new(Tag, document) },
                        Security = [],
                        Parameters =
                        [
                            RequiredHeaderParameter(
                                "webhook-id",
                                "The id of the message. It is the same for every attempt.",
                                "chg-0-42"
                            ),
                            RequiredHeaderParameter(
                                "webhook-timestamp",
                                "The time of this attempt, as a Unix timestamp in seconds.",
                                ExampleTime
                            ),
                            RequiredHeaderParameter("webhook-signature", Signature, ExampleSignature),
                            RequiredHeaderParameter(
                                "webhook-endpoint",
                                "The id of the webhook. It tells you which secret to use if you have several.",
                                "whk-k3v9x2m7q4w8"
                            ),
                        ],
                        RequestBody = new OpenApiRequestBody
                        {
                            Required = true,
                            Content = new Dictionary<string, OpenApiMediaType>
                            {
                                ["application/cloudevents+json"] = new()
                                {
                                    Schema = new OpenApiSchemaReference(typeof(T).Name, document),
                                    Example = examples.ResponseExampleFor(typeof(T)),
                                },
                            },
                        },
                        Responses = new()
                        {
                            ["2XX"] = new OpenApiResponse { Description = "Delivered. Respond within 20 seconds." },
                            ["410"] = new OpenApiResponse { Description = "Gone. The server disables the webhook." },
                            ["429"] = new OpenApiResponse
                            {
                                Description = "Rate limited. The server retries, not before Retry-After.",
                            },
                            ["default"] = new OpenApiResponse
                            {
                                Description =
                                    "Failed. The server makes ten attempts in three days. It does not follow redirects.",
                            },
                        },
                    },
                },
            };
        }
    }

    private static OpenApiParameter RequiredHeaderParameter(string name, string description, string example) =>
        new()
        {
            Name = name,
            In = ParameterLocation.Header,
            Required = true,
            Description = description,
            Schema = new OpenApiSchema { Type = JsonSchemaType.String },
            Example = example,
        };
}
