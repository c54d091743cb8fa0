using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Http.Documents;

/// <summary>What a caller has to know beyond an operation's fields. Found by type, and shown in the operation's description.</summary>
/// <param name="Operations">The operations for which it holds.</param>
/// <param name="Text">Markdown without headings. Links are paths on this server.</param>
internal sealed record ApiRule(IReadOnlyList<Operation> Operations, string Text);
