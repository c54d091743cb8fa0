namespace NetworkBackend.Web.Desk.Help;

/// <summary>
/// One thing that staff want to do, and how. Each concept has its own, with the labels of its buttons inserted, so that
/// they never differ.
/// </summary>
/// <param name="Title">What they want to do.</param>
/// <param name="MarkdownSteps">Markdown of one line each, with labels in bold.</param>
internal sealed record HelpTopic(string Title, params ImmutableArray<string> MarkdownSteps);
