namespace NetworkBackend.Consultations;

/// <summary>What the parties write together. It is fixed at creation.</summary>
public enum JointTextKind
{
    /// <summary>A written response to a consultation.</summary>
    Response,

    /// <summary>An opinion piece for a newspaper. It exists only for its parties until it is printed.</summary>
    OpEd,

    /// <summary>The agreed notes for an oral hearing.</summary>
    OralHearing,
}
