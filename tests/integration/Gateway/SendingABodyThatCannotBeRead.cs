namespace NetworkBackend.Tests.Gateway;

[Collection("gateway")]
public class SendingABodyThatCannotBeRead(RunningGateway gateway)
{
    [Theory]
    [InlineData("text/plain")]
    [InlineData("application/x-www-form-urlencoded")]
    [InlineData("application/merge-patch+json")]
    [InlineData("application/json; charset=latin1")]
    public async Task an_unsupported_content_type_gets_415(string type) =>
        await gateway
            .Operator.Send("PUT", "/v1/centres/kbt", Client.Raw("{}"), ("If-None-Match", "*"), ("Content-Type", type))
            .IsProblem(415, "body.media_type");

    [Fact]
    public async Task a_compressed_request_body_gets_415() =>
        await gateway
            .Operator.Send("POST", "/v1/updates", Client.Raw("{}"), ("Content-Encoding", "gzip"))
            .IsProblem(415, "body.content_encoding");

    [Theory]
    [InlineData("{")]
    [InlineData("")]
    [InlineData("{\"a\":1}{}")]
    [InlineData("{\"a\":1,}")]
    [InlineData("// \n{}")]
    public async Task a_body_that_is_not_json_gets_400(string body) =>
        await gateway.Operator.Send("POST", "/v1/updates", Client.Raw(body)).IsProblem(400, "body.malformed");

    [Theory]
    [InlineData("{", "line 1, byte 2")]
    [InlineData("{\n  \"a\": 1,\n}", "line 3, byte 1")]
    [InlineData("{\"ø\": tru}", "line 1, byte 11")]
    public async Task the_error_for_malformed_json_gives_the_position(string body, string where) =>
        Assert.EndsWith(
            $"{where}.",
            (await gateway.Operator.Send("POST", "/v1/updates", Client.Raw(body)))
                .IsProblem(400, "body.malformed")
                .Text("detail"),
            StringComparison.Ordinal
        );

    [Fact]
    public async Task a_utf8_byte_order_mark_does_not_make_the_json_malformed()
    {
        using var body = new ByteArrayContent([0xEF, 0xBB, 0xBF, .. "{}"u8]);
        body.Headers.ContentType = new("application/json");
        await gateway.Operator.Send("POST", "/v1/updates", body).IsProblem(400, "body.invalid");
    }

    [Fact]
    public async Task invalid_utf8_gets_400_with_the_position()
    {
        using var body = new ByteArrayContent([.. "{\n\"owner\":\""u8, 0xC3, 0x28, .. "\"}"u8]);
        body.Headers.ContentType = new("application/json");
        Assert.EndsWith(
            "line 2, byte 10.",
            (await gateway.Operator.Send("POST", "/v1/updates", body)).IsProblem(400, "body.malformed").Text("detail"),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(32, "body.invalid")]
    [InlineData(33, "body.malformed")]
    [InlineData(100_000, "body.malformed")]
    public async Task json_nested_too_deeply_gets_400(int depth, string code) =>
        await gateway
            .Operator.Send("POST", "/v1/updates", Client.Raw(new string('[', depth) + new string(']', depth)))
            .IsProblem(400, code);

    [Fact]
    public async Task a_chunked_body_over_the_size_limit_gets_413()
    {
        using var body = new StreamContent(new MemoryStream(new byte[(1024 * 1024) + 1]));
        body.Headers.ContentType = new("application/json");
        await gateway
            .Operator.Send("POST", "/v1/updates", body, ("Transfer-Encoding", "chunked"))
            .IsProblem(413, "body.too_large");
    }
}
