using System.Collections.Immutable;
using NetworkBackend.Web.Desk.Responses.Consultations;
using NetworkBackend.Web.Desk.Responses.Discussions;
using NetworkBackend.Web.Desk.Responses.Erasures;
using NetworkBackend.Web.Desk.Responses.Finishing;
using NetworkBackend.Web.Desk.Responses.Sections;
using NetworkBackend.Web.Desk.Responses.Signing;
using NetworkBackend.Web.Desk.Responses.Starting;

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
}
