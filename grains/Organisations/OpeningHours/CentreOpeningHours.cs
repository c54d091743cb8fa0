using System.Text.Json.Serialization;
using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Weekly;

namespace NetworkBackend.OpeningHours;

/// <summary>The events of a centre's opening hours. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(HoursWritten), "hours.written")]
[JsonDerivedType(typeof(HoursChecked), "hours.checked")]
[JsonDerivedType(typeof(HoursTidied), "hours.tidied")]
[JsonDerivedType(typeof(HoursFollowed), "hours.followed")]
internal abstract record HoursEvent;

/// <param name="Hours">
/// The hours, with the hashes of texts that people wrote instead of these texts; see <see cref="HoursTexts"/>.
/// </param>
/// <param name="CentreVersion">
/// The version of the centre that got a telephone number or address with these hours; null if they changed neither.
/// </param>
internal sealed record HoursWritten(CentreHours Hours, long? CentreVersion = null) : HoursEvent;

/// <param name="Changed">What the centre's profile has anew. The hours show it from now on.</param>
internal sealed record HoursFollowed(ContactChanged Changed) : HoursEvent;

/// <param name="On">The day on which somebody confirmed that they are right.</param>
internal sealed record HoursChecked(DateOnly On) : HoursEvent;

/// <param name="On">The day on which days that differed long ago were forgotten.</param>
internal sealed record HoursTidied(DateOnly On) : HoursEvent;

/// <summary>
/// The facts that <see cref="CentreOpeningHours.Put"/> needs. The state has only hashes, so the texts come from here.
/// </summary>
/// <param name="SentHours">The new hours with their texts.</param>
/// <param name="StoredHours">The current hours with their texts; null if there are none.</param>
/// <param name="ContactChanges">What the new hours have changed in the centre's profile; null for nothing.</param>
internal readonly record struct HoursContext(
    CentreHours? SentHours,
    CentreHours? StoredHours,
    ContactChanged? ContactChanges = null
)
{
    /// <summary>Today, as a closing would find it now; null in a dry run.</summary>
    public ClosedDay? Today { get; init; }
}

/// <summary>The state of a centre's opening hours.</summary>
internal sealed record CentreOpeningHours
{
    public static CentreOpeningHours None { get; } = new();

    /// <summary>The hours, with hashes instead of texts; null if nobody has written them.</summary>
    public CentreHours? Hours { get; init; }

    /// <summary>
    /// The latest version of the centre whose new telephone number or address the version of the hours accounts for.
    /// </summary>
    public long CentreVersion { get; init; }

    /// <summary>Only centres have opening hours.</summary>
    public static Refusal? CheckOwnerIsCentre(bool isCentre) => isCentre ? null : CentreRefusals.NotFound;

    /// <summary>
    /// Replaces the hours. Changing them is not checking them: the date stays, unless a newer one is given.
    /// </summary>
    /// <param name="hours">The hours. Their telephone number and address are not stored here.</param>
    /// <remarks>
    /// <see cref="CheckOwnerIsCentre"/> comes first, before the journal looks for a repeated command.
    /// </remarks>
    public Decision<HoursEvent> Put(
        Caller by,
        OrganisationId centre,
        CentreHours hours,
        DateOnly today,
        HoursContext context
    )
    {
        var contact = context.ContactChanges;
        var keptHours = contact is null ? Hours : Hours?.WithoutReplacedContact(contact);
        var stepFree = hours.StepFree ?? Hours?.StepFree;
        var complete = hours with
        {
            Checked = hours.Checked ?? Hours?.Checked,
            Telephone = keptHours?.Telephone,
            Address = keptHours?.Address,
            StepFree = stepFree == StepFreeEntrance.NotStated ? null : stepFree,
        };
        if (!by.MayEditFor(centre))
        {
            return HoursRefusals.NotAnEditor;
        }

        if (complete.Week.Check() is { } refusal)
        {
            return refusal;
        }

        if (complete.Week.Times.Any(it => it is not { From: null, Until: null }))
        {
            return WeeklyRefusals.OwnPeriod;
        }

        if (complete.Checked > today)
        {
            return HoursRefusals.CheckedLater;
        }

        if (
            context.SentHours is { } sentHours
            && CentreHoursFields.All.Check(sentHours, context.StoredHours) is { } tooLong
        )
        {
            return tooLong;
        }

        var closedDays = context.Today is null
            ? Hours?.ClosedDays
            : ClosedDays.AfterChange(Hours, complete.Week, context.Today);
        complete = complete with { ClosedDays = closedDays };
        var hasNewContact = contact?.CentreVersion > CentreVersion;
        return complete == Hours && !hasNewContact
            ? Decision.AlreadySo
            : new HoursWritten(complete, contact?.CentreVersion);
    }

    /// <summary>
    /// Shows what the centre's profile has anew. This is a new version, so that entity tags and the change log say so.
    /// </summary>
    public Decision<HoursEvent> FollowContact(ContactChanged changed) =>
        Hours is null || (changed.CentreVersion <= CentreVersion && Hours.WithoutReplacedContact(changed) == Hours)
            ? Decision.AlreadySo
            : new HoursFollowed(changed);

    /// <summary>Confirms that all of it is right today.</summary>
    public Decision<HoursEvent> ConfirmHours(Caller by, OrganisationId centre, DateOnly today) =>
        Hours switch
        {
            _ when !by.MayEditFor(centre) => HoursRefusals.NotAnEditor,
            null => HoursRefusals.NotFound,
            _ when Hours.Checked == today => Decision.AlreadySo,
            _ => new HoursChecked(today),
        };

    /// <summary>Forgets days that differed long ago.</summary>
    public Decision<HoursEvent> ForgetPastExceptions(DateOnly today) =>
        Hours is null || Hours.Week.WithoutExpiredExceptions(today) == Hours.Week
            ? Decision.AlreadySo
            : new HoursTidied(today);

    public CentreOpeningHours With(HoursEvent change) =>
        change switch
        {
            HoursWritten written => this with
            {
                Hours = written.Hours,
                CentreVersion = Math.Max(CentreVersion, written.CentreVersion ?? 0),
            },
            HoursFollowed followed => this with
            {
                Hours = Hours!.WithoutReplacedContact(followed.Changed),
                CentreVersion = Math.Max(CentreVersion, followed.Changed.CentreVersion),
            },
            HoursChecked hoursChecked => this with { Hours = Hours! with { Checked = hoursChecked.On } },
            HoursTidied tidied => this with
            {
                Hours = Hours! with { Week = Hours.Week.WithoutExpiredExceptions(tidied.On) },
            },
            _ => this,
        };
}
