using System.ComponentModel;
using NetworkBackend.Pages;
using NetworkBackend.Updates;

/// <summary>Keeps source compiling that calls methods which <see cref="IPageGrain"/> had in earlier releases.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierPageMethods
{
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static Task<Outcome<PageView>> Write(
        this IPageGrain grain,
        Command command,
        ImmutableArray<UpdateText> texts,
        CancellationToken cancellation
    ) => grain.Revise(command, new PageChange(texts, ErasesEarlier: true), cancellation);
}
