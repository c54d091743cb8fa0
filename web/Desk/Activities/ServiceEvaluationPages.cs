using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>Begins an evaluation that users lead: a group interview that only invited people find, and whose participants the service never sees.</summary>
internal sealed class ServiceEvaluationPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    private const string Series = "bruker-spor-bruker-";
    private const int LongestSeries = 64;

    public ImmutableArray<DeskPage> Pages =>
        [
            new("serviceEvaluationPage", "GET", "/desk/{organisation}/aktiviteter/evaluer", Role.Editor, Show),
            new("beginServiceEvaluation", "POST", "/desk/{organisation}/aktiviteter/evaluer", Role.Editor, Begin),
        ];

    private Task<DeskResponse> Show(DeskRequest it, CancellationToken cancellation) =>
        renderer.Desk<ServiceEvaluationPage>(it.At);

    /// <summary>Proposes the interview without a date. All interviews about a service are one series.</summary>
    private async Task<DeskResponse> Begin(DeskRequest it, CancellationToken cancellation)
    {
        if (!OrganisationId.TryFrom(it.Text("tjeneste"), out var service) || !it.At.Site.Names.ContainsKey(service))
        {
            return await Show(it.With(it.At.Words.WhichServiceAsked), cancellation);
        }

        var (id, words) = (it.Made<ActivityId>("act"), it.At.Words);
        var series =
            $"{Series}{service}" is var name && name.Length > LongestSeries ? name[..LongestSeries].TrimEnd('-') : name;
        ActivityProfile profile = new(
            ActivityKind.Dialogue,
            $"{words.GroupInterview} {it.At.Site.NameOf(service)}",
            words.Language,
            words.GroupInterviewSummary,
            series,
            null,
            null,
            null,
            FundingStatus.NotNeeded,
            Topics: [],
            [new(service, PartnerRole.Commissioner)]
        );
        var year = NorwegianDates.Local(it.At.Site.Now.AddDays(31)).Year.ToString(CultureInfo.InvariantCulture);
        NewActivity interview = new(
            it.Organisation,
            profile,
            ActivityFormat.Physical,
            new(null, null, year),
            [],
            [],
            new(PoolPlan.Unlimited, null, null),
            SeatRules.Usual
        )
        {
            IsUnlisted = true,
        };
        var proposed = await grains.Activity(id).Propose(it.Command(), interview, cancellation);
        return proposed.Succeeded
            ? DeskResponse.To($"{it.At.Home}/aktiviteter/{id}", "lagret")
            : await Show(it.With(proposed.Refusal), cancellation);
    }
}
