using System.Globalization;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.UnsavedTexts.Desk;

/// <summary>Types into forms as people do, and sends what the desk's script sends.</summary>
internal static partial class Typist
{
    /// <summary>
    /// Forms that are not kept: participants' details, sign-in addresses, words to search for people, numbers of visits,
    /// and a calendar's secret address.
    /// </summary>
    private static readonly string[] notKept =
    [
        "/folk",
        "/i-dag/antall",
        "/innsyn",
        "/innlogging",
        "/saker",
        "/svar",
        "/arets-tall/besok",
        "/kalender/adresse",
    ];

    /// <summary>
    /// Types into every form of these pages, opens it again, and throws the text away. Fails with a line for each that
    /// lost something.
    /// </summary>
    public static async Task WalkThrough(Visitor visitor, IEnumerable<string> pages)
    {
        List<string> lost = [];
        var forms = 0;
        foreach (var path in pages)
        {
            await visitor.Open(path);
            if (visitor.Status != 200)
            {
                continue;
            }

            var address = visitor.Address;
            foreach (
                var form in visitor
                    .Page.QuerySelectorAll<IHtmlFormElement>("main form[method=post]")
                    .Where(it => Written(it).Length > 0)
                    .ToArray()
            )
            {
                var name = form.GetAttribute("data-keep");
                if (name is null || form.QuerySelector("[name=opphav]") is null)
                {
                    lost.AddRange(
                        notKept.Any(it => form.GetAttribute("action")!.EndsWith(it, StringComparison.Ordinal))
                            ? []
                            : [$"{address}: {form.GetAttribute("action")} takes no part"]
                    );
                    continue;
                }

                if (visitor.Page.QuerySelectorAll("form").Count(it => it.GetAttribute("data-keep") == name) > 1)
                {
                    lost.Add($"{address}: several forms are called {name}");
                }

                forms++;
                var typed = Written(form).Select(it => (it.Name, Other(it.Type, it.Value))).ToArray();
                await Send(visitor, form, 1, typed);
                await visitor.Open(address);
                var again = visitor
                    .Page.QuerySelectorAll<IHtmlFormElement>("form")
                    .Single(it => it.GetAttribute("data-keep") == name);
                var shown = Written(again).ToDictionary(it => it.Name, it => it.Value);
                lost.AddRange(
                    typed
                        .Where(it => shown.GetValueOrDefault(it.Name) != it.Item2)
                        .Select(it =>
                            $"{address}: {it.Name} of {name} is '{shown.GetValueOrDefault(it.Name)}', not '{it.Item2}'"
                        )
                );
                await visitor.Press("Kast");
                await visitor.Open(address);
                lost.AddRange(
                    visitor.Page.QuerySelector(".unsaved") is null ? [] : [$"{address}: {name} cannot be thrown away"]
                );
            }
        }

        Assert.True(forms > 3, $"only {forms} forms were found");
        Assert.True(lost.Count == 0, string.Join('\n', lost));
    }

    /// <summary>Types into the form that has a field, and waits until it is kept.</summary>
    public static Task Type(Visitor visitor, string field, params (string Name, string Value)[] typed) =>
        Type(visitor, field, 1, typed);

    public static Task Type(Visitor visitor, string field, int turn, params (string Name, string Value)[] typed) =>
        Send(
            visitor,
            visitor
                .Page.QuerySelectorAll<IHtmlFormElement>("form[data-keep]")
                .First(it => it.QuerySelector($"[name='{field}']") is not null),
            turn,
            typed
        );

    public static string? ValueOf(Visitor visitor, string field) =>
        visitor.Page.QuerySelector($"main [name='{field}']") switch
        {
            IHtmlTextAreaElement text => text.Value,
            IHtmlInputElement input => input.Value,
            _ => null,
        };

    private static async Task Send(
        Visitor visitor,
        IHtmlFormElement form,
        int turn,
        (string Name, string Value)[] typed
    )
    {
        foreach (var (name, value) in typed)
        {
            switch (form.QuerySelector($"[name='{name}']"))
            {
                case IHtmlTextAreaElement text:
                    text.Value = value;
                    break;
                case IHtmlInputElement input:
                    input.Value = value;
                    break;
                default:
                    throw new InvalidOperationException($"no field {name}");
            }
        }

        var choices = form.Elements.OfType<IHtmlSelectElement>().SelectMany(ReadChoices);
        var page = visitor.Page;
        var keep = page.Body!.GetAttribute("data-keep");
        await visitor.Send(
            new(HttpMethod.Post, string.Create(CultureInfo.InvariantCulture, $"{keep}?tur={turn}"))
            {
                Content = new FormUrlEncodedContent(
                    form.Elements.SelectMany(Visitor.Filled)
                        .Select(it => KeyValuePair.Create(it.Name, (string)it.Value!))
                        .Concat(choices)
                ),
            }
        );
        Assert.Equal(200, visitor.Status);
        visitor.Page = page;
    }

    /// <summary>Without a selection, a browser sends the first option, unless the list allows several.</summary>
    private static IEnumerable<KeyValuePair<string, string>> ReadChoices(IHtmlSelectElement list)
    {
        var selected = list.Options.Where(it => it.HasAttribute("selected"));
        var sent = list.IsMultiple ? selected : selected.Concat(list.Options).Take(1);
        return sent.Select(it => KeyValuePair.Create(list.Name ?? "", it.Value));
    }

    private static (string Name, string Type, string Value)[] Written(IHtmlFormElement form) =>
        [
            .. form
                .Elements.Where(it => !it.HasAttribute("disabled") && it.Closest("fieldset[disabled]") is null)
                .Select(element =>
                    element switch
                    {
                        IHtmlTextAreaElement { IsHidden: false } text => (text.Name!, "textarea", text.Value),
                        IHtmlInputElement
                        {
                            Type: not ("hidden" or "file" or "checkbox" or "radio" or "submit")
                        } input => (input.Name!, input.Type, input.Value),
                        _ => ("", "", ""),
                    }
                )
                .Where(it => it.Item1.Length > 0),
        ];

    /// <summary>Something else than the field has, with all that can go wrong in HTML.</summary>
    private static string Other(string type, string value) =>
        type switch
        {
            "textarea" => $"\n<b>«Ærlig» & \"to\"</b>\n\n  {Lines().Replace(value, " ")}ny",
            "number" => "7",
            "date" => "2098-03-04",
            "time" => "04:32",
            "datetime-local" => "2098-03-04T04:32",
            "email" => "ny@example.org",
            _ => $"Ny > «{value}» & \"annen\"",
        };

    [GeneratedRegex(@"\s+")]
    private static partial Regex Lines();
}
