using Microsoft.Extensions.Primitives;
using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Activities.Locations;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities.Copies;

/// <summary>Makes an activity of one date of an offering, because that date needs seats.</summary>
internal static class OfferingDateActivity
{
    /// <summary>
    /// Fills the form for a new activity with what the offering says. Without one in the query string, it stays empty.
    /// </summary>
    public static async Task<DeskRequest> PrefillForm(
        IGrainFactory grains,
        DeskRequest request,
        CancellationToken cancellation
    )
    {
        if (
            !OfferingId.TryFrom(request.Query["tilbud"], out var id)
            || HoursForm.ParseDate(request.Query["dag"].ToString()) is not { } day
            || (await grains.Offering(id).Get(request.By, cancellation)).Value is not { } offering
            || offering.Owner != request.Organisation
        )
        {
            return request;
        }

        var midnight = NorwegianDates.StartOfDay(day.ToDateTime(default));
        var days = await grains.OfferingQueries.ListWithDates(
            request.By,
            request.Organisation,
            midnight,
            0,
            int.MaxValue,
            cancellation
        );
        var occurrence = days.Dates.FirstOrDefault(one => one.Offering!.Id == id && one.Day == day);
        var place = offering.Facts.Place;
        var text = offering.Facts.Texts.FirstOrDefault();
        (string, StringValues)[] fields =
        [
            ("tilbud", id.Value),
            ("tittel", text?.Title),
            ("om", text?.Body),
            ("fra", Field.FormatLocalTime(occurrence?.Starts)),
            ("til", Field.FormatLocalTime(occurrence?.Ends)),
            ("sted", place.ToActivityLine() ?? ""),
            (LocationField.Name, place.Town is null ? LocationField.Online : LocationField.ToFormValue(place.Location)),
            ("adgang", nameof(OfferingAccess.SignUp)),
        ];
        return request.WithFields(fields);
    }
}
