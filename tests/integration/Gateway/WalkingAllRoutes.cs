using Microsoft.AspNetCore.Routing;
using NetworkBackend.Api.Http.Addresses;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Keys;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Tests.Gateway;

[Collection("gateway")]
[Trait("Size", "rest")]
public class WalkingAllRoutes(RunningGateway gateway)
{
    private IEnumerable<(string Method, string Path, Operation? Operation)> Routes =>
        from endpoint in gateway.Endpoints
        where endpoint.Metadata.GetMetadata<DeskPage>() is null // KeepingOthersOut asks for those
        from method in endpoint.Metadata.GetMetadata<HttpMethodMetadata>()!.HttpMethods
        select (method, Filled(RunningGateway.AddressOf(endpoint)), endpoint.Metadata.GetMetadata<Operation>());

    [Fact]
    public void every_route_under_v1_has_an_operation()
    {
        Assert.NotEmpty(Routes);
        Assert.All(Routes.Where(it => it.Path.StartsWith("/v1/", StringComparison.Ordinal)), route =>
            Assert.NotNull(route.Operation)
        );
    }

    [Fact]
    public void every_write_route_has_a_known_permission() =>
        Assert.All(Routes.Where(it => it.Method is not ("GET" or "HEAD") && it.Operation?.IsProtocol != true), route =>
            Assert.Contains(route.Operation!.Permission, Permission.AllScopeNames)
        );

    [Fact]
    public async Task every_route_with_a_permission_gives_401_without_a_credential() =>
        await ForAll(
            it => it.Operation is { Permission: not null, NeedsNoKey: false },
            async (method, path, _) =>
            {
                var reply = await gateway.Public.Send(method, path, null);
                Assert.StartsWith("Bearer", reply.Header("WWW-Authenticate"), StringComparison.Ordinal);
                Assert.Equal(401, reply.Status);
            }
        );

    [Fact]
    public void answering_an_evaluation_is_the_only_write_without_a_credential() =>
        Assert.Equal(
            ["answerEvaluation"],
            Routes.Select(it => it.Operation).OfType<Operation>().Where(it => it.NeedsNoKey).Select(it => it.Name)
        );

    [Fact]
    public void only_the_websub_and_stream_operations_are_marked_as_protocols() =>
        Assert.Equal(
            [
                "answerHub",
                "askHub",
                "hearHub",
                "streamAllFeed",
                "streamChanges",
                "streamFeedOf",
                "streamFeedOfMembers",
                "streamJointFeed",
            ],
            Routes
                .Select(it => it.Operation)
                .OfType<Operation>()
                .Where(it => it.IsProtocol)
                .Select(it => it.Name)
                .Distinct()
                .Order()
        );

    [Fact]
    public async Task every_operation_gives_401_for_an_invalid_key() =>
        await ForAll(
            it => it.Operation is not null,
            async (method, path, _) =>
            {
                var reply = await gateway.Public.With("rbs_aaaaaaaaaaaa_bbbbbbbbbbbb").Send(method, path, null);
                Assert.Contains("invalid_token", reply.Header("WWW-Authenticate"), StringComparison.Ordinal);
                Assert.Equal(401, reply.Status);
            }
        );

    [Fact]
    public async Task every_write_route_gives_415_for_a_plain_text_body() =>
        await ForAll(
            it => it.Operation?.Permission is not null && it.Method is not ("GET" or "HEAD"),
            async (method, path, _) =>
                await gateway
                    .Operator.Send(method, path, Client.Raw("{}", "text/plain"))
                    .IsProblem(415, "body.media_type")
        );

    [Fact]
    public async Task every_write_route_gives_400_for_an_unknown_json_field() =>
        await ForAll(
            route =>
                route.Operation?.Permission is not null
                && route.Operation.Name is not ("uploadPicture" or "uploadFile")
                && route.Method is not ("GET" or "HEAD"),
            async (method, path, _) =>
            {
                var reply = await gateway
                    .Operator.Send(method, path, Client.Raw("{\"createdAt\":1}"))
                    .IsProblem(400, "body.invalid");
                Assert.True(reply.Json.GetProperty("errors").TryGetProperty("$.createdAt", out var _));
            }
        );

