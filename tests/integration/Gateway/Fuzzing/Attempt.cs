using System.Globalization;
using System.Text;

namespace NetworkBackend.Tests.Gateway.Fuzzing;

/// <summary>How a request's bytes are put on the wire.</summary>
internal enum Framing
{
    /// <summary>With the length that the body has.</summary>
    Whole,

    /// <summary>In chunks.</summary>
    Chunked,

    /// <summary>Twice, before an answer can have come.</summary>
    Twice,

    /// <summary>With a length that is too large, and then nothing more.</summary>
    Short,

    /// <summary>With a length that is too small, so that the rest looks like another request.</summary>
    Long,

    /// <summary>With a length and in chunks.</summary>
    Both,

    /// <summary>In chunks whose sizes are none.</summary>
    Misnumbered,

    /// <summary>Up to somewhere.</summary>
    Cut,

    /// <summary>With a bit that is another.</summary>
    Flipped,
}

/// <summary>A request in the making: right at first, and then no longer.</summary>
internal sealed class Attempt(string operation, string method, string target)
{
    private static readonly Framing[] wellFramed = [Framing.Whole, Framing.Chunked, Framing.Twice];

    /// <summary>The operation that it was to be.</summary>
    public string Operation => operation;

    public string Method { get; set; } = method;

    public string Target { get; set; } = target;

    public List<(string Name, string Value)> Fields { get; } = [];

    public byte[] Body { get; set; } = [];

    public Framing Framing { get; set; }

    /// <summary>
    /// True where something is in it that may keep it from being a request at all; then the server may answer with a
    /// bare status, or close.
    /// </summary>
    public bool MayBeNone { get; set; }

    /// <summary>True where it may end before an answer has come.</summary>
    public bool IsBroken => MayBeNone || !wellFramed.Contains(Framing);

    /// <summary>True where nothing more comes after it, so that the server need not wait for the rest.</summary>
    public bool Ends => Framing is Framing.Short or Framing.Cut or Framing.Flipped or Framing.Misnumbered || MayBeNone;

    public void Set(string name, string value)
    {
        Fields.RemoveAll(it => it.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
        Fields.Add((name, value));
    }

    /// <summary>What is sent.</summary>
    public byte[] Bytes(Random random)
    {
        StringBuilder head = new($"{Method} {Target} HTTP/1.1\r\n");
        foreach (var (name, value) in Fields)
        {
            head.Append(CultureInfo.InvariantCulture, $"{name}: {value}\r\n");
        }

        var isChunked = Framing is Framing.Chunked or Framing.Both or Framing.Misnumbered;
        if (isChunked)
        {
            head.Append("Transfer-Encoding: chunked\r\n");
        }

        if (!isChunked || Framing == Framing.Both)
        {
            var length = Framing switch
            {
                Framing.Short => Body.Length + 1 + random.Next(2000),
                Framing.Long => random.Next(Body.Length + 1),
                _ => Body.Length,
            };
            if (length > 0 || Method is not ("GET" or "HEAD"))
            {
                head.Append(CultureInfo.InvariantCulture, $"Content-Length: {length}\r\n");
            }
        }

        // Fields are bytes, and what is not ASCII is sent as UTF-8, as careless clients do.
        byte[] bytes =
        [
            .. Encoding.UTF8.GetBytes(head.Append("\r\n").ToString()),
            .. isChunked ? Chunks(random) : Body,
        ];
        switch (Framing)
        {
            case Framing.Twice:
                return [.. bytes, .. bytes];
            case Framing.Cut:
                return bytes[..random.Next(1, bytes.Length)];
            case Framing.Flipped:
                bytes[random.Next(bytes.Length)] ^= (byte)(1 << random.Next(8));
                return bytes;
            default:
                return bytes;
        }
    }

    public override string ToString()
    {
        var body = Encoding.UTF8.GetString(Body.AsSpan(0, Math.Min(Body.Length, 700)));
        var fields = string.Join(
            "; ",
            Fields
                .Where(it => it.Name is not ("Host" or "Authorization"))
                .Select(it => $"{it.Name}: {it.Value[..Math.Min(it.Value.Length, 100)]}")
        );
        return $"{operation}: {Method} {Target[..Math.Min(Target.Length, 300)]} [{fields}] {Framing}, {Body.Length} bytes: {body}";
    }

    private byte[] Chunks(Random random)
    {
        using MemoryStream stream = new();
        for (var at = 0; at < Body.Length; )
        {
            var size = Math.Min(Body.Length - at, 1 + random.Next(Math.Max(64, Body.Length / 3)));
            var said =
                Framing == Framing.Misnumbered && random.Next(2) == 0
                    ? random.Next(3) switch
                    {
                        0 => "zz",
                        1 => "-1",
                        _ => "FFFFFFFFFFFFFFFFF",
                    }
                    : $"{size:x}";
            stream.Write(Encoding.ASCII.GetBytes($"{said}\r\n"));
            stream.Write(Body, at, size);
            stream.Write("\r\n"u8);
            at += size;
        }

        stream.Write("0\r\n\r\n"u8);
        return stream.ToArray();
    }
}
