namespace NetworkBackend.Offerings;

/// <summary>What pages call an offering's kind or audience. The search finds offerings by the same words.</summary>
public sealed record OfferingLabel(string Bokmal, string Nynorsk, string English)
{
    /// <summary>The label of a kind.</summary>
    public static OfferingLabel Of(OfferingKind kind) =>
        kind switch
        {
            OfferingKind.SelfHelpGroup => new("Selvhjelpsgruppe", "Sjølvhjelpsgruppe", "Self-help group"),
            OfferingKind.DropIn => new("Åpent for alle", "Ope for alle", "Open to all"),
            OfferingKind.OpenGroup => new("Åpen gruppe", "Open gruppe", "Open group"),
            OfferingKind.PeerSupport => new(
                "Snakk med en som har vært der",
                "Snakk med ein som har vore der",
                "Talk to someone who has been there"
            ),
            OfferingKind.RecoveryContact => new(
                "En som blir med deg",
                "Ein som blir med deg",
                "Someone to go with you"
            ),
            _ => new("Kurs", "Kurs", "Course"),
        };

    /// <summary>The label of an audience.</summary>
    public static OfferingLabel Of(ForWhom audience) =>
        audience switch
        {
            ForWhom.Users => new(
                "Deg som har det vanskelig selv",
                "Deg som har det vanskeleg sjølv",
                "Anyone having a hard time"
            ),
            ForWhom.Relatives => new("Pårørende", "Pårørande", "Family and friends"),
            ForWhom.YoungPeople => new("Unge", "Unge", "Young people"),
            _ => new("Ansatte", "Tilsette", "Staff"),
        };
}
