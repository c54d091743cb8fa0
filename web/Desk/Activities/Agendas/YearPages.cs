using System.Globalization;
using NetworkBackend.Agendas;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Agendas;

/// <summary>The model of the page with a year's figures.</summary>
public sealed record YearModel(int Year, YearFigures Figures)
{
    /// <summary>The query parameter with the year.</summary>
    internal const string Parameter = "ar";

    internal const int FirstYear = 2000;
}

/// <summary>How many came in a year, as a page and as a spreadsheet.</summary>
internal sealed class YearPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public ImmutableArray<DeskPage> Pages =>
        [
            new("yearPage", "GET", DeskLinks.Routes.YearFigures, Role.Reader, Show),
            new("yearSheet", "GET", DeskLinks.Routes.YearFiguresCsv, Role.Reader, Download),
        ];

    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation) =>
        await renderer.RenderDeskPage<YearPage>(request.Context, await Load(request, cancellation));

    private async Task<DeskResponse> Download(DeskRequest request, CancellationToken cancellation)
    {
        var model = await Load(request, cancellation);
        return new()
        {
            FileContent = [.. YearSheet.ToCsv(model, request.Context)],
            FileName = string.Create(CultureInfo.InvariantCulture, $"{request.Organisation}-{model.Year}.csv"),
            MediaType = CsvFile.MediaType,
        };
    }

    /// <summary>Any other value than a year that has begun gives the current one, which the heading names.</summary>
    private async Task<YearModel> Load(DeskRequest request, CancellationToken cancellation)
    {
        var current = request.Context.Site.Today.Year;
        var isNumber = int.TryParse(request.Query[YearModel.Parameter], CultureInfo.InvariantCulture, out var asked);
        var year = isNumber && asked >= YearModel.FirstYear && asked <= current ? asked : current;
        return new(
            year,
            await grains.ProgrammeQueries.GetYearStatistics(request.By, new(request.Organisation, year), cancellation)
        );
    }
}
