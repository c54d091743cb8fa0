using NetworkBackend.Selections;

namespace NetworkBackend.Consultations;

/// <summary>The kind, network and topics of consultations, by which all their lists select.</summary>
internal static class ConsultationLabels
{
    public static IEnumerable<Statement> StatementsFor(AppliedEvent<Consultation, ConsultationEvent> applied)
    {
        if (applied.Change is not (ConsultationDiscovered or ConsultationChanged or ConsultationNetworkRemoved))
        {
            yield break;
        }

        var profile = applied.After.Profile;
        yield return Statement.Of($"DELETE FROM consultation_label WHERE consultation = {applied.Id}");
        foreach (var topic in profile.Topics.Distinct())
        {
            yield return InsertLabel(applied.Id, LabelCriterion.Topic, topic);
        }

        if (profile.Network is { } network)
        {
            yield return InsertLabel(applied.Id, LabelCriterion.Network, network.Value);
        }
    }

    /// <summary>Adds the conditions on <c>consultation_row c</c>. Op-eds are selected only by their kind.</summary>
    public static void Select(Selection selection, Conditions where)
    {
        var kinds = Enum.GetValues<JointTextKind>().Where(it => selection.Kinds.Contains(SelectionRules.NameOf(it)));
        where.Add(
            selection.Kinds.IsEmpty
                ? $"c.kind <> {where.AddParameter(JointTextKind.OpEd.LowerCaseName())}"
                : new LabelCriterion(
                    LabelCriterion.OfKind,
                    [.. kinds.Select(it => it.LowerCaseName())]
                ).ColumnInValuesSql("c.kind", where)
        );
        foreach (
            var criterion in LabelCriterion
                .DirectCriteriaOf(selection)
                .Where(it => it.LabelKind is LabelCriterion.Network or LabelCriterion.Topic)
        )
        {
            var matches =
                $"l.kind = {where.AddParameter(criterion.LabelKind)} AND {criterion.ColumnInValuesSql("l.value", where)}";
            where.Add($"EXISTS (SELECT 1 FROM consultation_label l WHERE l.consultation = c.id AND {matches})");
        }
    }

    private static Statement InsertLabel(string consultation, string kind, string value) =>
        Statement.Of(
            $"INSERT INTO consultation_label (consultation, kind, value) VALUES ({consultation}, {kind}, {value})"
        );
}
