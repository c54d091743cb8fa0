using System.Buffers.Binary;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;
using NetworkBackend.Files;
using NetworkBackend.Networks;
using NetworkBackend.Search;

namespace NetworkBackend.Shared.Search;

/// <summary>The searchable content of a resource, and who may find it.</summary>
internal sealed record SearchDocument
{
    public const string Table = "search_document";

    /// <summary>
    /// The sort key of resources without a date, in milliseconds since 2000 (the year 2253). They come before dated
    /// ones, and centres before the others.
    /// </summary>
    private const long Undated = 8_000_000_000_000;

    /// <summary>What a document's terms may take in PostgreSQL's index, with some room for its labels.</summary>
    private const int MaxBytes = 1_000_000;

    private static readonly DateTimeOffset epoch = new(2000, 1, 1, 0, 0, 0, TimeSpan.Zero);

    public required ThingKind Kind { get; init; }
    public DateTimeOffset? Dated { get; init; }

    /// <summary>The date to sort by if the resource has none yet.</summary>
    public DateTimeOffset? Known { get; init; }

    public required ImmutableArray<SearchDocumentText> Texts { get; init; }

    /// <summary>Labels and headings that are searched, but give no snippet.</summary>
    public ImmutableArray<string> Keywords { get; init; } = [];

    /// <summary>The hashes of stored texts that continue its text.</summary>
    public ImmutableArray<string> Sections { get; init; } = [];

    /// <summary>Files whose text is searched, too.</summary>
    public ImmutableArray<FileId> Files { get; init; } = [];

    public ImmutableArray<OrganisationId> Centres { get; init; } = [];

    public ImmutableArray<OrganisationId> Members { get; init; } = [];
    public ImmutableArray<NetworkId> Networks { get; init; } = [];
    public ImmutableArray<string> Topics { get; init; } = [];
    public ImmutableArray<string> Tags { get; init; } = [];

    /// <summary>The hashes of further tags, which are stored texts with their terms.</summary>
    public ImmutableArray<string> TagHashes { get; init; } = [];

    /// <summary>The labels of those who may find it.</summary>
    public ImmutableArray<string> Readers { get; init; } = [SearchLabelTerms.Public];

    /// <summary>The changed rows after an event. Null stands for a resource that cannot be found.</summary>
    public static IEnumerable<Statement> IndexStatementsForChange(
        string stream,
        string id,
        SearchDocument? before,
        SearchDocument? after
    )
    {
        if (before is null ? after is null : after is not null && JournalJson.Write(before) == JournalJson.Write(after))
        {
            return [];
        }

        List<Statement> rows = [];
        if (before is not null)
        {
            rows.Add(
                Statement.Of($"DELETE FROM search_document WHERE kind = {before.Kind.LowerCaseName()} AND id = {id}")
            );
        }

        if (after is not null)
        {
            rows.Add(after.InsertStatement(stream, id));
        }

        return rows;
    }

    /// <summary>
    /// The sort key in the index: later dates have higher numbers. The upper bits are the milliseconds since 2000, so
    /// that a period is a range of numbers. The lower 20 bits distinguish resources of the same millisecond; the rare
    /// duplicates are resolved when inserting.
    /// </summary>
    public static long SortNumberOf(DateTimeOffset? dated, ThingKind kind, string id)
    {
        var digest = SHA256.HashData(Encoding.UTF8.GetBytes($"{kind.LowerCaseName()}/{id}"));
        return ((MillisecondsSinceEpoch(dated) + (dated is null && kind == ThingKind.Centre ? 1 : 0)) << 20)
            | (BinaryPrimitives.ReadUInt32BigEndian(digest) & 0xF_FFFF);
    }

    /// <summary>The lowest number of resources dated at or after a time.</summary>
    public static long LowestSortNumberAt(DateTimeOffset dated) => MillisecondsSinceEpoch(dated) << 20;

    private static long MillisecondsSinceEpoch(DateTimeOffset? dated) =>
        dated is { } at ? Math.Clamp((long)Math.Floor((at - epoch).TotalMilliseconds), -Undated, Undated - 1) : Undated;

    /// <summary>
    /// The most characters of terms that its files, or its sections, add. PostgreSQL allows 1 MB of terms for a
    /// document, with up to two bytes for each character here.
    /// </summary>
    private int MaxAddedTermLength => (MaxBytes - (SearchTerms.MaxBytes * Texts.Length)) / 2;

