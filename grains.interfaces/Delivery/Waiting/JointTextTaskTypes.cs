namespace NetworkBackend.Waiting;

/// <summary>The tasks that keep a joint text in view between its steps. The values never change.</summary>
public static class JointTextTaskTypes
{
    /// <summary>Read the draft of a joint text while it takes comments.</summary>
    public const string Reading = "response.reading";

    /// <summary>Finish or abandon a joint text that no date ends, although not all have answered in time.</summary>
    public const string Finishing = "response.finishing";
}
