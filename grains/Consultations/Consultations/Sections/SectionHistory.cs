using NetworkBackend.Formats.Diff;

namespace NetworkBackend.Consultations;

/// <summary>Reads earlier versions of a section.</summary>
internal static class SectionHistory
{
    private static readonly string eventTexts = EventTexts.StoredTextsSql("j");

    private static readonly string events = $"""
        SELECT j.type AS type, j.payload AS payload, {eventTexts} AS texts FROM response_section s JOIN journal j ON j.position = s.seq
        WHERE s.consultation = @p0 AND s.number = @p1
        """;

    private static readonly string one = $"{events} AND s.version = @p2";

    /// <summary>A section in a given version; null if there is none.</summary>
    public static async Task<Section?> ReadVersion(
        IReadModel readModel,
        ConsultationId id,
        int number,
        int version,
        CancellationToken cancellation
    ) =>
        (
            await readModel.Query(
                new Statement(one, [id.Value, (long)number, (long)version]),
                ReadSectionWritten,
                cancellation
            )
        )
            .SingleOrDefault()
            ?.Section;

    /// <summary>Every version of every section, by number and version. They have no titles.</summary>
    public static async Task<Dictionary<(int Number, int Version), Section>> ReadAllVersions(
        IReadModel readModel,
        ConsultationId id,
        CancellationToken cancellation
    )
    {
        var versions = await readModel.Query(
            $"SELECT section FROM response_section WHERE consultation = {id.Value}",
            row => JournalJson.Read<Section>(row.Text("section")),
            cancellation
        );
        return versions.ToDictionary(it => (it.Number, it.Version));
    }

    /// <summary>The versions after a given one, with their authors.</summary>
    public static Task<ImmutableArray<SectionVersion>> ListVersions(
        IReadModel readModel,
        ConsultationId id,
        int number,
        int after,
        int limit,
        ImmutableHashSet<string> erased,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"""
            SELECT s.section AS section, j.at AS at, j.person AS person, j.organisation AS organisation,
              n.type AS next_type
            FROM response_section s JOIN journal j ON j.position = s.seq
            LEFT JOIN journal n ON n.stream = j.stream AND n.version = j.version + 1
            WHERE s.consultation = {id.Value} AND s.number = {(long)number} AND s.version > {(long)after} ORDER BY s.version LIMIT {(long)limit}
            """,
            row =>
            {
                var section = JournalJson.Read<Section>(row.Text("section"));
                var by = row.ReadAuthorship();
                return new SectionVersion(section.Version, section.Hash, by.At, by.Person, by.Organisation)
                {
                    IsErased = erased.Contains(section.Stored),

                    // An acceptance is recorded right after the version that it writes.
                    IsFromAmendment = row.TextOrNull("next_type") == "consultation.amendment_accepted",
                };
            },
            cancellation
        );

    /// <summary>The three-way comparison of a refused edit, the current text and their common base.</summary>
    public static ImmutableArray<DifferencePart> CompareThreeWay(string basedOn, string mine, string theirs) =>
        DifferencePartsOf(ThreeWayComparison.Of(basedOn, mine, theirs));

    public static ImmutableArray<DifferencePart> DifferencePartsOf(ThreeWayComparison merge) =>
        [
            .. merge.Parts.Select(part => new DifferencePart(
                part.Kind switch
                {
                    MergePartKind.Unchanged => DifferenceKind.Unchanged,
                    MergePartKind.OnlyMine => DifferenceKind.Yours,
                    MergePartKind.OnlyTheirs => DifferenceKind.Theirs,
                    MergePartKind.BothTheSame => DifferenceKind.Same,
                    _ => DifferenceKind.Conflict,
                },
                part.Base,
                part.Mine,
                part.Theirs
            )),
        ];

    private static SectionWritten ReadSectionWritten(IRow row) =>
        (SectionWritten)
            EventJson<ConsultationEvent>.Read(
                row.Text("type"),
                EventTexts.PayloadWithTextsInserted(row.Text("payload"), row.TextOrNull("texts"))
            );
}