    [Fact]
    public async Task every_route_gives_405_with_an_allow_header_for_trace() =>
        await ForAll(
            _ => true,
            async (_, path, _) =>
            {
                var reply = await gateway.Operator.Send("TRACE", path, null).IsProblem(405, "method.not_allowed");
                Assert.NotEmpty(reply.Header("Allow")!);
            }
        );

    [Fact]
    public async Task head_has_the_same_status_content_type_and_etag_as_get_on_every_route() =>
        await ForAll(
            it => it.Method == "GET" && it.Operation is not null,
            async (_, path, _) =>
            {
                var get = await gateway.Operator.Get(path);
                var head = await gateway.Operator.Send("HEAD", path, null);
                for (var again = 0; again < 5 && head.Tag != get.Tag; again++)
                {
                    // What earlier tests began on this gateway can change a resource between the two requests.
                    (get, head) = (await gateway.Operator.Get(path), await gateway.Operator.Send("HEAD", path, null));
                }

                Assert.Equal((get.Status, get.Header("Content-Type")), (head.Status, head.Header("Content-Type")));
                Assert.Empty(head.Body);

                // The status has measurements, such as the free disk space, which differ for each request.
                if (path != "/v1/status")
                {
                    Assert.Equal(get.Tag, head.Tag);
                }
            }
        );

    [Fact]
    public async Task tracking_parameters_change_no_routes_status_or_content_type() =>
        await ForAll(
            it => it.Method == "GET" && it.Operation?.IsProtocol != true,
            async (_, path, _) =>
            {
                var alone = await gateway.Public.Get(path);
                var shared = await gateway.Public.Get($"{path}?utm_source=nyhetsbrev&fbclid=IwAR0abc&mc_cid=1");
                Assert.Equal(
                    (alone.Status, alone.Header("Content-Type")),
                    (shared.Status, shared.Header("Content-Type"))
                );
            }
        );

    [Fact]
    public void no_route_has_a_query_parameter_named_like_a_tracking_parameter() =>
        Assert.All(gateway.Endpoints.SelectMany(it => it.Metadata.OfType<QueryParameter>()), it =>
            Assert.False(TrackingParameters.IsTrackingParameter(it.Name), it.Name)
        );

    [Fact]
    public async Task every_route_sends_a_trace_id_and_the_browser_security_headers() =>
        await ForAll(
            _ => true,
            async (method, path, _) =>
            {
                var reply = await gateway.Public.Send(method, path, null);
                Assert.Equal(32, reply.Header("X-Trace-Id")!.Length);
                Assert.Empty(Browsers.Faults(method, reply));
            }
        );

    [Fact]
    public async Task cors_preflight_allows_reads_and_no_writes_on_every_route() =>
        await ForAll(
            _ => true,
            async (method, path, _) =>
            {
                var reply = await gateway.Public.Send(
                    "OPTIONS",
                    path,
                    null,
                    ("Origin", "https://a.example"),
                    ("Access-Control-Request-Method", method),
                    ("Access-Control-Request-Headers", "authorization")
                );
                var isRead = method is "GET" or "HEAD";
                Assert.Equal(
                    (204, isRead ? "*" : null, isRead ? "GET, HEAD" : null),
                    (
                        reply.Status,
                        reply.Header("Access-Control-Allow-Origin"),
                        reply.Header("Access-Control-Allow-Methods")
                    )
                );
                Assert.Equal(
                    isRead,
                    reply.Header("Access-Control-Allow-Headers")?.Contains("Authorization", StringComparison.Ordinal)
                        == true
                );
            }
        );

    private async Task ForAll(
        Func<(string Method, string Path, Operation? Operation), bool> which,
        Func<string, string, Operation?, Task> check
    )
    {
        var routes = Routes.Where(which).ToArray();
        Assert.NotEmpty(routes);
        foreach (var (method, path, operation) in routes)
        {
            try
            {
                await check(method, path, operation);
            }
            catch (Exception failure)
            {
                throw new InvalidOperationException($"{method} {path}: {failure.Message}", failure);
            }
        }
    }

