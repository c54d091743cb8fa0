using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Reports;

/// <summary>Shows and reads how many people came to an activity.</summary>
internal static class HeadCountFields
{
    private const string Physical = "kom";
    private const string Digital = "kom-nett";
    private const int MaxPeople = 1_000_000;

    public static Field ToField(ActivityView activity, AttendanceMode mode, DeskWords words)
    {
        var label = activity.Pools.Length == 1 ? words.HowManyCame : words.HeadCountLabel(mode);
        var name = mode == AttendanceMode.Physical ? Physical : Digital;
        return Field.Number($"{label} {words.HeadCountIsPublic}", name, activity.Counted?.Of(mode), min: 0, MaxPeople);
    }

    public static bool AreCountsValid(DeskRequest request) =>
        IsCountValidOrEmpty(request, Physical) && IsCountValidOrEmpty(request, Digital);

    public static HeadCount Read(DeskRequest request) => new(request.ReadNumber(Physical), request.ReadNumber(Digital));

    public static bool IsChanged(DeskRequest request, ActivityView activity) =>
        Read(request) != (activity.Counted ?? new HeadCount(Physical: null, Digital: null));

    private static bool IsCountValidOrEmpty(DeskRequest request, string input) =>
        request.ReadLine(input).Length == 0 || request.ReadNumber(input) <= MaxPeople;
}