    private Statement InsertStatement(string stream, string id)
    {
        var number = SortNumberOf(Dated ?? Known, Kind, id);
        var terms = string.Join(
            ' ',
            LabelTerms()
                .Concat(
                    Texts
                        .Where(it => it.Hash is null)
                        .Select(it => SearchTerms.TermsOfTitleAndText(it.Title!, it.Text!))
                )
                .Concat(Keywords.Select(it => SearchTerms.TermsOfTitleAndText("", it)))
        );
        object?[] values =
        [
            number,
            Kind.LowerCaseName(),
            id,
            Dated,
            JournalJson.Write(Texts),
            JournalJson.Write(
                new SearchDocumentLabels(Centres, Networks, Topics, Members, Sections.IsEmpty ? null : Sections)
            ),
            terms,
            stream,
            .. Texts.Where(it => it.Hash is not null).Select(it => it.Hash),
            .. TagHashes,
        ];
        var hashes = ParameterPlaceholders(8, values.Length - 8);
        var ofFiles = "";
        if (!Files.IsEmpty)
        {
            var length = values.Length;
            values = [.. values, MaxAddedTermLength / Files.Length, .. Files.Select(it => it.Value)];
            ofFiles =
                $" || ' ' || COALESCE((SELECT string_agg(substr(f.terms, 1, {ParameterPlaceholders(length, 1)}), ' ' ORDER BY f.id) FROM file f WHERE f.id IN ({ParameterPlaceholders(length + 1, Files.Length)})), '')";
        }

        var ofSections = "";
        if (!Sections.IsEmpty)
        {
            var length = values.Length;
            values = [.. values, MaxAddedTermLength, .. Sections];
            ofSections =
                $" || ' ' || COALESCE((SELECT substr(string_agg(s.terms, ' ' ORDER BY s.hash), 1, {ParameterPlaceholders(length, 1)}) FROM content s WHERE s.stream = @p7 AND NOT s.redacted AND s.hash IN ({ParameterPlaceholders(length + 1, Sections.Length)})), '')";
        }

        return new(
            $"""
            INSERT INTO search_document (number, kind, id, dated, texts, labels, terms)
            SELECT CASE WHEN NOT EXISTS (SELECT 1 FROM search_document WHERE number = @p0) THEN @p0
                ELSE (SELECT MIN(d.number) + 1 FROM search_document d WHERE d.number >= @p0 AND NOT EXISTS (SELECT 1 FROM search_document e WHERE e.number = d.number + 1)) END,
              @p1, @p2, @p3, @p4, @p5,
              @p6 || ' ' || COALESCE((SELECT string_agg(c.terms, ' ' ORDER BY c.hash) FROM content c WHERE c.stream = @p7 AND NOT c.redacted AND c.hash IN ({hashes})), ''){ofFiles}{ofSections}
            """,
            [.. values]
        );
    }

    private static string ParameterPlaceholders(int from, int count) =>
        string.Join(
            ", ",
            Enumerable
                .Range(from, count)
                .Select(i => string.Create(CultureInfo.InvariantCulture, $"@p{i}"))
                .DefaultIfEmpty("NULL")
        );

    private IEnumerable<string> LabelTerms() =>
        [
            SearchLabelTerms.KindTerm(Kind),
            .. Readers,
            .. Centres.Select(SearchLabelTerms.CentreTerm),
            .. Members.Select(SearchLabelTerms.MemberTerm),
            .. Centres.IsEmpty && !Members.IsEmpty ? new[] { SearchLabelTerms.WithoutCentreTerm } : [],
            .. Networks.Select(SearchLabelTerms.NetworkTerm),
            .. Topics.Select(SearchLabelTerms.TopicTerm),
            .. Tags.Select(SearchLabelTerms.TagTerm),
            .. Texts.Select(it => it.Language).OfType<string>().Distinct().Select(SearchLabelTerms.LanguageTerm),
        ];
}

/// <summary>
/// A text of a resource. Texts stored beside the journal are referenced by hash, others are included.
/// </summary>
/// <param name="Language">The language; null if unknown.</param>
/// <param name="Hash">The hash of the stored text; null if the text is included.</param>
/// <param name="Text">The rest of the text, as plain text.</param>
internal sealed record SearchDocumentText(string? Language, string? Hash, string? Title, string? Text);

/// <summary>The metadata that search results show.</summary>
internal sealed record SearchDocumentLabels(
    ImmutableArray<OrganisationId> Centres,
    ImmutableArray<NetworkId> Networks,
    ImmutableArray<string> Topics,
    ImmutableArray<OrganisationId>? Members = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ImmutableArray<string>? Sections = null
);
