using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>The values of the buttons of the organisers' list of participants.</summary>
internal static class AttendanceButtons
{
    public const string ShowLink = "privat";
    public const string ReplaceLink = "ny-lenke";
    public const string Correct = "rett";
    public const string Add = "ny";
    public const string AddArrived = "ny-har-kommet";
    public const string SendMessage = "beskjed";
    public const string MakeDoorLink = "lenke";
    public const string WithdrawDoorLink = "trekk";
    public const string AcceptOffer = "ja";
    public const string UndoTick = "angre";
    public const string KeepSeat = "behold";
    public const string TickOff = "her";
    public const string Erase = "slett";
    public const string Remove = "fjern";
    public const string CompleteFollowUp = "kontaktet";
    public const string MarkNeedsAsRead = "lest";
    public const string UndoCall = "ikke-kontaktet";

    public static ImmutableArray<string> All { get; } =
    [
        ShowLink,
        ReplaceLink,
        Correct,
        Add,
        AddArrived,
        SendMessage,
        MakeDoorLink,
        WithdrawDoorLink,
        AcceptOffer,
        UndoTick,
        KeepSeat,
        TickOff,
        Erase,
        Remove,
        CompleteFollowUp,
        MarkNeedsAsRead,
        UndoCall,
    ];

    /// <summary>Without a button, a form with a name saves that person.</summary>
    public static string PressedIn(DeskRequest request) =>
        request.PressedButton switch
        {
            "" when request.HasField("navn") => request.HasField("hvem") ? Correct : Add,
            var button => button,
        };

    /// <summary>True if the script has sent a tick, and needs only that person's row.</summary>
    public static bool WantsOnlyRow(DeskRequest request) => request.Query.ContainsKey("rad");
}
