using System.Text.Json.Serialization;
using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Activities;

/// <summary>Limits of texts, and corrections that change nothing else.</summary>
internal sealed partial record Activity
{
    [JsonIgnore]
    public ActivityShape CurrentShape =>
        (HaltState, Format) switch
        {
            (ActivityHaltState.Cancelled, _) => ActivityShape.Cancelled,
            (ActivityHaltState.Postponed, _) => ActivityShape.Postponed,
            (_, ActivityFormat.Digital) => ActivityShape.Digital,
            (_, ActivityFormat.Hybrid) => ActivityShape.Hybrid,
            _ => ActivityShape.Physical,
        };

    /// <summary>Allows the erasure of earlier texts. Its event follows once the grain has found them.</summary>
    public Decision<ActivityEvent> AuthoriseRedaction(Caller by, string reason)
    {
        var refusal = CheckIsOrganiser(by) ?? CommandTextFields.RedactionReason.Check(reason);
        return refusal is null ? Decision.AlreadySo : refusal;
    }

    /// <summary>Erases earlier descriptions, and the places that held days have from them.</summary>
    public Decision<ActivityEvent> RedactTexts(ImmutableArray<string> hashes, string reason)
    {
        ActivityRedacted redacted = new(hashes, reason)
        {
            DaysAtErasedPlaces = ErasablePlaces.DaysAtEarlierPlaces(this),
        };
        return Decision.Of<ActivityEvent>(redacted).Erasing(hashes);
    }

    public Decision<ActivityEvent> CorrectScheduleChangeReason(string hash, DateTimeOffset now) =>
        ReasonHash is null || ReasonHash == hash ? Decision.AlreadySo : new ActivityReasonCorrected(hash, now);

    /// <summary>What has taken place stays as it was, apart from its words and its picture.</summary>
    private Decision<ActivityEvent> AllowOnlyTextsOnceHeld(Decision<ActivityEvent> decision)
    {
        var isCorrection = decision.Events.All(change =>
            change is ActivityChanged changed
            && changed.Rules == SeatRules
            && WithoutTexts(changed.Facts).Equals(WithoutTexts(Facts!))
        );
        return Phase < ActivityPhase.Held || isCorrection ? decision : ActivityRefusals.IsOver;
    }

    private static ActivityFacts WithoutTexts(ActivityFacts facts) =>
        facts with
        {
            Profile = ActivityProfileFields.All.Map(facts.Profile, _ => null) with { Picture = null },
            Programme =
            [
                .. facts
                    .Programme.Select(it => ShownSessionFields.All.Erase(it) with { Speakers = [] })
                    .OrderBy(it => (it.Starts, it.Ends)),
            ],
            Meeting = null,
            Welcome = null,

            // Staff still decide who finds what was held.
            IsUnlisted = false,
        };

    public Refusal? CheckTextLimits(ActivityFacts facts) =>
        ActivityProfileFields.All.Check(facts.Profile, Facts?.Profile)
        ?? ShownSessionFields.All.CheckEach(facts.Programme, Facts?.Programme ?? [])
        ?? NewActivityFields.Meeting.Check(facts.Meeting, Facts?.Meeting)
        ?? NewActivityFields.Welcome.Check(facts.Welcome, Facts?.Welcome);
}
