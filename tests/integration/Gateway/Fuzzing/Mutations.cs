using System.IO.Compression;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace NetworkBackend.Tests.Gateway.Fuzzing;

/// <summary>What makes a right request another one.</summary>
internal static class Mutations
{
    // csharpier-ignore
    /// <summary>Values as they stand in JSON; none of them need be any.</summary>
    private static readonly ImmutableArray<string> values =
    [
        "null", "true", "false", "0", "-0", "-1", "1.5", "1e400", "-1e-400", "1e2", "2147483647", "2147483648", "-2147483648", "9223372036854775807",
        "9223372036854775808", "123456789012345678901234567890",
        "0x10", "01", "+1", "NaN", "Infinity", "undefined", "''", "[]", "{}", "[[]]", "[null]", "{\"\":null}", "\"\"", "\" \"", "\"\\u0000\"", "\"\\ud800\"",
        "\"\\udc00\\ud800\"", "\"\\uffff\"", "\"\\ufeff\"",
        "\"\\u202eabc\\u202c\"", "\"e\\u0301\"", "\"\\u00e9\"", "\"\\ud83d\\udc68\\u200d\\ud83d\\udc69\\u200d\\ud83d\\udc67\"",
        "\"\\u0130\\u0131\\u1e9e\\ufb01\"", "\"\\u2028\\u2029\\u0085\"", "\"\\u000b\\u001b[31m\"",
        "\"\\x41\"", "\"\t\"", "\"\n\"", "\"%s%n%x\"", "\"${jndi:ldap://127.0.0.1/a}\"", "\"{{7*7}}\"", "\"';--\"", "\"\\\" OR 1=1 --\"",
        "\"<script>alert(1)</script>\"", "\"<![CDATA[x]]>&bogus;\"", "\"../../etc/passwd\"",
        "\"[x](javascript:alert(1))\"", "\"![](//a)\\n\\n| a |\\n|---|\\n\\n```\\n\"", "\"0001-01-01T00:00:00Z\"", "\"0001-01-01T00:00:00+14:00\"",
        "\"9999-12-31T23:59:59.9999999Z\"", "\"9999-12-31T23:59:59-14:00\"",
        "\"2099-02-30T12:00\"", "\"2099-03-29T02:30\"", "\"2099-10-25T02:30\"", "\"2016-12-31T23:59:60Z\"", "\"2099-01-01\"", "\"24:00\"",
        "\"http://127.0.0.1:9/\"", "\"http://[::1]:9/\"", "\"http://user:word@127.0.0.1:9/\"",
        "\"http://127.0.0.1:99999/\"", "\"http://\"", "\"file:///etc/passwd\"", "\"//127.0.0.1\"", "\"http://xn--\"", "\"http://a..b/\"", "\"*\"", "\"%\"",
        "\"_\"", "1,\"id\":1", "null,\"id\":null",
    ];

    // csharpier-ignore
    private static readonly ImmutableArray<string> texts =
    [
        "", " ", "*", "%", "%00", "%2e%2e", "..%2f", "%ff%fe", "%C0%AF", "%ED%A0%80", "%u0041", "+", "0", "-1", "1", "101", "99999999999999999999", "1e3",
        "1.5", "null", "true", "[]", "a,b,,c", ",", "'", "\"", "\"1\"", "W/\"1\"",
        "\"1", "a=b&c=d", "æøå", "\u0301", "😀", "%F0%9F%98%80", "%E2%80%AE", "2099-01-01", "9999-12-31T23:59:59Z", "0001-01-01T00:00:00%2B14:00", "kbt", "KBT",
        "sagatun", "joint", "a-b-c", "upd-aaaaaaaaaaaa", "{id}", "<a>", "AND OR NOT NEAR(",
        "\"a\" -b* ^c:", "a\tb", "&amp;", ";", "~", "$ne", "()", "\\", "\\'", "%5C", "%25", "%2525", "é́́́", "nb", "nn", "xx",
    ];

