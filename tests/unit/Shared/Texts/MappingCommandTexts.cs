using System.Reflection;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Tests.Architecture;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Texts;

public class MappingCommandTexts
{
    private static readonly UpdateContent content = new(
        [new("nb", "Nytt", "før")],
        Topics: [],
        Tags: ["før"],
        Networks: []
    );
    private static readonly ExternalPost post = new(
        "før",
        new(new("kbt"), content, Invite: []),
        default,
        ErasesEarlier: false
    );

    [Fact]
    public void nested_texts_are_replaced_in_a_copy_and_verbatim_ones_stay()
    {
        var mapped = (ExternalPost)CommandTexts.Map(post, it => it == "før" ? "etter" : it)!;

        Assert.Equal(new UpdateText("nb", "Nytt", "etter"), Assert.Single(mapped.Draft.Content.Texts));
        Assert.Equal("etter", Assert.Single(mapped.Draft.Content.Tags));
        Assert.Equal("før", mapped.ExternalId);
        Assert.Equal("før", post.Draft.Content.Texts[0].Body);
    }

    [Fact]
    public void an_argument_without_changes_is_not_copied() => Assert.Same(post, CommandTexts.Map(post, it => $"{it}"));

    [Fact]
    public void every_command_comes_first_and_has_its_texts_where_they_are_found()
    {
        var commands = Contracts
            .Interfaces(typeof(Command).Assembly)
            .SelectMany(it => it.GetMethods())
            .Select(it => it.GetParameters().Select(parameter => parameter.ParameterType).ToArray())
            .Where(it => it.Contains(typeof(Command)))
            .ToArray();

        Assert.All(commands, it => Assert.Equal(typeof(Command), it[0]));
        Assert.Empty(commands.SelectMany(it => it).SelectMany(FindUnreadCollections).Distinct());
    }

    private static IEnumerable<Type> FindUnreadCollections(Type type)
    {
        var value = Nullable.GetUnderlyingType(type) ?? type.GetElementType();
        if (value is not null)
        {
            return FindUnreadCollections(value);
        }

        if (!CommandTexts.IsContainer(type))
        {
            return type.IsGenericType ? [type] : [];
        }

        var fields = type.GetFields(BindingFlags.Instance | BindingFlags.NonPublic);
        return fields.SelectMany(it => FindUnreadCollections(it.FieldType));
    }
}
