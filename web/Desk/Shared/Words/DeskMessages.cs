using System.Collections.Frozen;
using NetworkBackend.Generators;

namespace NetworkBackend.Web.Desk.Words;

/// <summary>
/// A text that is found by a key. A success message is a static property of its concept, and found by type.
/// </summary>
internal sealed record DeskMessage(string Key, string Bokmal, string Nynorsk, string English)
{
    /// <summary>True if it says that only a part of a form was carried out.</summary>
    public bool IsWarning { get; init; }
}

/// <summary>What the desk says about a concept, by key. Found by type.</summary>
internal interface IDeskMessages
{
    /// <summary>The error messages, by public error code.</summary>
    ImmutableArray<DeskMessage> Refusals { get; }
}

/// <summary>The messages of all concepts.</summary>
internal static partial class DeskMessages
{
    private static readonly List<IDeskMessages> allMessages = [];

    static DeskMessages()
    {
        AddAllImplementations(allMessages);
        Done = SuccessMessages().ToFrozenDictionary(it => it.Key, StringComparer.Ordinal);
        Refusals = allMessages.SelectMany(it => it.Refusals).ToFrozenDictionary(it => it.Key, StringComparer.Ordinal);
    }

    /// <summary>The success messages, by their key in <see cref="Layout.DeskResponse.DoneParameter"/>.</summary>
    public static FrozenDictionary<string, DeskMessage> Done { get; }

    public static FrozenDictionary<string, DeskMessage> Refusals { get; }

    [AllValues]
    private static partial IEnumerable<DeskMessage> SuccessMessages();

    [ForEachImplementation(typeof(IDeskMessages), nameof(Add))]
    private static partial void AddAllImplementations(List<IDeskMessages> messages);

    private static void Add<T>(List<IDeskMessages> messages) where T : IDeskMessages, new() => messages.Add(new T());
}
