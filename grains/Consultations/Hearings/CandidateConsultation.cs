using NetworkBackend.Consultations;

namespace NetworkBackend.Hearings;

/// <summary>A consultation that may be about a hearing in a list.</summary>
/// <param name="Profile">Its description.</param>
/// <param name="HasTimePassed">True if its time has passed.</param>
/// <param name="FollowsListedHearing">True if it follows a hearing in a list already.</param>
internal sealed record CandidateConsultation(
    ConsultationId Id,
    ConsultationProfile Profile,
    bool HasTimePassed,
    bool FollowsListedHearing
)
{
    /// <summary>The consultation for a hearing; null if there is none. A link counts before a reference.</summary>
    public static CandidateConsultation? FindMatch(FoundHearing hearing, IReadOnlyList<CandidateConsultation> among)
    {
        var linked = among.Where(it => it.LinksTo(hearing)).OrderBy(it => it.HasTimePassed);
        return linked.FirstOrDefault() ?? among.FirstOrDefault(it => it.SharesCaseWith(hearing));
    }

    private int StortingetLinkCount =>
        Profile.Documents.Count(it => it.Url.Contains("/horing/?h=", StringComparison.OrdinalIgnoreCase));

    private bool LinksTo(FoundHearing hearing)
    {
        if (!HearingMatcher.IsSameHearing(Profile, hearing.PageUrl.AbsoluteUri, reference: null))
        {
            return false;
        }

        // Two feeds can spell the address of one page differently.
        if (!hearing.IsFromStortinget)
        {
            return !HasTimePassed;
        }

        return !FollowsListedHearing && (StortingetLinkCount <= 1 || MatchesOralOrWrittenKind(hearing));
    }

    /// <summary>One case can have several hearings, and a cancelled one may no longer say which kind it was.</summary>
    private bool SharesCaseWith(FoundHearing hearing)
    {
        if (FollowsListedHearing || HasTimePassed || StortingetLinkCount > 0 || hearing.IsCancelled)
        {
            return false;
        }

        // Staff write "Stortinget", or the name of the committee.
        string[] issuers = [hearing.Issuer, .. hearing.Issuer.Split(", ")];
        return MatchesOralOrWrittenKind(hearing)
            && issuers.Contains(Profile.Issuer, StringComparer.OrdinalIgnoreCase)
            && HearingMatcher.IsSameHearing(Profile, url: null, hearing.CaseNumber);
    }

    private bool MatchesOralOrWrittenKind(FoundHearing hearing) =>
        hearing.IsOral == (Profile.Kind == JointTextKind.OralHearing);
}
