using NetworkBackend.Api.Http.Paging;

namespace NetworkBackend.Tests.Gateway;

public class ReadingACursor
{
    private const string List = "/v1/centres?kind=local";

    [Theory]
    [InlineData("kbt")]
    [InlineData("638000000000000000 upd-abcdefgh")]
    [InlineData("å/ø")]
    public void a_cursor_returns_its_key_in_a_round_trip(string key) =>
        Assert.Equal(key, Cursor.Decode(List, Cursor.Encode(List, key)));

    [Theory]
    [InlineData("/v1/centres?kind=regional")]
    [InlineData("/v1/centres?")]
    [InlineData("/v1/members?kind=local")]
    public void a_cursor_from_another_list_or_filter_is_refused(string other) =>
        Assert.Null(Cursor.Decode(other, Cursor.Encode(List, "kbt")));

    [Theory]
    [InlineData("a\0b")]
    [InlineData("\0")]
    public void a_cursor_whose_key_contains_nul_is_refused(string key) =>
        Assert.Null(Cursor.Decode(List, Cursor.Encode(List, key)));

    [Fact]
    public void a_cursor_with_any_one_character_changed_is_refused()
    {
        var cursor = Cursor.Encode(List, "kbt");
        for (var i = 0; i < cursor.Length; i++)
        {
            var changed = cursor[..i] + (cursor[i] == 'A' ? 'B' : 'A') + cursor[(i + 1)..];
            Assert.Null(Cursor.Decode(List, changed));
        }
    }

    [Theory]
    [InlineData("")]
    [InlineData("AQ")]
    [InlineData("!!!!")]
    [InlineData("AQ==")]
    [InlineData("a b")]
    public void a_malformed_cursor_is_refused(string cursor) => Assert.Null(Cursor.Decode(List, cursor));

    [Fact]
    public void an_overlong_cursor_is_refused() => Assert.Null(Cursor.Decode(List, new string('A', 5000)));
}
