using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities.Evaluations;

/// <summary>
/// Begins an evaluation that users lead: a group interview that only invited people find, and whose participants the
/// service never sees.
/// </summary>
internal sealed class ServiceEvaluationPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    private const string Series = "bruker-spor-bruker-";
    private const int MaxSeriesLength = 64;

    public ImmutableArray<DeskPage> Pages =>
        [
            new("serviceEvaluationPage", "GET", DeskLinks.Routes.ServiceEvaluation, Role.Editor, Show),
            new("beginServiceEvaluation", "POST", DeskLinks.Routes.ServiceEvaluation, Role.Editor, ProposeInterview),
        ];

    private Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation) =>
        renderer.RenderDeskPage<ServiceEvaluationPage>(request.Context);

    /// <summary>Proposes the interview without a date. All interviews about a service are one series.</summary>
    private async Task<DeskResponse> ProposeInterview(DeskRequest request, CancellationToken cancellation)
    {
        if (
            !OrganisationId.TryFrom(request.ReadText("tjeneste"), out var service)
            || !request.Context.Site.OrganisationNames.ContainsKey(service)
        )
        {
            return await Show(request.WithError(request.Context.Words.WhichServiceAsked), cancellation);
        }

        var id = request.DeriveId<ActivityId>("act");
        var words = request.Context.Words;
        var name = $"{Series}{service}";
        var series = name.Length > MaxSeriesLength ? name[..MaxSeriesLength].TrimEnd('-') : name;
        ActivityProfile profile = new(
            ActivityKind.Dialogue,
            $"{words.GroupInterview} {request.Context.Site.NameOf(service)}",
            words.Language,
            words.GroupInterviewSummary,
            series,
            Network: null,
            Place: null,
            Url: null,
            FundingStatus.NotNeeded,
            Topics: [],
            [new(service, PartnerRole.Commissioner)]
        );
        var year = NorwegianDates
            .ToLocal(request.Context.Site.Now.AddDays(31))
            .Year.ToString(CultureInfo.InvariantCulture);
        NewActivity interview = new(
            request.Organisation,
            profile,
            ActivityFormat.Physical,
            new ActivityTime(Starts: null, Ends: null, year),
            Programme: [],
            Organisers: [],
            new SeatPlan(PoolPlan.Unlimited, Digital: null, SharesUntil: null),
            SeatRules.Usual
        )
        {
            IsUnlisted = true,
        };
        var proposed = await grains.Activity(id).Propose(request.CreateCommand(), interview, cancellation);
        return proposed.Succeeded
            ? DeskResponse.Redirect(request.Context.Links.Activity(id), ActivityMessages.DraftSaved)
            : await Show(request.WithError(proposed.Refusal), cancellation);
    }
}
