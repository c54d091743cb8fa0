namespace NetworkBackend.Selections;

/// <summary>A tag in public use.</summary>
/// <param name="Tag">The tag, in the form of <see cref="SuggestedTag.KeyOf"/>.</param>
/// <param name="Updates">The number of public updates with it.</param>
/// <param name="Agenda">The number of listed activities and offerings with it.</param>
[GenerateSerializer, Immutable, Alias("tag-use")]
public sealed partial record TagUse(string Tag, int Updates, int Agenda);

/// <summary>Lists tags. Stateless; any key works.</summary>
[Alias("tag-queries"), GrainKey('q', "tags")]
public interface ITagQueries : IGrainWithStringKey
{
    /// <summary>
    /// Returns the tags in public use in ordinal order, after a cursor, at most <paramref name="limit"/>.
    /// </summary>
    [Alias("list")]
    Task<ImmutableArray<TagUse>> List(string? after, int limit, CancellationToken cancellation);
}
