using NetworkBackend.Api;

namespace NetworkBackend.Tests.Access;

/// <summary>Compares what each kind of caller sees with <c>who-sees-what.md</c>.</summary>
[Collection("site")]
public class ComparingWhatCallersSee(RunningGateway gateway, AccessStory story) : IClassFixture<AccessStory>
{
    private readonly AccessTable _table = AccessTable.Read();

    [Fact]
    public void the_visibility_table_lists_exactly_the_existing_operations_and_desk_pages()
    {
        HashSet<string> known = [.. _table.Rows.Select(it => it.Name), .. _table.Changing];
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
    public Task each_secret_is_shown_only_to_the_callers_in_the_visibility_table() =>
        Compare(_table.Parts.Values.Select(it => it[0]));

    [Fact]
    public Task no_operation_shows_a_participant_to_an_unauthorised_caller()
    {
        var rows = _table.Rows.Where(row => row.Seen.Values.Any(it => it.Split(", ").Contains("participant"))).ToList();
        Assert.Contains(rows, it => it.Name == "getRegistration");
        return Compare(rows);
    }

    [Fact]
    public Task each_kind_of_secret_link_shows_only_the_data_in_the_visibility_table() =>
        Compare(_table.Rows.Where(it => it.Request.Contains("{code}", StringComparison.Ordinal)));

    [Fact]
    public Task the_audit_log_hides_the_same_data_as_the_activity() =>
        Compare(_table.Rows.Where(it => it.Name is "listAudit" or "getActivity"));

    [Fact, Trait("Size", "long")]
    public Task every_operation_and_page_matches_the_visibility_table() => Compare(_table.Rows);

    [Fact]
    public Task a_key_scoped_to_reading_registrations_sees_only_the_permitted_data() =>
        ComparePermissions(["registrations.read"]);

    [Fact, Trait("Size", "long")]
    public Task a_key_with_any_single_scope_sees_only_the_permitted_data() =>
        ComparePermissions(ApiConcepts.Operations.GrantablePermissionsFor(Role.Leader));

    private async Task Compare(IEnumerable<AccessRow> rows)
    {
        List<string> otherwise = [];
        foreach (var row in rows)
        {
            Dictionary<string, string> seen = [];
            foreach (var caller in story.Callers)
            {
                seen[caller.Name] = await story.FindVisibleSecrets(caller, row.Request);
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
            var key = await story.IssueKeyWith(permission);
            HashSet<string> seen = [];
            foreach (var row in _table.Rows)
            {
                seen.UnionWith((await story.FindVisibleSecrets(key, row.Request)).Split(", "));
            }

            var all = AccessStory.Together(seen);
            if (_table.OfPermissions.GetValueOrDefault(permission) != all)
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
