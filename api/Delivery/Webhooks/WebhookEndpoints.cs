using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Api.Selections;
using NetworkBackend.Selections;
using NetworkBackend.Webhooks;

namespace NetworkBackend.Api.Webhooks;

internal sealed class WebhookEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new(
            "Webhooks",
            "Requests to an organisation's server when something changes (Standard Webhooks 1.0.0, CloudEvents 1.0.2)."
        );

    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/webhooks").InChapter(Chapter);
        group.MapMethods("", Endpoints.GetAndHeadMethods, List).WithOperation(WebhookOperations.ListWebhooks);
        group.MapPost("", Register).WithOperation(WebhookOperations.RegisterWebhook);
        group.MapMethods("/{webhook}", Endpoints.GetAndHeadMethods, Get).WithOperation(WebhookOperations.GetWebhook);
        group.MapPatch("/{webhook}", Change).WithOperation(WebhookOperations.ChangeWebhook);
        group.MapDelete("/{webhook}", Remove).WithOperation(WebhookOperations.RemoveWebhook);
        group.MapPost("/{webhook}/rotate", RotateSecret).WithOperation(WebhookOperations.RotateWebhookSecret);
        group.MapPost("/{webhook}/test", SendTestDelivery).WithOperation(WebhookOperations.TestWebhook);
        group
            .MapMethods("/{webhook}/deliveries", Endpoints.GetAndHeadMethods, ListDeliveries)
            .WithOperation(WebhookOperations.ListDeliveries);
        group
            .MapPost("/{webhook}/deliveries/{delivery}/replay", ReplayDelivery)
            .WithOperation(WebhookOperations.ReplayDelivery);
        group.MapPost("/{webhook}/replay", ReplayChangesSince).WithOperation(WebhookOperations.ReplayDeliveries);
    }

    private static async Task<ApiResult<ListResponse<WebhookResponse>>> List(
        WebhookListFilter filter,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.WebhookQueries.List(
            caller,
            filter.Organisation ?? caller.Organisation,
            filter.Page.After,
            filter.Page.Fetch,
            cancellation
        );
        return outcome.Succeeded
            ? filter.Page.ToListResponse(outcome.Value, it => it.Id.Value, WebhookResponse.From)
            : outcome.Refusal.ToProblem();
    }

    private static async Task<ApiResult<WebhookResponse>> Register(
        Write<WebhookRequest> write,
        HttpRequest request,
        SelectionContexts contexts,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (await CheckSelectedItemsExist(write.Body.Selection, contexts, grains, request.HttpContext) is { } problem)
        {
            return problem;
        }

        var id = write.DeriveId<WebhookId>("whk");
        WebhookDraft draft = new(
            write.Body.Organisation ?? write.Command.By.Organisation,
            write.Body.Url,
            [.. write.Body.Types.Select(it => it.Name)],
            $"{request.Scheme}://{request.Host}/v1/changes",
            write.Body.Selection
        );
        return ToResultUnlessSecretGone(await grains.Webhook(id).Register(write.Command, draft, cancellation)) with
        {
            Location = $"/v1/webhooks/{id}",
        };
    }

    private static async Task<ApiResult<WebhookResponse>> Get(
        WebhookId webhook,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Webhook(webhook).Get(caller, cancellation)).ToResult(WebhookResponse.From);

    private static async Task<ApiResult<WebhookResponse>> Change(
        WebhookId webhook,
        Write<WebhookPatch> write,
        SelectionContexts contexts,
        IGrainFactory grains,
        HttpContext http
    )
    {
        if (await CheckSelectedItemsExist(write.Body.Selection, contexts, grains, http) is { } problem)
        {
            return problem;
        }

        var outcome = await grains.Webhook(webhook).Edit(write.Command, write.Body.ToChange(), http.RequestAborted);
        return outcome.ToResult(WebhookResponse.From);
    }

    private static async Task<ApiResult<NoContent>> Remove(
        WebhookId webhook,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Webhook(webhook).Remove(write.Command, cancellation)).ToResult(_ => NoContent.Instance);

    private static async Task<ApiResult<WebhookResponse>> RotateSecret(
        WebhookId webhook,
        Write<SecretRotation> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        ToResultUnlessSecretGone(
            await grains
                .Webhook(webhook)
                .RotateSecret(
                    write.Command,
                    TimeSpan.FromHours(write.Body.OverlapHours ?? Keys.KeyRotation.UsualHours),
                    cancellation
                )
        );

    /// <summary>
    /// Releases the request slot while waiting for the webhook's server, so that the call does not count towards the
    /// limit of concurrent requests.
    /// </summary>
    private static async Task<ApiResult<DeliveryResponse>> SendTestDelivery(
        WebhookId webhook,
        Write<Nothing> write,
        HttpContext http,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        http.Features.Get<RequestSlot>()?.Release();
        return (await grains.Webhook(webhook).SendTestEvent(write.Command.By, cancellation)).ToResult(
            DeliveryResponse.From
        );
    }

    private static async Task<ApiResult<ListResponse<DeliveryResponse>>> ListDeliveries(
        WebhookId webhook,
        DeliveryListFilter filter,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains
            .Webhook(webhook)
            .ListDeliveries(caller, filter.State, filter.After, filter.Page.Fetch, cancellation);
        return outcome.Succeeded
            ? filter.Page.ToListResponse(outcome.Value, DeliveryListFilter.CursorKeyOf, DeliveryResponse.From)
            : outcome.Refusal.ToProblem();
    }

    private static async Task<ApiResult<DeliveryResponse>> ReplayDelivery(
        WebhookId webhook,
        string delivery,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Webhook(webhook).ReplayDelivery(write.Command.By, delivery, cancellation);
        return outcome.ToResult(DeliveryResponse.From);
    }

    private static async Task<ApiResult<WebhookResponse>> ReplayChangesSince(
        WebhookId webhook,
        Write<ReplayRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains
            .Webhook(webhook)
            .ReplayChangesSince(write.Command.By, write.Body.Since, cancellation);
        return outcome.ToResult(WebhookResponse.From);
    }

    /// <summary>
    /// Refuses a selection that its feed would refuse for a misspelt name. The webhook would otherwise stay silent.
    /// </summary>
    private static async Task<Problem?> CheckSelectedItemsExist(
        string? address,
        SelectionContexts contexts,
        IGrainFactory grains,
        HttpContext http
    )
    {
        if (address is null || SelectedList.Read(address).List is not var (list, selection))
        {
            return null;
        }

        var invalid = Explanations.ProblemForCode("webhook.selection_invalid");
        if (list.Feed is { } feed && !await grains.FeedQueries.CanRead(Caller.Public, feed, http.RequestAborted))
        {
            return invalid with { Detail = $"There is no feed `{feed}`. `/feeds.opml` lists all." };
        }

        var at = await contexts.LoadSiteContext(selection, http);
        return SelectionContexts.CheckNamedItemsExist(selection, at, _ => invalid);
    }

    /// <summary>
    /// A repeated request whose secret is no longer valid returns a problem, instead of a secret that cannot be used.
    /// </summary>
    private static ApiResult<WebhookResponse> ToResultUnlessSecretGone(Outcome<WebhookView> outcome) =>
        outcome is { Replayed: true, Value.Secret: null } ? SecretGone : outcome.ToResult(WebhookResponse.From);

    private static Problem SecretGone { get; } =
        new(
            410,
            "webhook.secret_gone",
            "The secret from this request is no longer valid, because it was rotated. Create a new one with `…/rotate` and another `Idempotency-Key`."
        );
}
