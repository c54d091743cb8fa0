using System.Text.RegularExpressions;
using NetworkBackend.Api.Changes;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Changes;

[Collection("gateway")]
public partial class FollowingChanges(RunningGateway gateway)
{
    [Fact]
    public async Task the_change_feed_lists_a_published_update_in_sequence_order()
    {
        var next = await gateway.Public.ReadToEnd("/v1/changes?limit=100");
        var centre = await gateway.CreateCentre();
        var update = await RunningGateway.PublishUpdate(gateway.Operator, centre);
        var page = await gateway.Public.Get(next);
        var seqs = page.Items.Select(it => it.GetProperty("seq").GetInt64()).ToArray();
        Assert.Equal(seqs.Order(), seqs);
        Assert.Contains(page.Items, json =>
            json.GetProperty("type").GetString() == "update.published"
            && json.GetProperty("id").GetString() == update.Text("id")
        );
    }

    [Fact]
    public async Task the_types_filter_excludes_other_change_types()
    {
        await RunningGateway.PublishUpdate(gateway.Operator, await gateway.CreateCentre());
        var page = await gateway.Public.Get("/v1/changes?types=update.published&limit=100");
        Assert.All(page.Items, it => Assert.Equal("update.published", it.GetProperty("type").GetString()));
    }

    [Fact]
    public async Task an_unknown_change_type_gets_400_listing_the_valid_types() =>
        Assert.EndsWith(
            string.Join(", ", ChangeTypes.Known),
            (await gateway.Public.Get("/v1/changes?types=foo"))
                .IsProblem(400, "query.invalid")
                .Json.GetProperty("errors")
                .GetProperty("types")[0]
                .GetString(),
            StringComparison.Ordinal
        );

    [Fact]
    public void the_known_change_types_match_the_types_emitted_by_grains()
    {
        var told =
            from file in Directory.EnumerateFiles(
                Path.Combine(Repository.Root, "grains"),
                "*.cs",
                SearchOption.AllDirectories
            )
            let text = File.ReadAllText(file)
            where text.Contains("PublicChanges.InsertPublicChangeStatement(", StringComparison.Ordinal)
            from Match place in PlaceOfAType().Matches(text)
            from Match type in TypeName().Matches(place.Value)
            select type.Groups[1].Value;
        Assert.Equal(told.Distinct().Order(StringComparer.Ordinal), ChangeTypes.Known);
    }

    [Fact]
    public async Task a_cursor_from_before_a_restore_gets_410_resync()
    {
        var old = Cursor.Encode(Page.CursorScopeOf("/v1/changes", ""), "-7 1");
        await gateway.Public.Get($"/v1/changes?after={old}").IsProblem(410, "changes.resync");
    }

    /// <summary>
    /// The first argument of <c>PublicChanges.InsertPublicChangeStatement</c>, or a switch arm that gives or passes on
    /// a text.
    /// </summary>
    [GeneratedRegex(
        @"PublicChanges\.InsertPublicChangeStatement\([^,]+|=>\s+(ChangeLogStatements\(\s*\w+,\s+)?""[^""]+"""
    )]
    private static partial Regex PlaceOfAType();

    [GeneratedRegex("\"([a-z]+\\.[a-z_]+)\"")]
    private static partial Regex TypeName();
}
