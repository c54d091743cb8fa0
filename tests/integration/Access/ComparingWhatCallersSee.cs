using NetworkBackend.Api;
using NetworkBackend.Callers;
using NetworkBackend.Tests.Gateway.Running;

namespace NetworkBackend.Tests.Access;

/// <summary>Compares what each kind of caller sees with <c>who-sees-what.md</c>.</summary>
[Collection("site")]
public class ComparingWhatCallersSee(RunningGateway gateway, AccessStory story) : IClassFixture<AccessStory>
{
    private readonly AccessTable table = AccessTable.Read();

    [Fact]
    public void has_every_operation_and_page_and_no_other()
    {
        HashSet<string> known = [.. table.Rows.Select(it => it.Name), .. table.Changing];
        HashSet<string> there =
        [
            .. ApiConcepts.Operations.All.Select(it => it.Name),
            .. gateway.DeskPages.Select(it => it.PermissionName),
        ];
        Assert.True(
            there.IsSubsetOf(known),
            $"Write into who-sees-what.md what callers see with: {string.Join(", ", there.Except(known))}"
        );
        Assert.Empty(known.Except(there));
    }

    /// <summary>One example of each.</summary>
    [Fact]
    public Task shows_each_secret_only_to_those_who_may_see_it() => Compare(table.Parts.Values.Select(it => it[0]));

    [Fact]
    public Task a_stranger_reads_a_participant_nowhere()
    {
        var rows = table.Rows.Where(row => row.Seen.Values.Any(it => it.Split(", ").Contains("participant"))).ToList();
        Assert.Contains(rows, it => it.Name == "getRegistration");
        return Compare(rows);
    }

    [Fact]
    public Task shows_each_link_what_its_kind_allows() =>
        Compare(table.Rows.Where(it => it.Request.Contains("{code}", StringComparison.Ordinal)));

    [Fact]
    public Task hides_in_the_audit_log_what_the_activity_hides() =>
        Compare(table.Rows.Where(it => it.Name is "listAudit" or "getActivity"));

    [Fact, Trait("Size", "long")]
    public Task shows_no_secret_in_any_other_place() => Compare(table.Rows);

    [Fact]
    public Task shows_a_key_what_its_permission_says() => ComparePermissions(["registrations.read"]);

    [Fact, Trait("Size", "long")]
    public Task shows_every_key_what_its_permission_says() =>
        ComparePermissions(ApiConcepts.Operations.GrantablePermissionsFor(Role.Leader));

    private async Task Compare(IEnumerable<AccessRow> rows)
    {
        List<string> otherwise = [];
        foreach (var row in rows)
        {
            Dictionary<string, string> seen = [];
            foreach (var caller in story.Callers)
            {
                seen[caller.Name] = await story.Sees(caller, row.Request);
            }

            var expected = row.Seen.Count > 0 ? row.Seen : seen.ToDictionary(it => it.Key, _ => AccessTable.Nothing);
            if (!expected.SequenceEqual(seen))
            {
                otherwise.Add((row with { Seen = seen }).ToString());
            }
        }

        Assert.True(otherwise.Count == 0, $"These rows are different now:\n{string.Join('\n', otherwise)}");
    }

    private async Task ComparePermissions(IEnumerable<string> permissions)
    {
        List<string> otherwise = [];
        foreach (var permission in permissions)
        {
            var key = await story.With(permission);
            HashSet<string> seen = [];
            foreach (var row in table.Rows)
            {
                seen.UnionWith((await story.Sees(key, row.Request)).Split(", "));
            }

            var all = AccessStory.Together(seen);
            if (table.OfPermissions.GetValueOrDefault(permission) != all)
            {
                otherwise.Add($"| `{permission}` | {all} |");
            }
        }

        Assert.True(
            otherwise.Count == 0,
            $"These permissions show something else now:\n{string.Join('\n', otherwise)}"
        );
    }
}
