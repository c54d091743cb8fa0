using NetworkBackend.Consultations;

namespace NetworkBackend.Hearings;

/// <summary>A consultation that may be about a hearing in a list.</summary>
/// <param name="Profile">Its description.</param>
/// <param name="IsOver">True if its time has passed.</param>
/// <param name="IsFollowed">True if it follows a hearing in a list already.</param>
internal sealed record RegisteredHearing(ConsultationId Id, ConsultationProfile Profile, bool IsOver, bool IsFollowed)
{
    /// <summary>The consultation for a hearing; null if there is none. A link counts before a reference.</summary>
    public static RegisteredHearing? Find(FoundHearing hearing, IReadOnlyList<RegisteredHearing> among)
    {
        var linked = among.Where(it => it.LinksTo(hearing)).OrderBy(it => it.IsOver);
        return linked.FirstOrDefault() ?? among.FirstOrDefault(it => it.SharesCaseWith(hearing));
    }

    private int LinksToStortinget =>
        Profile.Documents.Count(it => it.Url.Contains("/horing/?h=", StringComparison.OrdinalIgnoreCase));

    private bool LinksTo(FoundHearing hearing)
    {
        if (!SameHearing.Is(Profile, hearing.Address.AbsoluteUri, reference: null))
        {
            return false;
        }

        // Two feeds can spell the address of one page differently.
        if (!hearing.HasOwnId)
        {
            return !IsOver;
        }

        return !IsFollowed && (LinksToStortinget <= 1 || HasKindOf(hearing));
    }

    /// <summary>One case can have several hearings, and a cancelled one may no longer say which kind it was.</summary>
    private bool SharesCaseWith(FoundHearing hearing)
    {
        if (IsFollowed || IsOver || LinksToStortinget > 0 || hearing.IsCancelled)
        {
            return false;
        }

        // Staff write "Stortinget", or the name of the committee.
        string[] issuers = [hearing.Issuer, .. hearing.Issuer.Split(", ")];
        return HasKindOf(hearing)
            && issuers.Contains(Profile.Issuer, StringComparer.OrdinalIgnoreCase)
            && SameHearing.Is(Profile, url: null, hearing.Reference);
    }

    private bool HasKindOf(FoundHearing hearing) => hearing.IsOral == (Profile.Kind == JointTextKind.OralHearing);
}
