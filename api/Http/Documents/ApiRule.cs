using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Http.Documents;

/// <summary>
/// What a caller has to know beyond an operation's fields. Found by type, and shown in the operation's description.
/// </summary>
/// <remarks>
/// An operation's rules are in the API reference, so that the manual can keep to the main tasks. Instructions for staff
/// are in the desk's "Help", where they appear in the reader's language with the real labels of the buttons.
/// An operation's rules are printed by the names of their classes, and then in the order of their declaration. Declare
/// first what the operation does, and exceptions last. Do not repeat what the fields' descriptions say.
/// </remarks>
/// <param name="Operations">The operations for which it holds.</param>
/// <param name="Text">Markdown without headings. Links are paths on this server.</param>
internal sealed record ApiRule(IReadOnlyList<Operation> Operations, string Text);
