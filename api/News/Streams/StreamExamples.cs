using System.Text;
using NetworkBackend.Api.Changes;
using NetworkBackend.Api.Feeds;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Streams;

/// <summary>Example event streams.</summary>
internal sealed class StreamExamples : IExamples
{
    public string? StreamExampleFor(Operation operation, Examples examples) =>
        operation == StreamOperations.StreamChanges
            ? BuildExampleStream("update.published", examples, typeof(ChangeListResponse))
            : BuildExampleStream("entry", examples, typeof(FeedPageResponse));

    /// <summary>A stream with the first element of a list.</summary>
    private static string BuildExampleStream(string type, Examples examples, Type list) =>
        $"retry: 3000\nid: 0.41\n\nid: 0.42\n{Encoding.UTF8.GetString(Frame.From(42, type, examples.ResponseExampleFor(list)!["items"]![0]!).Bytes)}\n";
}
