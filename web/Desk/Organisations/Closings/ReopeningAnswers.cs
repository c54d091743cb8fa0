using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>Shows a <see cref="ReopeningQuestion"/>, sends its answer, and leads on to the calls.</summary>
internal sealed class ReopeningAnswers(IGrainFactory grains, PageRenderer renderer, ClosingAnswers closings)
    : ISingleton
{
    public async Task<DeskResponse> Ask(DeskRequest request, ReopeningQuestion question) =>
        await renderer.RenderDeskPage<ReopeningPage>(request.Context, question);

    /// <param name="returnPath">Where to go if nobody has to be called.</param>
    public async Task<DeskResponse> Answer(
        DeskRequest request,
        ReopeningQuestion question,
        string returnPath,
        CancellationToken cancellation
    )
    {
        var grain = grains.Closings(request.Organisation);
        var outcome = await grain.ReopenDays(request.CreateCommand(), question.ReadAnswer(request), cancellation);
        if (ClosingAnswers.DescribeFailure(request, outcome) is { } failure)
        {
            return await Ask(request.WithError(failure), await question.WithProgramme(request, cancellation));
        }

        var message = question.House switch
        {
            null => ClosingMessages.ChoicesSaved,
            { RemovesException: true } => OpeningHoursMessages.HoursSaved,
            _ => ClosingMessages.Reopened,
        };
        return await closings.RedirectToCalls(request, outcome.Value!, returnPath, message, cancellation);
    }
}