    // csharpier-ignore
    private static readonly ImmutableArray<(string Name, string[] Values)> fields =
    [
        ("Accept", ["*/*;q=0", "text/html", "application/xml", "application/json;q=2", ";;;", ",", "image/*, */*;q=0.1", "application/json; charset=utf-16"]),
        ("Accept-Encoding", ["gzip", "br", "gzip;q=0, *;q=0", "identity;q=0", "deflate, gzip;q=1.0, *;q=0.5", "zstd", ";;", "br;q=x"]),
        ("Accept-Language", ["nn", "en;q=x", "*", "-", "xx-XX-xx-XX-xx-XX-xx-XX"]),
        ("If-Match", ["*", "\"1\"", "W/\"1\"", "\"", "\"1\", \"2\"", "\"99999999999999999999\"", "\"-1\"", "\"1-full-br\"", "1", "", "*, \"1\"", "\"\\\"\""]),
        ("If-None-Match", ["*", "\"1\"", "W/\"1\"", "\"1\",,\"2\"", "\"", "x", "", "\"1-gzip\", *"]),
        ("If-Position", ["0", "-1", "x", "99999999999999999999", "1.5", "", "1, 2", "9223372036854775807"]),
        ("If-Modified-Since", ["Thu, 01 Jan 1970 00:00:00 GMT", "yesterday"]),
        ("Idempotency-Key", ["k", "\"k\"", "\"", "", "a b", "æ", "key-1, key-2", "\"a\\\"b\""]),
        ("Content-Type", ["application/json", "application/merge-patch+json", "application/json; charset=utf-16", "application/json; charset=\"utf-8",
            "text/plain", "multipart/form-data", "multipart/form-data; boundary=x", "application/x-www-form-urlencoded", "/", "", ";",
            "application/json, application/json"]),
        ("Content-Encoding", ["gzip", "identity", "br", "", "identity, gzip", "x"]),
        ("Range", ["bytes=0-0", "bytes=-1", "bytes=9-1", "x=1", "bytes=0-1,3-4"]),
        ("Authorization", ["Bearer", "Bearer ", "Basic YTpi", "Bearer a b", "Bearer rbs__", "Bearer rbs_aaaaaaaaaaaa_æ", "Bearer eyJhbGciOiJub25lIn0.e30.",
            "Bearer ....", "Bearer eyJ.eyJ.x", "bearer x", "", "Digest x=\"", "Bearer rbs_a_b, Bearer rbs_a_b"]),
        ("Acting-For", ["kbt", "KBT", "", "nobody", "kbt, sagatun", "%6b", "æ"]),
        ("Traceparent", ["00-00000000000000000000000000000000-0000000000000000-00", "00-zz-zz-zz", "ff-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01",
            "", "00-0AF7651916CD43DD8448EB211C80319C-B7AD6B7169203331-01", "x"]),
        ("Tracestate", ["a=b", "=", ",,,"]),
        ("Baggage", ["a=b", "=;="]),
        ("Last-Event-ID", ["0", "-1", "x", "", "99999999999999999999", "1-1", "chg-1-1"]),
        ("Origin", ["null", "https://example.org", "x", ""]),
        ("Access-Control-Request-Method", ["GET", "PUT", "", "x y"]),
        ("Access-Control-Request-Headers", ["authorization", "", ","]),
        ("Expect", ["100-continue", "200-ok"]),
        ("Connection", ["close", "keep-alive", "Upgrade", "x"]),
        ("Upgrade", ["websocket", "h2c"]),
        ("X-Forwarded-For", ["127.0.0.1", "x", "::1, 1.2.3.4", ""]),
        ("X-Forwarded-Proto", ["https", "x"]),
        ("X-Forwarded-Host", ["example.org", "a b"]),
        ("X-HTTP-Method-Override", ["DELETE", "x"]),
        ("Cookie", ["a=b", "=", ";;"]),
        ("Prefer", ["return=minimal", ";"]),
        ("Host", ["localhost", "example.org:99", "[::1]"]),
    ];

