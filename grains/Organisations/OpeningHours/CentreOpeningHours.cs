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
/// <param name="StoredHours">The current hours with their texts; null if there are none.</param>
/// <param name="ContactChanges">What the new hours have changed in the centre's profile; null for nothing.</param>
internal readonly record struct HoursContext(CentreHours? StoredHours, ContactChanged? ContactChanges = null)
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

    /// <summary>Drops days that differed long ago, and fills in what was omitted.</summary>
    /// <remarks>An invalid week stays as it was sent, so that <see cref="Put"/> refuses it.</remarks>
    public static CentreHours CompleteSentHours(CentreHours sent, CentreHours? stored, DateOnly today)
    {
        var week = sent.Week.Check() is null ? sent.Week.WithoutExpiredExceptions(today) : sent.Week;
        return CentreHoursFields.All.KeepOmitted(sent with { Week = week }, stored);
    }

    /// <summary>
    /// Replaces the hours, and deletes the earlier texts. Changing them is not checking them: the date stays, unless a newer one is given.
    /// </summary>
    /// <param name="hours">The hours with their texts. Their telephone number and address are not stored here.</param>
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
        if (!by.MayEditFor(centre))
        {
            return HoursRefusals.NotAnEditor;
        }

        var contact = context.ContactChanges;
        var hashed = WithKeptFields(HoursTexts.WithTextsReplacedByHashes(hours), contact);
        var refusal = CheckValid(hashed, today) ?? CentreHoursFields.All.Check(hours, context.StoredHours);
        if (refusal is not null)
        {
            return refusal;
        }

        var closedDays = context.Today is null
            ? Hours?.ClosedDays
            : ClosedDays.AfterChange(Hours, hashed.Week, context.Today);
        var complete = hashed with { ClosedDays = closedDays };
        var hasNewContact = contact?.CentreVersion > CentreVersion;
        Decision<HoursEvent> decision =
            complete == Hours && !hasNewContact
                ? Decision.AlreadySo
                : new HoursWritten(complete, contact?.CentreVersion);
        var texts = HoursTexts.ToStoredTexts(hours);
        return decision.Storing(texts).DeletingAllExcept([.. texts.Select(it => it.Hash)]);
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

    /// <summary>Forgets days that differed long ago, with their reasons.</summary>
    public Decision<HoursEvent> ForgetPastExceptions(DateOnly today)
    {
        if (Hours is null)
        {
            return Decision.AlreadySo;
        }

        var week = Hours.Week.WithoutExpiredExceptions(today);
        Decision<HoursEvent> decision = week == Hours.Week ? Decision.AlreadySo : new HoursTidied(today);
        return decision.DeletingAllExcept([.. HoursTexts.HashesIn(Hours with { Week = week })]);
    }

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

    private static Refusal? CheckValid(CentreHours hours, DateOnly today)
    {
        if (hours.Week.Check() is { } refusal)
        {
            return refusal;
        }

        if (hours.Week.Times.Any(it => it is not { From: null, Until: null }))
        {
            return WeeklyRefusals.OwnPeriod;
        }

        return hours.Checked > today ? HoursRefusals.CheckedLater : null;
    }

    /// <summary>New hours with the stored values of the fields that they omit, or cannot change.</summary>
    private CentreHours WithKeptFields(CentreHours hashed, ContactChanged? contact)
    {
        var keptHours = contact is null ? Hours : Hours?.WithoutReplacedContact(contact);
        var stepFree = hashed.StepFree ?? Hours?.StepFree;
        return hashed with
        {
            Checked = hashed.Checked ?? Hours?.Checked,
            Telephone = keptHours?.Telephone,
            Address = keptHours?.Address,
            StepFree = stepFree == StepFreeEntrance.NotStated ? null : stepFree,
        };
    }
}