    private static string Filled(string pattern) =>
        pattern
            .Replace("/updates/{id}", "/updates/upd-aaaaaaaaaaaa", StringComparison.Ordinal)
            .Replace("/pictures/{id}", "/pictures/pic-aaaaaaaaaaaa", StringComparison.Ordinal)
            .Replace("/files/{id}", "/files/fil-aaaaaaaaaaaa", StringComparison.Ordinal)
            .Replace("/filer/{id}/{name}", "/filer/fil-aaaaaaaaaaaa/rapport.pdf", StringComparison.Ordinal)
            .Replace("{width}", "480", StringComparison.Ordinal)
            .Replace("/keys/{id}", "/keys/key-aaaaaaaaaaaa", StringComparison.Ordinal)
            .Replace("/persons/{id}", "/persons/per-aaaaaaaaaaaa", StringComparison.Ordinal)
            .Replace("{issuer}", "staff", StringComparison.Ordinal)
            .Replace("{person}", "per-aaaaaaaaaaaa", StringComparison.Ordinal)
            .Replace("/consultations/{id}", "/consultations/con-aaaaaaaaaaaa", StringComparison.Ordinal)
            .Replace("/activities/{id}", "/activities/act-aaaaaaaaaaaa", StringComparison.Ordinal)
            .Replace("/offerings/{id}", "/offerings/off-aaaaaaaaaaaa", StringComparison.Ordinal)
            .Replace("{date}", "2027-03-04", StringComparison.Ordinal)
            .Replace("/calendars/activities/{id}", "/calendars/activities/act-aaaaaaaaaaaa", StringComparison.Ordinal)
            .Replace(
                "/calendars/appointments/{id}",
                "/calendars/appointments/act-aaaaaaaaaaaa",
                StringComparison.Ordinal
            )
            .Replace("{registration}", "reg-aaaaaaaaaaaa", StringComparison.Ordinal)
            .Replace("{question}", "1", StringComparison.Ordinal)
            .Replace("{table}", "1", StringComparison.Ordinal)
            .Replace("{number}", "1", StringComparison.Ordinal)
            .Replace("{version}", "1", StringComparison.Ordinal)
            .Replace("{id}", "nobody", StringComparison.Ordinal)
            .Replace("{centre}", "nobody", StringComparison.Ordinal)
            .Replace("{finding}", "fnd-aaaaaaaaaaaa", StringComparison.Ordinal)
            .Replace("{sha256}", new string('a', 64), StringComparison.Ordinal)
            .Replace("/sources/{source}", "/sources/src-aaaaaaaaaaaa", StringComparison.Ordinal)
            .Replace("{webhook}", "whk-aaaaaaaaaaaa", StringComparison.Ordinal)
            .Replace("{delivery}", "chg-1-1", StringComparison.Ordinal)
            .Replace("{into}", "upd-bbbbbbbbbbbb", StringComparison.Ordinal)
            .Replace("{update}", "upd-aaaaaaaaaaaa", StringComparison.Ordinal)
            .Replace("{member}", "nobody", StringComparison.Ordinal)
            .Replace("{owner}/{externalId}", "nobody/17", StringComparison.Ordinal)
            .Replace("{owner}", "nobody", StringComparison.Ordinal)
            .Replace("{activity}", "act-aaaaaaaaaaaa", StringComparison.Ordinal)
            .Replace("{offering}", "off-aaaaaaaaaaaa", StringComparison.Ordinal)
            .Replace("{consultation}", "con-aaaaaaaaaaaa", StringComparison.Ordinal)
            .Replace("{archive}", "1-0", StringComparison.Ordinal)
            .Replace("{type}", "update", StringComparison.Ordinal)
            .Replace("{format}", "rss", StringComparison.Ordinal)
            .Replace("{feed}", "joint", StringComparison.Ordinal)
            .Replace("{kind}/{key}", "topics/hope", StringComparison.Ordinal)
            .Replace("{code}", "cursor.invalid", StringComparison.Ordinal);
}