    // csharpier-ignore
    private static readonly string[] methods = ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS", "TRACE", "QUERY", "PROPFIND", "get", "X"];

    private static readonly JsonSerializerOptions asIs = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        MaxDepth = 1000,
    };

    /// <summary>Each of them, as often as it is to come.</summary>
    private static readonly ImmutableArray<Action<Attempt, Random>> ofBodies =
    [
        Value,
        Value,
        Value,
        Value,
        Value,
        Member,
        Member,
        Large,
        Deep,
        Bytes,
        Coding,
        Frame,
    ];
    private static readonly ImmutableArray<Action<Attempt, Random>> ofOthers =
    [
        Field,
        Field,
        Field,
        Field,
        Field,
        Field,
        Query,
        Query,
        Query,
        Query,
        Segment,
        Segment,
        Method,
        Fields,
        Address,
        Frame,
        Line,
    ];

    /// <summary>Makes it another, or leaves it; says how often it was changed.</summary>
    public static int Apply(Attempt attempt, Random random)
    {
        var times = random.Next(8) switch
        {
            < 2 => 0,
            < 6 => 1,
            6 => 2,
            _ => 4,
        };
        for (var number = times; number > 0; number--)
        {
            Of(random.Next(20) < (attempt.Body.Length > 0 ? 13 : 1) ? ofBodies : ofOthers, random)(attempt, random);
        }

        return times;
    }

    private static T Of<T>(IReadOnlyList<T> list, Random random) => list[random.Next(list.Count)];

    /// <summary>Another value somewhere in the body.</summary>
    private static void Value(Attempt attempt, Random random) => Change(attempt, random, (_, _) => Of(values, random));

    /// <summary>A member less, one more, or one of another name.</summary>
    private static void Member(Attempt attempt, Random random) => Change(attempt, random, (parent, name) =>
        {
            if (parent is not JsonObject members || name is null)
            {
                return Of(values, random);
            }

            var value = members[name]?.ToJsonString(asIs) ?? "null";
            var names = new[] { name.ToUpperInvariant(), $"{name} ", "__proto__", "$type", "", "id", name };
            return $"{value},{JsonSerializer.Serialize(Of(names, random))}:{value}";
        });

    /// <summary>A text, a list or a number of members that is far too large.</summary>
    private static void Large(Attempt attempt, Random random) => Change(attempt, random, (parent, name) =>
        {
            var number = (int)Math.Pow(10, 1 + (random.NextDouble() * 4));
            var now = (name is null ? null : parent?[name])?.ToJsonString(asIs) is { Length: < 1000 } small
                ? small
                : "\"a\"";
            return random.Next(4) switch
            {
                0 =>
                    $"\"{string.Concat(Enumerable.Repeat(Of(["a", "å", "\\u0000", "<b>", "[a](", "> ", "* ", "_", "\\n", "😀", "`"], random), number))}\"",
                1 => $"[{string.Join(',', Enumerable.Repeat(now, Math.Min(number, 3000)))}]",
                2 => $"{{{string.Join(',', Enumerable.Range(0, Math.Min(number, 5000)).Select(i => $"\"{i}\":{i}"))}}}",
                _ => $"{new string('9', number)}",
            };
        });

    private static void Deep(Attempt attempt, Random random) => Change(attempt, random, (_, _) =>
        {
            var depth = Of([10, 25, 31, 32, 33, 64, 1000, 50_000], random);
            return random.Next(2) == 0
                ? $"{new string('[', depth)}{new string(']', depth)}"
                : $"{string.Concat(Enumerable.Repeat("{\"a\":", depth))}1{new string('}', depth)}";
        });

    /// <summary>Puts something in the place of a value that the body has, whatever comes of it.</summary>
    private static void Change(Attempt attempt, Random random, Func<JsonNode?, string?, string> to)
    {
        try
        {
            attempt.Body = Encoding.UTF8.GetBytes(
                Changed(attempt.Body.Length == 0 ? "{\"a\":1}"u8 : attempt.Body, random, to)
            );
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            // It is no JSON any more, or has half a character in it that can only be read, not written.
            return;
        }

        if (!attempt.Fields.Exists(it => it.Name == "Content-Type"))
        {
            attempt.Set("Content-Type", "application/json");
        }
    }

    private static string Changed(ReadOnlySpan<byte> body, Random random, Func<JsonNode?, string?, string> to)
    {
        const string Here = "@here@";
        var root = JsonNode.Parse(body, documentOptions: new() { MaxDepth = 1000, AllowDuplicateProperties = false });
        List<(JsonNode Parent, string? Name, int Place)> places = [];
        Find(root, places);
        if (places.Count == 0 || random.Next(30) == 0)
        {
            return to(null, null);
        }

        var (parent, name, place) = Of(places, random);
        var value = to(parent, name);
        if (name is not null)
        {
            parent[name] = Here;
        }
        else
        {
            parent[place] = Here;
        }

        return root!.ToJsonString(asIs).Replace($"\"{Here}\"", value, StringComparison.Ordinal);
    }

    private static void Find(JsonNode? node, List<(JsonNode Parent, string? Name, int Place)> places)
    {
        if (node is JsonObject members)
        {
            foreach (var (name, value) in members)
            {
                places.Add((node, name, 0));
                Find(value, places);
            }
        }
        else if (node is JsonArray list)
        {
            for (var i = 0; i < list.Count; i++)
            {
                places.Add((node, null, i));
                Find(list[i], places);
            }
        }
    }

    /// <summary>A body that is cut, goes on, or has bytes in it that are no text.</summary>
    private static void Bytes(Attempt attempt, Random random)
    {
        var body = attempt.Body;
        var at = random.Next(body.Length + 1);
        attempt.Body = random.Next(7) switch
        {
            0 => body[..at],
            1 => [.. body, .. "{}"u8],
            2 => [.. body[..at], 0xFF, .. body[at..]],
            3 => [.. body[..at], 0xED, 0xA0, 0x80, .. body[at..]],
            4 => [0xEF, 0xBB, 0xBF, .. body],
            5 => [.. body[..at], (byte)random.Next(256), .. body[Math.Min(body.Length, at + 1)..]],
            _ => [.. body[..at], .. "/**/"u8, .. body[at..]],
        };
    }

    /// <summary>The same body in another coding, said or not.</summary>
    private static void Coding(Attempt attempt, Random random)
    {
        switch (random.Next(3))
        {
            case 0:
                using (MemoryStream packed = new())
                {
                    using (GZipStream gzip = new(packed, CompressionLevel.Fastest))
                    {
                        gzip.Write(attempt.Body);
                    }

                    attempt.Body = packed.ToArray();
                }

                if (random.Next(2) == 0)
                {
                    attempt.Set("Content-Encoding", "gzip");
                }

                break;
            case 1:
                attempt.Body = Encoding.Unicode.GetBytes(Encoding.UTF8.GetString(attempt.Body));
                break;
            default:
                attempt.Body = Encoding.Latin1.GetBytes(Encoding.UTF8.GetString(attempt.Body));
                break;
        }
    }

    private static void Field(Attempt attempt, Random random)
    {
        var (name, some) = Of(fields, random);
        attempt.Set(name, random.Next(6) == 0 ? Of(texts, random).Replace('\t', ' ') : Of(some, random));
        attempt.MayBeNone |= name is "Host" or "Upgrade" or "Connection" or "Expect";
    }

    /// <summary>A field twice, very many, or a very long one.</summary>
    private static void Fields(Attempt attempt, Random random)
    {
        switch (random.Next(4))
        {
            case 0 when attempt.Fields.Count > 0:
                attempt.Fields.Add(Of(attempt.Fields, random));
                break;
            case 1:
                attempt.Fields.AddRange(Enumerable.Range(0, random.Next(150)).Select(i => ($"X-{i}", "a")));
                break;
            case 2:
                attempt.Fields.Add((Of(fields, random).Name, new string('a', random.Next(40_000))));
                break;
            default:
                attempt.Fields.Add((Of(["X Y", "X:Y", "", "É", "X\0"], random), Of(["a", "a\0b", "a\rb"], random)));
                break;
        }

        attempt.MayBeNone = true;
    }

    /// <summary>Another value in the query, a parameter twice, or one that is not there.</summary>
    private static void Query(Attempt attempt, Random random)
    {
        var (path, query) = attempt.Target.Split('?', 2) is [var left, var right]
            ? (left, right.Split('&').ToList())
            : (attempt.Target, []);
        var value = Escaped(Of(texts, random), random);
        if (query.Count > 0 && random.Next(4) > 0)
        {
            var place = random.Next(query.Count);
            var name = query[place].Split('=')[0];
            query[place] = random.Next(6) switch
            {
                0 => $"{query[place]}&{query[place]}",
                1 => name,
                2 => $"{query[place]}{value}",
                3 => $"{name}={new string('a', random.Next(3000))}",
                _ => $"{name}={value}",
            };
        }
        else
        {
            query.Add(
                $"{Of(["limit", "cursor", "lang", "q", "id", "x", "", "limit[]", "Limit", "from", "to"], random)}={value}"
            );
        }

        attempt.Target = $"{path}?{string.Join('&', query)}";
        attempt.MayBeNone |= attempt.Target.Any(it => it is <= ' ' or > '~');
    }

    /// <summary>Another part of the path.</summary>
    private static void Segment(Attempt attempt, Random random)
    {
        var (path, query) = attempt.Target.Split('?', 2) is [var left, var right]
            ? (left, $"?{right}")
            : (attempt.Target, "");
        if (path.Split('/') is not { Length: > 1 } parts)
        {
            return;
        }

        var place = random.Next(1, parts.Length);
        parts[place] = random.Next(7) switch
        {
            0 => parts[place].ToUpperInvariant(),
            1 => $"{parts[place]}/",
            2 => $"{parts[place]}{Escaped(Of(texts, random), random)}",
            3 => new string('a', random.Next(9000)),
            4 => Of(["0", "1", "-1", "2147483648", "99999999999999999999", "01", "1.0", "١"], random),
            _ => Escaped(Of(texts, random), random),
        };
        attempt.Target = string.Join('/', parts) + query;
        attempt.MayBeNone = true;
    }

    /// <summary>Most clients escape what does not belong into an address.</summary>
    private static string Escaped(string text, Random random) =>
        text.Contains('%', StringComparison.Ordinal) || random.Next(20) == 0
            ? text.Replace('\t', ' ').Replace(' ', '+')
            : Uri.EscapeDataString(text);

    private static void Method(Attempt attempt, Random random) => attempt.Method = Of(methods, random);

    private static void Frame(Attempt attempt, Random random) =>
        attempt.Framing = Of(Enum.GetValues<Framing>(), random);

    /// <summary>An address in another of the forms that HTTP has.</summary>
    private static void Address(Attempt attempt, Random random)
    {
        attempt.Target = random.Next(5) switch
        {
            0 => "*",
            1 => $"http://127.0.0.1{attempt.Target}",
            2 => $"{attempt.Target}#a",
            3 => attempt.Target.TrimStart('/'),
            _ => $"/{attempt.Target}",
        };
        attempt.MayBeNone = true;
    }

    /// <summary>A first line that is none.</summary>
    private static void Line(Attempt attempt, Random random)
    {
        if (random.Next(3) == 0)
        {
            attempt.Method = Of(["CONNECT", "", "G\0T", "GET GET", new string('A', 9000)], random);
            attempt.MayBeNone = true;
        }
    }
}
