namespace NetworkBackend.Sources.Recognising;

/// <summary>The prefixes of stored keys. They are in the event log and never change.</summary>
internal static class StoredKeyPrefixes
{
    /// <summary>The number of a Facebook post.</summary>
    public const string Post = "post:";

    /// <summary>An id in a feed.</summary>
    public const string Guid = "guid:";

    /// <summary>The same id with its source: two ids of one source are two items.</summary>
    public const string Id = "id:";

    public const string Address = "address:";

    /// <summary>The URL of a mirrored post. <see cref="Address"/> stays with the copy that came first.</summary>
    public const string Mirror = "mirror:";

    /// <summary>The same for a post of a WordPress export.</summary>
    public const string Export = "export:";

    /// <summary>The id that a mirrored or exported post would have got, had its update not existed.</summary>
    public const string Alias = "alias:";

    /// <summary>A URL that several items share, so that it identifies none of them.</summary>
    public const string Page = "page:";

    /// <summary>Title, text and time, for items without an id.</summary>
    public const string Said = "said:";

    /// <summary>The text alone.</summary>
    public const string Text = "text:";

    /// <summary>The stored keys of an item, the most reliable first.</summary>
    /// <param name="page">The digest of a URL that it shares with other items.</param>
    public static ImmutableArray<string> ToStoredKeys(SourceId source, ImmutableArray<ItemKey> keys, string? page) =>
        [
            .. keys.Select(it =>
                it.Kind == KeyKind.Id
                    ? $"{IdPrefixOf(source)}{it.DigestHex}"
                    : $"{it.Kind.LowerCaseName()}:{it.DigestHex}"
            ),
            .. page is null ? [] : new[] { Page + page },
        ];

    public static string IdPrefixOf(SourceId source) => $"{Id}{source}:";
}
