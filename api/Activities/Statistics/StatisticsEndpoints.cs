using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Web.Activities;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Api.Statistics;

/// <summary>Maps the endpoints of statistics. They contain only totals, and are the same for all callers.</summary>
internal sealed class StatisticsEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new("Evidence", "Public attendance statistics for reports and grant applications, without personal data.");

    private static readonly ImmutableArray<string> columns =
    [
        "centre",
        "name",
        "year",
        "kind",
        "activities",
        "joint",
        "takenPhysical",
        "takenDigital",
        "attendedPhysical",
        "attendedDigital",
        "counted",
    ];

    /// <summary>The column names in Norwegian.</summary>
    private static readonly ImmutableArray<string> headings =
    [
        "Senter",
        "Navn",
        "År",
        "Type",
        "Aktiviteter",
        "Felles med andre",
        "Påmeldt fysisk",
        "Påmeldt digitalt",
        "Møtt fysisk",
        "Møtt digitalt",
        "Aktiviteter med telling",
    ];

    // csharpier-ignore
    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/evidence").InChapter(Chapter);
        group.MapMethods("/attendance", Endpoints.GetAndHeadMethods, GetAttendance).WithOperation(StatisticsOperations.GetAttendance);
        group.MapMethods("/attendance.csv", Endpoints.GetAndHeadMethods, GetAttendanceCsv)
            .WithOperation(StatisticsOperations.GetAttendanceFile).ProducesFile(CsvFile.MediaType);
    }

    private static async Task<ApiResult<AttendanceResponse>> GetAttendance(
        AttendanceParameters parameters,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var counts = AttendanceResponse.From(
            await grains.ActivityQueries.ListAttendanceCounts(parameters.Filter, cancellation)
        );
        return await CheckFilteredCentresExist(counts, parameters, grains, cancellation) is { } problem
            ? problem
            : counts;
    }

    private static async Task<FileResult> GetAttendanceCsv(
        AttendanceParameters parameters,
        CsvReader reader,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var counts = AttendanceResponse.From(
            await grains.ActivityQueries.ListAttendanceCounts(parameters.Filter, cancellation)
        );
        if (await CheckFilteredCentresExist(counts, parameters, grains, cancellation) is { } problem)
        {
            return problem;
        }

        var content = reader.IsExcel
            ? CsvFile.ToExcelBytes(
                headings,
                counts.Items.Select(it => ToCsvRow(it, SiteWords.Bokmal.DisplayName(it.Kind)))
            )
            : CsvFile.ToBytes(columns, counts.Items.Select(it => ToCsvRow(it, EnumNames.ApiNameOf(it.Kind))));
        return new(
            content,
            CsvFile.MediaType,
            reader.IsExcel ? "deltakelse.csv" : "attendance.csv",
            EntityTag.Of(content)
        )
        {
            IsDownload = reader.IsExcel,
        };
    }

    /// <summary>
    /// Refuses member organisations, which do not organise activities. An empty result would look as if nobody had
    /// attended.
    /// </summary>
    private static async Task<Problem?> CheckFilteredCentresExist(
        AttendanceResponse counts,
        AttendanceParameters parameters,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var withoutCounts = parameters.Filter.Selection.Centres.RemoveRange(counts.Items.Select(it => it.Centre));
        var missing = await grains.CentreQueries.ListUnknownIds(withoutCounts, cancellation);
        if (missing is not [var unknown, ..])
        {
            return null;
        }

        var centre = await grains.Centre(unknown).Get(cancellation);
        return centre.Refusal?.ToProblem();
    }

    private static object[] ToCsvRow(AttendanceRecord record, string kind) =>
        [
            record.Centre.Value,
            record.Name,
            record.Year,
            kind,
            record.Activities,
            record.Joint,
            record.TakenPhysical,
            record.TakenDigital,
            record.AttendedPhysical,
            record.AttendedDigital,
            record.Counted,
        ];
}
