using AngleSharp.Dom;
using AngleSharp.Html.Dom;

namespace NetworkBackend.Tests.Desk;

/// <summary>The list of changes that can precede the saving of a whole joint text.</summary>
internal static class ChangeTicks
{
    public static IHtmlInputElement[] Ticks(this Visitor writer) =>
        [.. writer.Page.QuerySelectorAll<IHtmlInputElement>(".review [name=endring]")];

    /// <summary>Sends every change, if the page lists them.</summary>
    public static Task TickAllChanges(this Visitor writer, string button)
    {
        if (writer.Page.QuerySelector<IHtmlButtonElement>(".review [name=ta-alle]") is { } takeAll)
        {
            return writer.Press(takeAll, []);
        }

        var keys = writer.Ticks().Select(it => it.Value).ToArray();
        return keys is [] ? Task.CompletedTask : writer.Press(button, ("endring", keys));
    }
}
