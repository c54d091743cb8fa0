using AngleSharp.Dom;
using AngleSharp.Html.Dom;

namespace NetworkBackend.Tests.Desk.Walks;

/// <summary>What a careful person enters before pressing a button. Other fields stay as the page has them.</summary>
internal sealed class ValidInput(DateTimeOffset now, WalkingStaff staff)
{
    private string LaterDay => TypedTime.Of(now.AddDays(20))[..10];

    public (string Name, object? Value)[] For(IHtmlButtonElement button)
    {
        var fields = button.Form!.QuerySelectorAll(":is(input, textarea, select)[name]:not([type=hidden])");
        return
        [
            .. from inputs in fields.Where(it => it.Closest("[hidden]") is null).GroupBy(it => it.GetAttribute("name")!)
            let value = ValueFor(inputs.Key, [.. inputs], button)
            where value is not null
            select (inputs.Key, (object?)value),
        ];
    }

    private string? ValueFor(string name, IElement[] inputs, IHtmlButtonElement button)
    {
        var input = inputs[0];
        if (input is IHtmlSelectElement choice)
        {
            var selected = choice.Options.FirstOrDefault(it => it.HasAttribute("selected")) ?? choice.Options[0];
            var needsChoice = choice.IsRequired || name is "feil-part" or "ny-leder";
            return selected.Value.Length == 0 && needsChoice
                ? choice.Options[choice.Options.Length - 1].Value
                : selected.Value;
        }

        if (name is "tekst-del" or "tekst-nb")
        {
            return $"{input.TextContent}\n\nDette er tillegg {input.TextContent.Length}.";
        }

        var hasValue = inputs.Cast<IHtmlElement>().SelectMany(Visitor.Filled).Any(it => it.Value is not "");
        return hasValue ? null : ValueOfEmptyField(name, input, button);
    }

    private string? ValueOfEmptyField(string name, IElement input, IHtmlButtonElement button) =>
        (name, input.GetAttribute("type")) switch
        {
            ("adgang", _) => "SignUp",
            ("med", _) => staff.Partner,
            ("ny-part", _) or (_, "radio") => input.GetAttribute("value"),
            ("navn", _) => $"Gjest {Guid.NewGuid():N}",
            ("grunn" or "kommentar" or "tekst", _) => "Noe annet",
            _ when !input.HasAttribute("required") || button.FormNoValidate => null,
            (_, "checkbox") => input.GetAttribute("value"),
            (_, "number") => "3",
            (_, "date") => LaterDay,
            (_, "datetime-local") => name.EndsWith("til", StringComparison.Ordinal)
                ? $"{LaterDay}T14:00"
                : $"{LaterDay}T12:00",
            _ => "Noe annet",
        };
}
