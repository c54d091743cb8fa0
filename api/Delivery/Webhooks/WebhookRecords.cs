using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Reflection;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Changes;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Webhooks;

namespace NetworkBackend.Api.Webhooks;

/// <summary>A webhook to register.</summary>
internal sealed record WebhookRequest
{
    /// <summary>The URL to call: https or http, at a public address.</summary>
    [StringLength(WebhookDraftLimits.Address, MinimumLength = 1)]
    public required string Url { get; init; }

    /// <summary>
    /// The types of changes to deliver. Omit it, or send an empty list, for all, including future types.
    /// </summary>
    [MaxLength(100), Distinct]
    public ImmutableArray<ChangeType> Types { get; init; } = [];

    /// <summary>
    /// The address of a public list, such as <c>/feeds/joint.rss?topic=hope</c>. Only changes of its items are then
    /// delivered, and those of registrations.
    /// </summary>
    [StringLength(WebhookDraftLimits.Selection)]
    public string? Selection { get; init; }

    /// <summary>
    /// The organisation that owns the webhook. Defaults to the API key's organisation; an operator's webhook has none.
    /// </summary>
    public OrganisationId? Organisation { get; init; }
}

/// <summary>A change to a webhook, as a JSON merge patch. Omitted fields stay the same.</summary>
[FixedField("state", "send disabled")]
[FixedField("organisation", "register a new webhook")]
internal sealed record WebhookPatch : IMergePatch
{
    /// <summary>The URL to call.</summary>
    [StringLength(WebhookDraftLimits.Address, MinimumLength = 1)]
    public string? Url { get; init; }

    /// <summary>
    /// All types of changes to deliver. Those that you leave out are no longer delivered, but an empty list means all
    /// types.
    /// </summary>
    [MaxLength(100), Distinct]
    public ImmutableArray<ChangeType>? Types { get; init; }

    /// <summary>The address of the public list whose items alone are delivered. An empty text removes it.</summary>
    [StringLength(WebhookDraftLimits.Selection)]
    public string? Selection { get; init; }

    /// <summary>True to stop deliveries, false to resume them.</summary>
    public bool? Disabled { get; init; }

    public WebhookChange ToChange() =>
        new(Url, Types is { } types ? [.. types.Select(it => it.Name)] : null, Disabled, Selection);
}

/// <summary>Options for the rotation of a webhook's secret.</summary>
internal sealed record SecretRotation : IOptionalBody
{
    /// <summary>
    /// For how many hours deliveries are signed with both secrets. Default 24; 0 uses only the new one.
    /// </summary>
    [Range(0, 720)]
    public int? OverlapHours { get; init; }
}

/// <summary>The position from which changes are delivered again.</summary>
internal sealed record ReplayRequest
{
    /// <summary>
    /// The <c>seq</c> of the last change, as in <c>/v1/changes</c>, that is not delivered again. 0 for all changes.
    /// </summary>
    [Range(0d, 9_007_199_254_740_991d)] // the largest integer that JavaScript numbers can represent
    public required long Since { get; init; }
}

/// <summary>
/// A webhook. The field <c>secret</c> is returned only by the request that created it. For a webhook that was disabled
/// automatically, <c>reason</c> is <c>gone</c> (its server answered 410) or <c>failing</c> (ten attempts in a row
/// failed, over three days). After the registration, <c>sameUrl</c> lists the organisation's other webhooks with the
/// same URL, which receive the same changes. <c>pausedUntil</c> is set while nothing is sent, because the server does
/// not respond or asked for it. A successful test ends the pause.
/// </summary>
internal sealed record WebhookResponse(
    WebhookId Id,
    OrganisationId? Organisation,
    string Url,
    ImmutableArray<ChangeType> Types,
    WebhookState State,
    string? Reason,
    DateTimeOffset Registered,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Secret,
    DateTimeOffset? BothUntil,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ImmutableArray<WebhookId>? SameUrl,
    DateTimeOffset? PausedUntil,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Selection
) : IHasEntityTag, ISensitive
{
    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    public static WebhookResponse From(WebhookView webhook) =>
        new(
            Id: webhook.Id,
            Organisation: webhook.Organisation,
            Url: webhook.Address,
            Types: [.. webhook.Types.Select(type => new ChangeType(type))],
            State: webhook.State,
            Reason: webhook.Reason,
            Registered: webhook.Registered,
            Secret: webhook.Secret,
            BothUntil: webhook.BothUntil,
            SameUrl: webhook.SameAddress.IsDefaultOrEmpty ? null : webhook.SameAddress,
            PausedUntil: webhook.PausedUntil,
            Selection: webhook.Selection
        )
        {
            // A pause begins and ends without a new version.
            Tag = EntityTag.Of(
                webhook.Version,
                webhook.PausedUntil is { } until ? $"paused{until.ToUnixTimeSeconds()}" : null
            ),
        };

    public override string ToString() => $"WebhookResponse {{ Id = {Id} }}";
}

