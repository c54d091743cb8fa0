namespace NetworkBackend.Consultations;

/// <summary>Something that a caller can do with a consultation.</summary>
public enum ConsultationAction
{
    /// <summary>Change at least one detail, be it only the network or the deadline.</summary>
    ChangeDetails,

    /// <summary>Begin the joint text, and open the consultation for it if necessary.</summary>
    BeginResponse,

    /// <summary>Close it before its deadline.</summary>
    Close,

    /// <summary>Say that the centre does not answer.</summary>
    Decline,

    /// <summary>Take that back.</summary>
    Reconsider,
}
