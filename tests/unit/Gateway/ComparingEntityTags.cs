using System.Text;
using Microsoft.Extensions.Primitives;
using NetworkBackend.Api.Http.Conditionals;

namespace NetworkBackend.Tests.Gateway;

public class ComparingEntityTags
{
    private static readonly EntityTag tag = EntityTag.Of(7, "full");

    [Theory]
    [InlineData("\"7-full\"")]
    [InlineData("W/\"7-full\"")]
    [InlineData("\"7-full-br\"")]
    [InlineData("\"7-full-gzip\"")]
    [InlineData("\"6\", \"7-full\"")]
    [InlineData("*")]
    public void an_etag_matches_in_any_content_encoding(string field) =>
        Assert.NotNull(tag.FindMatchingClientTag(field));

    [Theory]
    [InlineData("\"7\"")]
    [InlineData("\"7-closed\"")]
    [InlineData("\"70-full\"")]
    [InlineData("7-full")]
    [InlineData("\"7-full-zstd\"")]
    [InlineData("")]
    public void a_different_etag_does_not_match(string field) => Assert.Null(tag.FindMatchingClientTag(field));

    [Theory]
    [InlineData("\"7-full-gzip\"", "\"7-full-gzip\"")]
    [InlineData("\"6\", W/\"7-full-br\"", "\"7-full-br\"")]
    [InlineData("*", "\"7-full\"")]
    [InlineData("\"7\"", null)]
    public void the_matching_etag_is_picked_from_the_header(string field, string? named) =>
        Assert.Equal(named, tag.FindMatchingClientTag(field));

    [Fact]
    public void an_etag_on_a_second_header_line_matches() =>
        Assert.NotNull(tag.FindMatchingClientTag(new StringValues(["\"1\"", "\"7-full\""])));

    [Theory]
    [InlineData("\"7\"", 7L)]
    [InlineData("\"7-full\"", 7L)]
    [InlineData("\"7-full-br\"", 7L)]
    [InlineData("W/\"7\"", 7L)]
    [InlineData("\"abc\"", -1L)]
    [InlineData("\"0\"", -1L)]
    [InlineData("\"-1\"", -1L)]
    [InlineData("7", null)]
    [InlineData("\"7\", \"8\"", null)]
    [InlineData("", null)]
    public void the_version_is_read_from_a_single_quoted_etag(string field, long? version) =>
        Assert.Equal(version, EntityTag.ParseVersion(field));

    [Fact]
    public void different_content_gets_a_different_etag() =>
        Assert.NotEqual(EntityTag.Of(Encoding.UTF8.GetBytes("a")), EntityTag.Of(Encoding.UTF8.GetBytes("b")));
}
