using NetworkBackend.Offerings;
using NetworkBackend.Web.Desk.Activities.Changes;

namespace NetworkBackend.Web.Desk.Offerings;

/// <summary>The coming dates that a group would lose, and the participants who would be told.</summary>
public sealed record LostDays(ImmutableArray<LostDate> Days, ChangeQuestion Participants);
