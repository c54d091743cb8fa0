using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

public class ListingUpdates
{
    private static readonly UpdateFilter anything = new(null, null, null, null, null, null, null, null);

    private static UpdateListQuery Query(Caller by, UpdateFilter? filter = null) =>
        new(by, filter ?? anything, null, 20);

    [Theory]
    [InlineData("public")]
    public void the_public_query_selects_only_published_public_updates(string caller)
    {
        var query = Query(As(caller)).Statement;
        Assert.Matches(
            @"WHERE u.state = 'published' AND u.audience = 'public' AND \(\(SELECT 1 FROM member_row ",
            query.Sql
        );
    }

    [Fact]
    public void an_organisations_query_also_selects_updates_where_the_organisation_is_a_party()
    {
        var query = Query(Reader(Varres)).Statement;
        Assert.Contains("p.kind = 'party' AND p.value = @p0", query.Sql, StringComparison.Ordinal);
        Assert.Equal("varres", query.Values[0]);
    }

    [Fact]
    public void a_key_without_a_role_gets_only_the_public_query() =>
        Assert.DoesNotContain(
            "party",
            Query(Reader(Varres) with { Role = Role.None }).Statement.Sql,
            StringComparison.Ordinal
        );

    [Fact]
    public void the_operators_query_is_not_limited_to_published_updates() =>
        Assert.DoesNotContain("published' ", Query(Caller.System).Statement.Sql, StringComparison.Ordinal);

    [Fact]
    public void a_state_filter_never_widens_the_callers_access()
    {
        Assert.True(Query(Caller.Public, anything with { State = UpdateState.Draft }).HasNothingVisible);
        Assert.True(
            Query(
                Reader(Varres) with
                {
                    Role = Role.None,
                },
                anything with
                {
                    State = UpdateState.Draft,
                }
            ).HasNothingVisible
        );
        Assert.Contains(
            "l.kind = 'party' AND l.value = @p0",
            Query(Reader(Varres), anything with { State = UpdateState.Draft }).Statement.Sql,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "u.state = @p1",
            Query(Reader(Varres), anything with { State = UpdateState.Draft }).Statement.Sql,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void filter_values_are_sql_parameters_and_never_sql_text()
    {
        var query = Query(Caller.Public, anything with { Tag = "'; DROP TABLE journal; --" }).Statement;
        Assert.DoesNotContain("DROP", query.Sql, StringComparison.OrdinalIgnoreCase);
        Assert.Contains("'; drop table journal; --", query.Values);
    }

    [Fact]
    public void the_date_filter_uses_the_publication_date()
    {
        var query = Query(Caller.Public, anything with { From = Noon, To = Noon.AddDays(1) }).Statement;
        Assert.Contains("u.dated >= @p0 AND u.dated < @p1", query.Sql, StringComparison.Ordinal);
    }

    [Fact]
    public void the_next_page_continues_after_the_last_date_and_id()
    {
        var query = new UpdateListQuery(Caller.Public, anything, new(Noon, new("upd-abcdefgh")), 20).Statement;
        Assert.Contains("(u.dated, u.id) < (@p0, @p1)", query.Sql, StringComparison.Ordinal);
        Assert.Equal([Noon, "upd-abcdefgh", 20L], query.Values.ToArray());
    }
}
