using System.Collections.ObjectModel;

namespace NetworkBackend.Bench.Sweeping;

/// <summary>Collects the processor times of one server's operations.</summary>
internal sealed class RequestTimer(ProcessorClock clock, AddressShapes shapes)
{
    private readonly Dictionary<string, Collection<Sample>> _samples = [];

    /// <summary>The requests that have succeeded.</summary>
    public HashSet<Request> Timed { get; } = [];

    public async Task<Reply> Time(Request request, Func<Task<Reply>> send)
    {
        await clock.WaitUntilIdle();
        var (reply, milliseconds) = await clock.Measure(send);
        Sample sample = new(milliseconds, reply.Body.Length);
        if (reply.IsSuccess)
        {
            var operation = request.Name(shapes);
            _samples.TryAdd(operation, []);
            _samples[operation].Add(sample);
            Timed.Add(request);
        }

        return reply;
    }

    /// <summary>The median of each operation. Its first request only warms the server up.</summary>
    public Dictionary<string, Sample> GetMedians() =>
        _samples.Where(it => it.Value.Count > 1).ToDictionary(it => it.Key, it => Median([.. it.Value.Skip(1)]));

    private static Sample Median(Sample[] samples) =>
        samples.OrderBy(it => it.Milliseconds).ElementAt((samples.Length - 1) / 2);
}

internal sealed record Request(string Role, string Method, string Path, string? Variant = null)
{
    public string Name(AddressShapes shapes) => $"{Role} {Method} {shapes.ShapeOf(Path)} {Variant}".TrimEnd();
}

/// <param name="Bytes">The size of the response, uncompressed.</param>
internal readonly record struct Sample(double Milliseconds, int Bytes);
