using Microsoft.Extensions.Primitives;
using NetworkBackend.Api.Http.Idempotency;

namespace NetworkBackend.Tests.Gateway;

public class ReadingAnIdempotencyKey
{
    [Theory]
    [InlineData("abc", "abc")]
    [InlineData("\"abc\"", "abc")]
    [InlineData(" \"8e03978e-40d5-43dd-bc93-6894a57f9324\" ", "8e03978e-40d5-43dd-bc93-6894a57f9324")]
    [InlineData("\"a\\\"b\\\\c\"", "a\"b\\c")]
    public void a_bare_or_quoted_key_is_accepted(string field, string expected)
    {
        Assert.True(IdempotencyKey.TryRead(field, out var key));
        Assert.Equal(expected, key);
    }

    [Fact]
    public void a_missing_header_is_accepted_as_no_key()
    {
        Assert.True(IdempotencyKey.TryRead(StringValues.Empty, out var key));
        Assert.Null(key);
    }

    [Theory]
    [InlineData("")]
    [InlineData("\"\"")]
    [InlineData("\"abc")]
    [InlineData("a b")]
    [InlineData("\"a b\"")]
    [InlineData("\"a\\b\"")]
    [InlineData("\"a\"b\"")]
    [InlineData("blåbær")]
    [InlineData("a\tb")]
    public void a_malformed_key_is_refused(string field) => Assert.False(IdempotencyKey.TryRead(field, out _));

    [Fact]
    public void two_idempotency_key_headers_are_refused() =>
        Assert.False(IdempotencyKey.TryRead(new StringValues(["a", "b"]), out _));

    [Theory]
    [InlineData(255, true)]
    [InlineData(256, false)]
    public void a_key_longer_than_255_characters_is_refused(int length, bool fits) =>
        Assert.Equal(fits, IdempotencyKey.TryRead(new string('k', length), out _));
}
