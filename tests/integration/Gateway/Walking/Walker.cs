using System.Text.RegularExpressions;
using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Tests.Gateway.Walking;

/// <summary>A kind of caller.</summary>
/// <param name="Role">As what; none for the public.</param>
/// <param name="IsOwn">True for one of the organisation whose it is that is asked for.</param>
internal sealed record Walking(Role Role, bool IsOwn)
{
    public static IEnumerable<Walking> Kinds =>
        [
            new(Role.None, false),
            new(Role.Operator, false),
            .. from role in new[] { Role.Reader, Role.Editor, Role.Leader }
            from own in new[] { false, true }
            select new Walking(role, own),
        ];

    public override string ToString() =>
        Role is Role.None or Role.Operator ? $"{Role}" : $"{Role} {(IsOwn ? "of its own" : "of another")}";
}

/// <summary>
/// Goes through a story as one kind of caller: tries each step, and holds what comes of it against the table. What such
/// a caller may not do is then done by somebody who may, so that the story goes on.
/// </summary>
internal sealed partial class Walker(
    RunningGateway gateway,
    Walking kind,
    string outside,
    RecordedExamples? examples = null
)
{
    private readonly Dictionary<string, Client> _clients = [];
    private readonly List<(Regex Request, Operation Operation)> _routes =
    [
        .. from route in gateway.Requests
        let pattern = $"^{string.Concat(Regex.Split(route.Request, @"(\{[^}]*\})").Select(part => part.StartsWith('{') ? "[^/?]+" : Regex.Escape(part)))}$"
        orderby pattern.Contains("[^", StringComparison.Ordinal)
        select (new Regex(pattern), route.Operation),
    ];

    /// <summary>The operations that were tried.</summary>
    public HashSet<string> Tried { get; } = new(StringComparer.Ordinal);

    /// <summary>Where the table says otherwise.</summary>
    public List<string> Otherwise { get; } = [];

    /// <summary>Called with the method and the path after each step that this caller could carry out.</summary>
    public Func<Client, Operation, string, string, Task> AfterStep { get; init; } = (_, _, _, _) => Task.CompletedTask;

    /// <summary>One step of the story.</summary>
    /// <param name="own">The organisation whose it is.</param>
    /// <param name="method">How.</param>
    /// <param name="path">What.</param>
    /// <param name="body">What is sent.</param>
    /// <param name="tagOf">
    /// Where the version is read that this is based on; <c>*</c> for any, <c>new</c> to create.
    /// </param>
    /// <param name="self">Who does it for themself; operators do what nobody else does.</param>
    public async Task<Reply> Step(
        string own,
        string method,
        string path,
        object? body = null,
        string? tagOf = null,
        Client? self = null
    )
    {
        var operation = _routes.First(it => it.Request.IsMatch($"{method} {path.Split('?')[0]}")).Operation;
        Tried.Add(operation.Name);
        var access = operation.Access;
        var mayDo = kind.Role == Role.None ? access.IsPublic : access.Allows(kind.Role, kind.IsOwn);
        var reply = await Sent(await Me(own), method, path, body, tagOf);
        if (mayDo == reply.Status is 401 or 403 or 404)
        {
            Otherwise.Add(
                $"{operation.Name}: {kind}, who may{(mayDo ? "" : " not")} by the table, is answered {reply.Status} {(reply.Status < 400 ? "" : reply.Code)}"
            );
        }

        if (kind.IsOwn && !mayDo && reply.Status == 403 && !MissingRole().IsMatch(reply.Text("detail")))
        {
            Otherwise.Add(
                $"{operation.Name}: {kind} is not told which role is missing, but {reply.Code}: {reply.Text("detail")}"
            );
        }

        if (reply.Status is >= 200 and < 300)
        {
            await Record(operation, method, path, body, reply);
            await AfterStep(await Me(own), operation, method, path);
            return kind.Role == Role.None && method == "GET" ? await NotSentAgain(path, reply) : reply;
        }

        var other = await Sent(self ?? gateway.Operator, method, path, body, tagOf);
        if (other.Status is < 200 or >= 300)
        {
            throw new InvalidOperationException(
                $"{kind}: {method} {path}: {reply.Status} {reply.Code}, then {other.Status} {other.Code}"
            );
        }

        await Record(operation, method, path, body, other);
        return other;
    }

    private async Task Record(Operation operation, string method, string path, object? body, Reply reply)
    {
        if (examples is null)
        {
            return;
        }

        var withoutKey = method == "GET" && operation.Permission is null ? await gateway.Public.Get(path) : reply;
        examples.Keep(operation.Name, body, reply);
        examples.KeepCall(
            operation.Name,
            path,
            body,
            reply,
            withKey: withoutKey.Status != reply.Status || withoutKey.Body.Length != reply.Body.Length
        );
    }

    /// <summary>Whoever has the current version of something public gets no other copy of it.</summary>
    private async Task<Reply> NotSentAgain(string path, Reply first)
    {
        if (
            first.Tag is { } tag
            && (await gateway.Public.Get(path, ("If-None-Match", tag))) is { Status: 200 } again
            && again.Tag == tag
        )
        {
            Otherwise.Add($"{path} is sent again to somebody who has it");
        }

        return first;
    }

    private async Task<Client> Me(string own)
    {
        var organisation =
            kind.Role is Role.None or Role.Operator ? ""
            : kind.IsOwn ? own
            : outside;
        if (!_clients.TryGetValue(organisation, out var client))
        {
            _clients[organisation] = client = kind.Role switch
            {
                Role.None => gateway.Public,
                Role.Operator => await Operating(),
                _ => await gateway.CreatePersonFor(organisation, kind.Role.ToString().ToLowerInvariant()),
            };
        }

        return client;
    }

    private async Task<Client> Operating()
    {
        var person = (await gateway.Operator.Post("/v1/persons", new { name = "Operator" })).Text("id");
        return gateway.Public.With((
                await gateway.Operator.Post(
                    "/v1/keys",
                    new
                    {
                        label = "walking",
                        role = "operator",
                        person,
                    }
                )
            ).IsStatus(201).Text("key"));
    }

    private async Task<Reply> Sent(Client client, string method, string path, object? body, string? tagOf)
    {
        (string, string)[] headers = tagOf switch
        {
            null => [],
            "new" => [("If-None-Match", "*")],
            "*" => [IfMatch.Any],
            _ => [("If-Match", (await gateway.Operator.Get(tagOf)).Tag!)],
        };
        return method switch
        {
            "GET" => await client.Get(path, headers),
            "PUT" => await client.Put(path, body, headers),
            "PATCH" => await client.Patch(path, body, headers),
            "DELETE" => await client.Delete(path, headers),
            _ when body is byte[] picture => await client.Send(
                method,
                path,
                new ByteArrayContent(picture)
                {
                    Headers =
                    {
                        ContentType = new(
                            path.StartsWith("/v1/files", StringComparison.Ordinal) ? "application/pdf" : "image/png"
                        ),
                    },
                },
                headers
            ),
            _ => body is Dictionary<string, string> form
                ? await client.Send(method, path, new FormUrlEncodedContent(form), headers)
                : await client.Post(path, body, headers),
        };
    }

    [GeneratedRegex(@"\b(editor|leader|operator|person)s?\b", RegexOptions.IgnoreCase)]
    private static partial Regex MissingRole();
}
