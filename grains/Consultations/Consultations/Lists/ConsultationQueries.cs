using NetworkBackend.Html.Converting;
using NetworkBackend.Selections;
using Orleans.Concurrency;

namespace NetworkBackend.Consultations;

/// <summary>Lists and finds consultations and submitted responses in the read model.</summary>
[GrainType("consultation-queries"), StatelessWorker, Reentrant]
internal sealed class ConsultationQueries(
    IReadModel readModel,
    SubmittedResponses submitted,
    CurrentConsultations open,
    TimeProvider clock
) : Grain, IConsultationQueries
{
    /// <summary>Many more than are open at any time.</summary>
    private const long MaxCurrent = 1000;

    internal const string Columns =
        "c.id AS id, c.revision AS revision, c.state AS state, c.owner AS owner, c.profile AS profile, c.deadline AS deadline, c.rule AS rule, c.response AS response";

    public Task<ImmutableArray<ConsultationView>> List(
        Caller by,
        ConsultationState? state,
        OrganisationId? centre,
        ConsultationCursor? before,
        int limit,
        CancellationToken cancellation
    ) =>
        ListBySelection(
            by,
            state,
            new Selection { Centres = centre is { } one ? [one] : [] },
            before,
            limit,
            cancellation
        );

    public Task<ImmutableArray<ConsultationView>> ListBySelection(
        Caller by,
        ConsultationState? state,
        Selection selection,
        ConsultationCursor? before,
        int limit,
        CancellationToken cancellation
    )
    {
        var (from, table, id) =
            selection.Centres is [var party] && by.MayReadFor(party)
                ? ("consultation_party p JOIN consultation_row c ON c.id = p.consultation", "p", "p.consultation")
                : ("consultation_row c", "c", "c.id");
        Conditions where = new(
            ($"{table}.state =", state?.LowerCaseName()),
            ($"{table}.deadline >=", selection.From),
            ($"{table}.deadline <", selection.To)
        );
        where.Add(
            LabelCriterion
                .DirectCriteriaOf(selection)
                .FirstOrDefault(it => it.LabelKind == LabelCriterion.Centre)
                ?.ColumnInValuesSql(table == "p" ? "p.centre" : "c.owner", where)
        );
        ConsultationLabels.Select(selection, where);
        if (!selection.Kinds.IsEmpty && !by.IsOperator)
        {
            where.Add(VisibilityCondition(by, where));
        }

        where.AddIfGiven($"({table}.deadline, {id}) <", before?.Deadline, before?.Id.Value);

        return readModel.Query(
            where.ToStatement(
                $"SELECT {Columns} FROM {from} WHERE {where} ORDER BY {table}.deadline DESC, {id} DESC LIMIT {where.AddParameter((long)limit)}"
            ),
            ReadConsultation,
            cancellation
        );
    }

    public async Task<ImmutableArray<SubmittedResponse>> ListSubmittedResponses(
        Selection selection,
        ResponseCursor? before,
        int limit,
        CancellationToken cancellation
    ) => [.. await submitted.ListSelected(selection, before, cancellation).Take(limit).ToListAsync(cancellation)];

    public async Task<ImmutableArray<ConsultationView>> ListDuplicates(
        string? url,
        string? reference,
        CancellationToken cancellation
    )
    {
        var current = await readModel.Query(
            $"""
            SELECT c.id AS id, c.revision AS revision, c.state AS state, c.owner AS owner, c.profile AS profile, c.deadline AS deadline, c.rule AS rule,
              c.response AS response
            FROM consultation_row c WHERE c.deadline > {clock.GetUtcNow()} AND (c.state <> 'closed' OR c.response = 'submitted')
            ORDER BY c.deadline DESC, c.id DESC LIMIT {MaxCurrent}
            """,
            ReadConsultation,
            cancellation
        );
        var address = url is null ? null : TypedLinks.RemoveReaders(url);
        return
        [
            .. current.Where(it =>
                it.Profile.Kind != JointTextKind.OpEd && HearingMatcher.IsSameHearing(it.Profile, address, reference)
            ),
        ];
    }

    public async Task<ImmutableArray<CurrentConsultation>> ListCurrent(
        Selection selection,
        ConsultationCursor? after,
        int limit,
        CancellationToken cancellation
    ) => [.. (await open.ListSelected(selection, after, cancellation)).Take(limit)];

    public Task<ImmutableArray<ConsultationId>> ListUnsubmitted(
        OrganisationId centre,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"""
            SELECT c.id AS id FROM consultation_party p JOIN consultation_row c ON c.id = p.consultation
            WHERE p.centre = {centre.Value} AND c.response NOT IN ('none', 'submitted')
            """,
            row => new ConsultationId(row.Text("id")),
            cancellation
        );

    public async Task<Outcome<ConsultationId>> GetIdBySubmittedFile(FileHash hash, CancellationToken cancellation)
    {
        var consultations = await readModel.Query(
            $"SELECT consultation FROM response_submission WHERE hash = {hash.Value} ORDER BY consultation LIMIT 1",
            row => new ConsultationId(row.Text("consultation")),
            cancellation
        );
        return consultations is [var first, ..] ? first : ConsultationRefusals.UnknownFile;
    }

    /// <summary>The condition for those that are not <see cref="Consultation.IsHiddenFrom"/> the caller.</summary>
    private static string VisibilityCondition(Caller by, Conditions where)
    {
        var visible = $"c.kind <> {where.AddParameter(JointTextKind.OpEd.LowerCaseName())} OR c.response = 'submitted'";
        if (by.Organisation is { } ownOrganisation && by.MayReadFor(ownOrganisation))
        {
            visible +=
                $" OR EXISTS (SELECT 1 FROM consultation_party o WHERE o.consultation = c.id AND o.centre = {where.AddParameter(ownOrganisation.Value)})";
        }

        return $"({visible})";
    }

    internal static ConsultationView ReadConsultation(IRow row)
    {
        var profile = JournalJson.Read<ConsultationProfile>(row.Text("profile"));
        var deadline = row.Time("deadline");
        var rule = JournalJson.Read<PlanRule>(row.Text("rule"));
        return new(
            Id: new ConsultationId(row.Text("id")),
            Revision: (int)row.Long("revision"),
            Version: 0,
            State: row.ReadEnum<ConsultationState>("state"),
            Owner: new(row.Text("owner")),
            Profile: profile,
            Deadline: deadline,
            Rule: rule,
            Plan: Planning.CalculatePlan(profile.ReadyBy(deadline), rule),
            Response: row.Text("response") == "submitted" ? ResponseState.Submitted : null,
            Forecast: null
        );
    }
}
