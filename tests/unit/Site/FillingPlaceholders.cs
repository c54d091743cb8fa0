using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;
using System.Text.RegularExpressions;

namespace NetworkBackend.Tests.Site;

/// <summary>
/// A text whose <c>$</c> was forgotten keeps its braces. Reading the compiled literals also reaches help topics,
/// e-mails and texts with parameters.
/// </summary>
public partial class FillingPlaceholders
{
    [Theory]
    [InlineData(typeof(Web.Words.SiteWords))]
    [InlineData(typeof(NetworkBackend.Agendas.AgendaPage))]
    [InlineData(typeof(NetworkBackend.Agendas.SelectedAgenda))]
    public void no_text_has_an_unfilled_placeholder(Type typeInAssembly)
    {
        var phrases = ReadLiterals(typeInAssembly.Assembly.Location).FindAll(it => it.Any(char.IsWhiteSpace));

        Assert.NotEmpty(phrases);
        Assert.Equal("", string.Join('\n', phrases.Where(it => Placeholder().IsMatch(it))));
    }

    private static List<string> ReadLiterals(string assemblyPath)
    {
        using PEReader file = new(File.OpenRead(assemblyPath));
        var metadata = file.GetMetadataReader();
        List<string> literals = [];
        for (var handle = MetadataTokens.UserStringHandle(1); !handle.IsNil; handle = metadata.GetNextHandle(handle))
        {
            literals.Add(metadata.GetUserString(handle));
        }

        return literals;
    }

    /// <summary>Not a parameter of a route, nor one of a log message, which is one capitalised word.</summary>
    [GeneratedRegex(@"(?<![/=])\{([a-z]\w*|[A-Za-z]\w*[.(\[][^{}]*|\([^{}]+\))\}")]
    private static partial Regex Placeholder();
}
