using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>Shows and reads how many people came to an activity.</summary>
internal static class HeadCountFields
{
    private const string Physical = "kom";
    private const string Digital = "kom-nett";
    private const int MostPeople = 1_000_000;

    public static Field Of(ActivityView activity, AttendanceMode mode, DeskWords words)
    {
        var counted = activity.Counted?.Of(mode);
        return mode == AttendanceMode.Physical
            ? Field.Number(words.HeadCountInPerson, Physical, counted, min: 0, MostPeople)
            : Field.Number(words.HeadCountOnline, Digital, counted, min: 0, MostPeople);
    }

    public static bool AreReadable(DeskRequest request) =>
        IsReadable(request, Physical) && IsReadable(request, Digital);

    public static HeadCount Read(DeskRequest request) => new(request.Number(Physical), request.Number(Digital));

    private static bool IsReadable(DeskRequest request, string input) =>
        request.Line(input).Length == 0 || request.Number(input) <= MostPeople;
}
