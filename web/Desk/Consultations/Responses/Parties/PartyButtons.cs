using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses.Parties;

/// <summary>The values of the buttons that change who takes part in a joint text.</summary>
internal static class PartyButtons
{
    public const string Add = "ta-med";
    public const string HandOver = "overlat";
    public const string ChooseSpeakers = "ordet";
    public const string Acknowledge = "sett";
    public const string Leave = "trekk";
    public const string TakeOff = "ta-ut";

    public static ImmutableArray<string> All { get; } = [Add, HandOver, ChooseSpeakers, Acknowledge, Leave, TakeOff];

    /// <summary>The message after a change was made.</summary>
    public static DeskMessage SuccessMessageFor(string? button) =>
        button switch
        {
            Add => ResponseMessages.PartiesAdded,
            HandOver => ResponseMessages.HandedOver,
            ChooseSpeakers => ResponseMessages.SpeakersSaved,
            TakeOff => ResponseMessages.PartyRemoved,
            _ => ResponseMessages.Dismissed,
        };
}
