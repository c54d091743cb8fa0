using System.Text.Json.Nodes;

namespace NetworkBackend.Api.Http.Documents;

/// <summary>A request that succeeded, with the response that it got.</summary>
/// <remarks>
/// <para>A test records the examples in the API reference from real calls.</para>
/// <para>Rejected alternative: One example for each type of response, instead of one for each operation. Operations
/// that return the same type would share an example, so the operation that withdraws an update would show an update
/// that is still published.</para>
/// </remarks>
/// <param name="Path">The path and the query.</param>
/// <param name="Body">What was sent; null for nothing, and for a file.</param>
/// <param name="Response">What was returned; null unless it is JSON.</param>
/// <param name="WithKey">True for a read that shows the public less, or nothing.</param>
internal sealed record RecordedCall(string Path, int Status, JsonNode? Body, JsonNode? Response, bool WithKey = false);
