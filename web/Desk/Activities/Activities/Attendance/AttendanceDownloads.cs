using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>The attendance list as a spreadsheet, and the participants' certificates.</summary>
internal sealed class AttendanceDownloads(IGrainFactory grains) : IDeskSection
{
    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("attendanceSheet", "GET", ActivityLinks.Route.AttendanceCsv, Role.Editor, DownloadCsv)
            { NeedsRecentSignIn = true },
        new("participantCertificate", "GET", ActivityLinks.Route.Certificate(new RegistrationId("{hvem}")), Role.Editor,
            DownloadCertificate) { NeedsRecentSignIn = true },
        new("allCertificates", "GET", ActivityLinks.Route.Certificates, Role.Editor,
            WithRouteItemOrRedirect<ActivityId>(PrintAllCertificates)) { NeedsRecentSignIn = true },
    ];

    private async Task<DeskResponse> DownloadCsv(DeskRequest request, CancellationToken cancellation)
    {
        if (
            request.RouteId<ActivityId>() is not { } id
            || (await grains.Activity(id).Get(request.By, cancellation)).Value is not { } activity
            || await grains.Activity(id).ReadAllRegistrations(request.By, cancellation) is not { Succeeded: true } all
        )
        {
            return DeskResponse.Redirect(request.Context.Links.Activities);
        }

        var days = activity.Days.IsDefault ? [] : activity.Days;
        var csv = AttendanceSheet.ToCsv(all.Value, days, request.Context.Words.IsEnglish);
        return new() { FileContent = [.. csv], MediaType = CsvFile.MediaType };
    }

    /// <summary>A participant's certificate, for those who have no private link.</summary>
    private async Task<DeskResponse> DownloadCertificate(DeskRequest request, CancellationToken cancellation) =>
        request.RouteId<ActivityId>() is { } id
        && RegistrationId.TryFrom(request.RouteValues["hvem"], out var registrationId)
        && (
            await grains
                .Activity(id)
                .GetCertificate(request.By, new CertificateQuery(registrationId, ActivityFileFormat.Docx), cancellation)
        ).Value
            is { } file
            ? DeskResponse.WordDocument(file.Content)
            : DeskResponse.Redirect(request.Context.Links.Activities);

    /// <summary>All certificates as one page to print, each on a sheet of its own.</summary>
    private async Task<DeskResponse> PrintAllCertificates(
        DeskRequest request,
        ActivityId id,
        CancellationToken cancellation
    )
    {
        List<ImmutableArray<byte>> sheets = [];
        var allRegistrations = (await grains.Activity(id).ReadAllRegistrations(request.By, cancellation)).OrEmpty();
        foreach (
            var person in allRegistrations
                .Where(it => it.HasAttended)
                .OrderBy(it => it.Details?.Name, NorwegianOrder.NameComparer)
        )
        {
            var file = await grains
                .Activity(id)
                .GetCertificate(request.By, new CertificateQuery(person.Id, ActivityFileFormat.Html), cancellation);
            sheets.AddRange(file.Succeeded ? [file.Value.Content] : []);
        }

        var list = request.Context.Links.Activity(id).AttendanceList;
        return sheets.Count == 0
            ? DeskResponse.Redirect(list)
            : DeskResponse.PrintablePage(sheets, list, request.Context.Words);
    }
}
