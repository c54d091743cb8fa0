using System.Collections.Immutable;
using System.Text.Json;
using NetworkBackend.Callers;
using NetworkBackend.Keys;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Start;
using NetworkBackend.Web.Desk.Programs;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Tests.Tour;

/// <summary>
/// Replaces the sandbox's keys in a page of the manual with the keys that the page tells its reader to get at the desk.
/// </summary>
internal sealed class DeskKeys(Server server, string page)
{
    private const string OperatorBearer = "Bearer $(cat sandbox/operator.key)";

    private readonly string _text = File.ReadAllText(Path.Combine(Repository.Root, page));

    private Client Operator => new(server.Client, server.OperatorKey);

    private ProgramPurpose[] NamedPurposes =>
        [
            .. ProgramPurpose.All.Where(it =>
                _text.Contains($"*{it.Label(DeskWords.ForLanguage("en"))}*", StringComparison.Ordinal)
            ),
        ];

    /// <summary>
    /// The page's statements, in which the operator only issues keys, unless the page says that the desk has none for
    /// it.
    /// </summary>
    public async Task<IReadOnlyList<Line>> Statements()
    {
        var lines = Lines.In(page).ToArray();
        if (NamedPurposes.Length == 0 && _text.Contains("a key from the operator", StringComparison.Ordinal))
        {
            return lines;
        }

        for (var i = 0; i < lines.Length; i++)
        {
            var statement = lines[i].Statement;
            if (statement.Contains(OperatorBearer, StringComparison.Ordinal))
            {
                var bearer = $"Bearer {await Make("kbt", NamedPurposes)}";
                lines[i] = lines[i] with
                {
                    Statement = statement.Replace(OperatorBearer, bearer, StringComparison.Ordinal),
                };
            }
            else if (statement.Contains("$operator", StringComparison.Ordinal))
            {
                Assert.Contains("/v1/keys", statement, StringComparison.Ordinal);
                var request = JsonElement.Parse(statement.Split('\'')[1]);
                if (request.GetProperty("role").ValueEquals("editor"))
                {
                    var variable = lines[i + 1].Statement.Split('=')[0];
                    lines[i + 1] = new($"{variable}={await IssueLike(request, "scopes")}", Prints: null);
                }
            }
        }

        return lines;
    }

    /// <summary>A key from the desk with exactly the permissions of another key.</summary>
    public async Task<string> IssueLike(string key)
    {
        var current = await Operator.With(key).Get("/v1/keys/current");
        return await IssueLike(current.IsStatus(200).Json, "permissions");
    }

    /// <summary>Gives a centre a new leader, who signs in.</summary>
    public static async Task<Visitor> SignInLeader(Client admin, string organisation)
    {
        var person = (await admin.Post("/v1/persons", new { name = "Leder" })).Text("id");
        await admin.Put($"/v1/centres/{organisation}/staff/{person}", new { role = "leader" });
        var link = await admin.Post(
            "/v1/keys",
            new
            {
                label = "link",
                organisation,
                person,
                role = "leader",
                purpose = "sign-in-link",
            }
        );
        Visitor leader = new(admin.Http.BaseAddress!);
        await leader.Open($"/logg-inn?kode={link.Text("key")}");
        await leader.Press("Logg inn");
        return leader;
    }

    private Task<string> IssueLike(JsonElement key, string scopesField)
    {
        var centre = key.GetProperty("organisation").GetString()!;
        var scopes = key.GetProperty(scopesField).Deserialize<ImmutableArray<string>>();
        KeyRequest request = new("Manual", new(centre), Role.Editor, Person: null, scopes, Expires: null);
        var purposes = ProgramPurpose.PurposesOfKey(request);
        Assert.Empty(purposes.Except(NamedPurposes));
        return Make(centre, [.. purposes]);
    }

    private async Task<string> Make(string centre, ProgramPurpose[] purposes)
    {
        Assert.True(purposes.Length > 0, $"{page} uses a key that it does not tell its reader to get at the desk.");
        using var leader = await SignInLeader(Operator, centre);
        await leader.Open($"/desk/{centre}/programmer");
        await leader.Press("Lag nøkkel", ("navn", "Manual"), ("formal", purposes.Select(it => it.FormValue).ToArray()));
        return leader.Page.QuerySelector("input[data-copy]")!.GetAttribute("value")!;
    }
}
