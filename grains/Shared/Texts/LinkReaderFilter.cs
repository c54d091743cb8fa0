using System.Reflection;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Html.Converting;

namespace NetworkBackend.Shared.Texts;

/// <summary>
/// Removes the reader's e-mail address, which Outlook adds to links, from the texts of every command before its grain
/// decides.
/// </summary>
/// <remarks>
/// Hashes, limits and comparisons therefore all see the text that is stored. A text that the item has now stays as it
/// is, also if an earlier release stored it with an address. Otherwise sending it back would make a revision, notify
/// co-publishers or end signatures.
/// </remarks>
internal sealed class LinkReaderFilter : IIncomingGrainCallFilter
{
    public Task Invoke(IIncomingGrainCallContext context) =>
        HasReader(context) ? RemoveReadersAndInvoke(context) : context.Invoke();

    private static bool HasReader(IIncomingGrainCallContext context)
    {
        var request = context.Request;
        var count = request.GetArgumentCount();
        if (count == 0 || request.GetArgument(0) is not Command)
        {
            return false;
        }

        var arguments = Enumerable.Range(1, count - 1).Select(request.GetArgument);
        return arguments.Any(it => !ReferenceEquals(CommandTexts.Map(it, TypedLinks.RemoveReaders), it));
    }

    private static async Task RemoveReadersAndInvoke(IIncomingGrainCallContext context)
    {
        var current = context.Grain is IHasCurrentTexts item ? await item.LoadCurrentTexts() : CurrentTexts.None;
        var parameters = context.InterfaceMethod.GetParameters().Skip(1);
        foreach (var parameter in parameters.Where(it => !it.IsDefined(typeof(VerbatimAttribute))))
        {
            var sent = context.Request.GetArgument(parameter.Position);
            var cleaned = CommandTexts.Map(sent, CleanUnlessCurrent);
            if (!ReferenceEquals(cleaned, sent))
            {
                context.Request.SetArgument(parameter.Position, cleaned!);
            }
        }

        await context.Invoke();

        string CleanUnlessCurrent(string text)
        {
            var cleaned = TypedLinks.RemoveReaders(text);
            return cleaned == text || current.Contains(text) ? text : cleaned;
        }
    }
}
