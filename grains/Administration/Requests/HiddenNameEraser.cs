using NetworkBackend.Activities;
using NetworkBackend.Evaluations;

namespace NetworkBackend.Requests;

/// <summary>Takes full names out of the hidden answers of organisations' evaluations.</summary>
/// <remarks>It asks every evaluation, whatever its answers say, so that nothing shows which had a name.</remarks>
internal sealed class HiddenNameEraser(IGrainFactory grains, IReadModel readModel) : ISingleton
{
    /// <param name="names">Those that are no full names are ignored.</param>
    public async Task Erase(
        Command command,
        IEnumerable<OrganisationId> organisations,
        IEnumerable<string> names,
        CancellationToken cancellation
    )
    {
        ImmutableArray<string> fullNames = [.. names.Where(AnswerRedaction.IsFullName).Distinct()];
        if (fullNames.IsEmpty)
        {
            return;
        }

        var query = Statements.WithInList(
            """
            SELECT DISTINCT l.activity AS activity FROM activity_label l
            WHERE EXISTS (SELECT 1 FROM journal j WHERE j.stream = 'evaluation/a:' || l.activity AND j.version = 1)
              AND l.kind = 'any.party' AND l.value IN
            """,
            organisations.Distinct().Select(it => it.Value)
        );
        var activities = await readModel.Query(query, row => new ActivityId(row.Text("activity")), cancellation);
        foreach (var id in activities)
        {
            await grains.Evaluation(id).RedactNamesInHiddenAnswers(command.Step(id.Value), fullNames, cancellation);
        }
    }
}
