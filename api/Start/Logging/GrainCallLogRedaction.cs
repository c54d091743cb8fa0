using System.Reflection;
using System.Text.RegularExpressions;
using Orleans.Serialization.Invocation;

namespace NetworkBackend.Api.Start.Logging;

/// <summary>
/// Removes the content of grain calls from logs. Orleans includes whole messages, with all arguments, in warnings about
/// late or expired calls and in their exceptions. They can contain personal data, such as comments.
/// </summary>
internal static partial class GrainCallLogRedaction
{
    private static readonly Type? message = typeof(IClusterClient).Assembly.GetType("Orleans.Runtime.Message");
    private static readonly PropertyInfo? body = message?.GetProperty("BodyObject");

    /// <summary>
    /// The values of a log entry, with messages replaced by a description; null if it contains no message.
    /// </summary>
    public static LoggedValues? Redact<TState>(TState state)
    {
        if (message is null || state is not IReadOnlyList<KeyValuePair<string, object?>> values)
        {
            return null;
        }

        if (!values.Any(it => message.IsInstanceOfType(it.Value)))
        {
            return null;
        }

        var redacted = values.Select(pair =>
            message.IsInstanceOfType(pair.Value)
                ? KeyValuePair.Create<string, object?>(pair.Key, DescribeMessage(pair.Value!))
                : pair
        );
        return new([.. redacted]);
    }

    /// <summary>The exception, or a replacement without the content of the message.</summary>
    public static Exception? Redact(Exception? exception)
    {
        if (exception is null || !OrleansMessageStartPattern().IsMatch(exception.ToString()))
        {
            return exception;
        }

        var text = exception.ToString();
        foreach (var exceptionMessage in AllExceptionMessages(exception))
        {
            text = text.Replace(exceptionMessage, CutOffCallContent(exceptionMessage), StringComparison.Ordinal);
        }

        return new RedactedCallException(CutOffCallContent(exception.Message), text);
    }

    private static string DescribeMessage(object message) =>
        body?.GetValue(message) switch
        {
            IInvokable call => $"{call.GetInterfaceName()}.{call.GetMethodName()}",
            Response { Exception: { } failure } => failure.GetType().Name,
            Response response => response.GetSimpleResultType()?.Name ?? nameof(Response),
            _ => "a message",
        };

    private static IEnumerable<string> AllExceptionMessages(Exception exception) =>
        exception switch
        {
            AggregateException several => several
                .InnerExceptions.SelectMany(AllExceptionMessages)
                .Prepend(several.Message),
            { InnerException: { } inner } => AllExceptionMessages(inner).Prepend(exception.Message),
            _ => [exception.Message],
        };

    private static string CutOffCallContent(string text) =>
        OrleansMessageStartPattern().Match(text) is { Success: true } match ? $"{text[..match.Index]}(left out)" : text;

    /// <summary>
    /// The start of a message in Orleans' text format: its direction, followed by the addresses and the content.
    /// </summary>
    [GeneratedRegex(@"\b(Request|Response|OneWay|None) \[")]
    private static partial Regex OrleansMessageStartPattern();
}
