using NetworkBackend.Search;
using NetworkBackend.Selections;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Consultations;

/// <summary>The one answer to which open consultations a selection means. Some tens are open at a time.</summary>
internal sealed class CurrentConsultations(IReadModel readModel, ISearchIndex search, TimeProvider clock) : ISingleton
{
    /// <summary>All of them after a cursor, earliest deadline first.</summary>
    public async Task<ImmutableArray<CurrentConsultation>> ListSelected(
        Selection selection,
        ConsultationCursor? after,
        CancellationToken cancellation
    )
    {
        var consultations = await readModel.Query(
            BuildQuery(selection, after),
            row => new CurrentConsultation(
                ConsultationQueries.ReadConsultation(row),
                row.Time("registered"),
                row.Time("changed")
            ),
            cancellation
        );
        if (selection.Words is not { } words)
        {
            return consultations;
        }

        WordFilter filter = new(search, ThingKind.Consultation, words);
        var withWords = await filter.MatchingIdsAmong(
            consultations.Select(it => it.Consultation.Id.Value),
            cancellation
        );
        return [.. consultations.Where(it => withWords.Contains(it.Consultation.Id.Value))];
    }

    private Statement BuildQuery(Selection selection, ConsultationCursor? after)
    {
        Conditions where = new(
            ("c.kind <>", JointTextKind.OpEd.LowerCaseName()),
            ("c.deadline >=", selection.From),
            ("c.deadline <", selection.To)
        );
        where.Add("c.state IN ('discovered', 'open')");
        where.AddIfGiven("c.ready_by >=", clock.GetUtcNow()); // one that was imported after its deadline never closes by itself
        where.AddIfGiven("(c.deadline, c.id) >", after?.Deadline, after?.Id.Value);
        ConsultationLabels.Select(selection, where);
        return where.ToStatement(
            $"""
            SELECT {ConsultationQueries.Columns}, c.registered AS registered, c.changed AS changed
            FROM consultation_row c WHERE {where} ORDER BY c.deadline, c.id
            """
        );
    }
}
