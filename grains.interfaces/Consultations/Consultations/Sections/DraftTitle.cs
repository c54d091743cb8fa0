namespace NetworkBackend.Consultations;

/// <summary>
/// Every section has a title, so the desk gives a pasted draft this one. A letter of one section leaves it out.
/// </summary>
public static class DraftTitle
{
    /// <summary>
    /// The title for a kind of text in <c>nb</c>, <c>nn</c> or <c>en</c>. Stored sections have it, so it never changes.
    /// </summary>
    public static string Of(JointTextKind kind, string language) =>
        (kind, language) switch
        {
            (JointTextKind.OpEd, "en") => "The op-ed",
            (JointTextKind.OpEd, _) => "Kronikken",
            (JointTextKind.OralHearing, "en") => "What we will say",
            (JointTextKind.OralHearing, "nn") => "Dette vil vi seie",
            (JointTextKind.OralHearing, _) => "Dette vil vi si",
            (_, "en") => "Our response",
            _ => "Svaret vårt",
        };
}