/// <summary>
/// A delivery to a webhook. <c>seq</c> is 0 for a test. <c>error</c> is <c>timeout</c>, <c>unreachable</c>,
/// <c>inside</c> (the host has no public address), <c>offline</c> (this server calls nobody), <c>redirect</c>,
/// <c>status</c>, or <c>overtaken</c> (the resource was deleted, and the webhook has received that). <c>next</c> is
/// when it is sent next, after a pause of the webhook and earlier deliveries of the same resource.
/// </summary>
internal sealed record DeliveryResponse(
    string Id,
    long Seq,
    string Type,
    string Resource,
    string ResourceId,
    DeliveryState State,
    DateTimeOffset Created,
    int Attempts,
    DateTimeOffset? Attempted,
    DateTimeOffset? Next,
    int? Status,
    string? Error,
    long? TookMilliseconds
)
{
    public static DeliveryResponse From(DeliveryView delivery) =>
        new(
            Id: delivery.Id,
            Seq: delivery.Seq,
            Type: delivery.Type,
            Resource: delivery.Resource,
            ResourceId: delivery.ResourceId,
            State: delivery.State,
            Created: delivery.Created,
            Attempts: delivery.Attempts,
            Attempted: delivery.Attempted,
            Next: delivery.Next,
            Status: delivery.Status,
            Error: delivery.Error,
            TookMilliseconds: (long?)delivery.Took?.TotalMilliseconds
        );
}

/// <summary>The filter and page of a list of webhooks.</summary>
internal sealed record WebhookListFilter(OrganisationId? Organisation, Page Page)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public Problem? Problem => Page.Problem;

    public static ValueTask<WebhookListFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        return new(
            new WebhookListFilter(query.ReadId<OrganisationId>("organisation"), query.ReadPaginationParameters())
        );
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentOptionalQueryParameter(
            "organisation",
            "The organisation that owns the webhooks. Default: your own organisation, or all for operators.",
            typeof(OrganisationId)
        );
        builder.DocumentPaginationParameters();
    }
}

/// <summary>The filter and page of a list of deliveries.</summary>
internal sealed record DeliveryListFilter(DeliveryState? State, Page Page, DeliveryPlace? After)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public Problem? Problem =>
        Page.Problem ?? (Page.After is not null && After is null ? GatewayProblems.CursorInvalid : null);

    public static ValueTask<DeliveryListFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var state = query.ReadEnum<DeliveryState>("state");
        var page = query.ReadPaginationParameters();
        return new(new DeliveryListFilter(state, page, ParseCursor(page.After)));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentOptionalQueryParameter("state", "Only deliveries in this state.", typeof(DeliveryState));
        builder.DocumentPaginationParameters();
    }

    public static string CursorKeyOf(DeliveryView delivery) =>
        string.Create(CultureInfo.InvariantCulture, $"{delivery.Created.UtcTicks} {delivery.Id}");

    private static DeliveryPlace? ParseCursor(string? key) =>
        key?.Split(' ') is [var ticks, var id]
        && long.TryParse(ticks, NumberStyles.None, CultureInfo.InvariantCulture, out var at)
        && at <= DateTimeOffset.MaxValue.UtcTicks
            ? new(new DateTimeOffset(at, TimeSpan.Zero), id)
            : null;
}
