using NetworkBackend.Centres;

namespace NetworkBackend.OpeningHours;

/// <summary>
/// A centre's one telephone number and one address, as its opening hours show and change them. The profile owns both.
/// Hours from an earlier release may have their own, which are shown until somebody changes or confirms one. Pure.
/// </summary>
/// <remarks>
/// <para>A centre's profile and its opening hours are two API resources, and programs can write a telephone number and
/// an address to both. If each resource kept its own values, people could ring an old number.</para>
/// <para>Only the profile stores these values, and the opening hours read and write them there. A change through the
/// profile also changes the <c>ETag</c> of the opening hours, so that an outdated <c>PUT</c> cannot bring the old
/// number back.</para>
/// <para>Early releases stored a separate telephone number and address in the opening hours. Pages show such a legacy
/// value until somebody changes it through either resource, and it cannot be erased from the event log. An export of
/// the centre's profile contains the profile's own value, even while pages show the legacy value.</para>
/// <para>Saving opening hours with a new number writes first to the profile and then to the hours. A crash in between
/// can save the new number without the opening times that came with it. The client gets no response in that case, and
/// repeats its request.</para>
/// <para>If the server crashes just after a change to the profile, the opening hours can keep the old number or
/// address, and the old <c>ETag</c>, for about a minute.</para>
/// <para>Rejected alternative: A migration that keeps one of the two stored values. The server cannot know which value
/// is right, and the other one would be lost.</para>
/// <para>Rejected alternative: Storing the values in both the profile's grain and the opening hours' grain. Every
/// telephone number would stay in the event log, and a crash could leave the copies inconsistent.</para>
/// <para>Rejected alternative: One grain for the profile and the opening hours. The profile's <c>ETag</c> would change
/// whenever staff confirmed that the hours are still correct. The two grains' existing event streams would also have to
/// be merged.</para>
/// </remarks>
internal static class HoursContact
{
    /// <summary>The contact details that people see.</summary>
    public static CentreContact ShownContact(CentreHours? storedHours, CentreContact? profile) =>
        (profile ?? CentreContact.None) with
        {
            Telephone = storedHours?.Telephone ?? profile?.Telephone,
            Address = storedHours?.Address ?? profile?.Address,
        };

    /// <summary>What hours that were sent change: nothing that is left out, or sent back as it is shown.</summary>
    public static ContactChange ContactChangeInSentHours(CentreHours sentHours, CentreContact shownContact) =>
        new(
            IsGivenAndDifferent(sentHours.Telephone, shownContact.Telephone ?? "") ? sentHours.Telephone : null,
            IsGivenAndDifferent(sentHours.Address, shownContact.Address ?? "") ? sentHours.Address : null
        );

    /// <summary>
    /// What the profile stores after somebody edited what was shown, and which values of the hours' own that replaces.
    /// </summary>
    public static (CentreContact Profile, ContactChange Hours) SplitEditIntoProfileAndHours(
        CentreContact typedContact,
        CentreContact shownContact,
        CentreContact storedContact
    )
    {
        var telephone = SplitEditIntoProfileAndHours(
            typedContact.Telephone,
            shownContact.Telephone,
            storedContact.Telephone
        );
        var address = SplitEditIntoProfileAndHours(typedContact.Address, shownContact.Address, storedContact.Address);
        return (
            typedContact with
            {
                Telephone = telephone.Profile,
                Address = address.Profile,
            },
            new(telephone.Hours, address.Hours)
        );
    }

    /// <summary>What the profile has where the hours have something else; null if they agree.</summary>
    public static CentreContact? ProfileContactWhereHoursDiffer(CentreHours storedHours, CentreContact? profile)
    {
        CentreContact other = new(
            Telephone: ProfileValueIfDifferent(profile?.Telephone, storedHours.Telephone),
            Address: ProfileValueIfDifferent(profile?.Address, storedHours.Address)
        );
        return other == CentreContact.None ? null : other;
    }

    /// <summary>The same hours without their own value of what the profile has anew.</summary>
    public static CentreHours WithoutReplacedContact(this CentreHours storedHours, ContactChanged changed) =>
        storedHours with
        {
            Telephone = changed.Telephone ? null : storedHours.Telephone,
            Address = changed.Address ? null : storedHours.Address,
        };

    /// <summary>The notification of a change that the centre has made.</summary>
    public static ContactChanged ToContactChanged(this ContactChange change, long centreVersion) =>
        new(centreVersion, Telephone: change.Telephone is not null, Address: change.Address is not null);

    /// <summary>
    /// The centre as pages show it. A text about its opening hours could contradict the weekly times, which somebody
    /// checks.
    /// </summary>
    public static CentreView WithShownContact(this CentreView centre, CentreHours? hours)
    {
        var hasTimes = hours is { Week.Times.IsEmpty: false };
        var contact = ShownContact(hours, centre.Profile.Contact) with
        {
            OpeningHours = hasTimes ? null : centre.Profile.Contact?.OpeningHours,
        };
        return centre with
        {
            Profile = centre.Profile with { Contact = contact == CentreContact.None ? null : contact },
            HasHours = hasTimes && hours?.Visits != Visits.NoVisits,
        };
    }

    private static (string? Profile, string? Hours) SplitEditIntoProfileAndHours(
        string? typed,
        string? shown,
        string? stored
    ) =>
        typed switch
        {
            _ when typed == shown => (stored ?? typed, null),
            _ when shown == stored => (typed, null),
            _ => (typed, typed ?? ""),
        };

    private static string? ProfileValueIfDifferent(string? inProfile, string? inHours) =>
        !string.IsNullOrWhiteSpace(inProfile) && IsGivenAndDifferent(inHours, inProfile) ? inProfile : null;

    private static bool IsGivenAndDifferent(string? text, string other) =>
        text is not null && text.Trim() != other.Trim();
}
