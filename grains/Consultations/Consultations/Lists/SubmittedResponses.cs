using System.Runtime.CompilerServices;
using NetworkBackend.Search;
using NetworkBackend.Selections;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.Consultations;

/// <summary>
/// The one answer to which submitted responses a selection means. A network submits some tens a year.
/// </summary>
internal sealed class SubmittedResponses(IReadModel readModel, Selector selector, ISearchIndex search) : ISingleton
{
    private const long AtOnce = 128;

    /// <summary>
    /// The responses after a cursor, latest first, as far as the caller reads. Their centres are those that signed.
    /// </summary>
    public async IAsyncEnumerable<SubmittedResponse> ListSelected(
        Selection selection,
        ResponseCursor? before,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        var criteria = await selector.CriteriaFor(
            selection with
            {
                Networks = [],
                Topics = [],
                Kinds = [],
            },
            cancellation
        );
        var withWords = selection.Words is { } words
            ? await new WordFilter(search, ThingKind.Consultation, words).AllMatchingIds(cancellation)
            : null;
        ImmutableArray<SubmittedResponse> page;
        do
        {
            page = await readModel.Query(BuildQuery(selection, before), ReadResponse, cancellation);
            foreach (var response in page)
            {
                before = new(response.Submitted, response.Consultation);
                var isSigned = criteria.All(criterion =>
                    response.Centres.Any(it => criterion.LabelValues.Contains(it.Value))
                );
                if (isSigned && withWords?.Contains(response.Consultation.Value) != false)
                {
                    yield return response;
                }
            }
        } while (page.Length == AtOnce);
    }

    private static Statement BuildQuery(Selection selection, ResponseCursor? before)
    {
        Conditions where = new(("s.at >=", selection.From), ("s.at <", selection.To));
        where.AddIfGiven("(s.at, s.consultation) <", before?.Submitted, before?.Id.Value);
        ConsultationLabels.Select(selection, where);
        return where.ToStatement(
            $"""
            SELECT c.id AS id, c.profile AS profile, s.at AS at, s.signed AS signed, c.changed AS changed,
              s.with_reservation AS with_reservation
            FROM response_submission s JOIN consultation_row c ON c.id = s.consultation
            WHERE {where} ORDER BY s.at DESC, s.consultation DESC LIMIT {where.AddParameter(AtOnce)}
            """
        );
    }

    private static SubmittedResponse ReadResponse(IRow row)
    {
        var profile = JournalJson.Read<ConsultationProfile>(row.Text("profile"));
        return new(
            new ConsultationId(row.Text("id")),
            profile.Title,
            profile.Issuer,
            row.Time("at"),
            row.Time("changed"),
            JournalJson.Read<ImmutableArray<OrganisationId>>(row.Text("signed"))
        )
        {
            Kind = profile.Kind,
            Network = profile.Network,
            Topics = profile.Topics,
            WithReservation = JournalJson.Read<ImmutableArray<OrganisationId>>(row.Text("with_reservation")),
        };
    }
}
