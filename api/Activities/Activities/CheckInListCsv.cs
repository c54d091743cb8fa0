using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Statistics;
using NetworkBackend.Web.Desk.Activities.Attendance;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Api.Activities;

/// <summary>The list of registrations for the entrance, as CSV: all that are not cancelled, sorted by name.</summary>
internal static class CheckInListCsv
{
    private const int AtOnce = 1000;

    // csharpier-ignore
    private static readonly string[] columns = [
        "name", "party", "state", "mode", "organisation", "phone", "email", "note", "externalId", "registration", "food", "overnight", "transport",
        "days",
    ];

    public static async Task<FileResult> Download(
        ActivityId id,
        CsvReader reader,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        List<RegistrationView> allRegistrations = [];
        for (RegistrationId? last = null; ; )
        {
            var outcome = await grains.Activity(id).ListRegistrations(caller, null, last, AtOnce, cancellation);
            if (!outcome.Succeeded)
            {
                return outcome.Refusal.ToProblem();
            }

            allRegistrations.AddRange(outcome.Value);
            if (outcome.Value.Length < AtOnce)
            {
                break;
            }

            last = outcome.Value[^1].Id;
        }

        var days = (await grains.Activity(id).Get(caller, cancellation)).Value is { Days: { IsDefault: false } several }
            ? several
            : [];
        var content = reader.IsExcel
            ? AttendanceSheet.ToCsv(allRegistrations, days)
            : CsvFile.ToBytes(
                columns,
                AttendanceSheet.ActiveRegistrations(allRegistrations).Select(RegistrationResponse.From).Select(ToCsvRow)
            );
        return new FileResult(content, CsvFile.MediaType, $"{id}.csv", EntityTag.Of(content))
        {
            IsSensitive = true,
            IsDownload = reader.IsExcel,
        };
    }

    private static object[] ToCsvRow(RegistrationResponse response) =>
        [
            response.Name ?? "",
            response.Party,
            EnumNames.ApiNameOf(response.State),
            EnumNames.ApiNameOf(response.Mode),
            response.Organisation?.Value ?? "",
            response.Phone ?? "",
            response.Email ?? "",
            JoinNotesOfRepeatedSignUps(response),
            response.ExternalId ?? "",
            response.Id.Value,
            response.Food ?? "",
            response.Overnight switch
            {
                true => "yes",
                false => "no",
                null => "",
            },
            response.Transport ?? "",
            string.Join(' ', (response.Days ?? []).Select(day => day.ToString("O", CultureInfo.InvariantCulture))),
        ];

    /// <summary>A likely duplicate has its note in a row of its own.</summary>
    private static string JoinNotesOfRepeatedSignUps(RegistrationResponse person)
    {
        var repeats = (person.SignedUpAgain ?? []).Where(it => it.Registration is null);
        return string.Join("; ", repeats.Select(it => it.Note).Prepend(person.Note).OfType<string>());
    }
}
