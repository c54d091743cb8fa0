using System.Reflection;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Tests.Site;

/// <summary>
/// Each concept adds its texts in its folder, as extension members of <see cref="SiteWords"/> and
/// <see cref="DeskWords"/>.
/// </summary>
public class TextsOfTheInterface
{
    private static readonly InterfaceWords[] all =
    [
        .. SiteWords.All,
        .. SiteWords.All.Select(it => DeskWords.ForLanguage(it.Language)),
    ];

    private static readonly MethodInfo[] ofConcepts =
    [
        .. from type in typeof(SiteWords).Assembly.GetTypes()
        from method in type.GetMethods(BindingFlags.Public | BindingFlags.Static)
        where
            method.Name.StartsWith("get_", StringComparison.Ordinal)
            && method.ReturnType == typeof(string)
            && method.GetParameters() is [var words]
            && words.ParameterType.IsSubclassOf(typeof(InterfaceWords))
        select method,
    ];

    [Fact]
    public void every_interface_text_exists_in_all_three_languages()
    {
        Assert.NotEmpty(ofConcepts);
        Assert.Empty(
            from words in all
            from text in ofConcepts
            where
                text.GetParameters()[0].ParameterType == words.GetType()
                && string.IsNullOrWhiteSpace((string?)text.Invoke(null, [words]))
            select $"{text.DeclaringType!.Name}.{text.Name} ({words.Language})"
        );
        Assert.DoesNotContain(DeskMessages.Done.Concat(DeskMessages.Refusals).Select(it => it.Value), message =>
            string.IsNullOrWhiteSpace(message.Bokmal)
            || string.IsNullOrWhiteSpace(message.Nynorsk)
            || string.IsNullOrWhiteSpace(message.English)
        );
    }

    /// <summary>The compiler would take the shared one without a word.</summary>
    [Fact]
    public void no_concepts_text_has_the_name_of_a_shared_text() =>
        Assert.Empty(
            from text in ofConcepts
            where text.GetParameters()[0].ParameterType.GetMember(text.Name["get_".Length..]).Length > 0
            select $"{text.DeclaringType!.Name}.{text.Name}"
        );
}
