using NetworkBackend.Activities;
using NetworkBackend.Offerings;
using NetworkBackend.Pictures;
using NetworkBackend.Web.Desk.Activities.Changes;
using NetworkBackend.Web.Desk.Activities.Locations;
using NetworkBackend.Web.Desk.Activities.Schedules;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities.Editing;

/// <summary>Turns the submitted form of an activity into one command.</summary>
internal sealed class SubmittedActivityForm(SubmittedEdit edit, ActivityFormModel model)
{
    /// <summary>The boxes that keep sign-up closed, and that name members without inviting them.</summary>
    public const string OpensLater = "senere",
        OnlyNames = "bare-nevn";

    /// <summary>The value of <see cref="OnlyNames"/> for all chosen members. Its other values are ids.</summary>
    public const string AllMembers = "*";

    public DeskRequest Request => edit.MergedRequest;

    public ActivityView? StoredActivity => model.Activity;

    public ScheduleFields Schedule => field ??= new(Request, StoredActivity);

    public ActivityProfile Profile => field ??= ReadProfile();

    public DateOnly? SignUpUntil => HoursForm.ParseDate(Request.ReadLine("frist"));

    public bool IsDraft => StoredActivity is null or { State: ActivityState.Proposed };

    public bool StartsInPast => Schedule.Start <= NorwegianDates.ToLocal(Request.Context.Site.Now);

    public ActivityFormat Format =>
        Request.ReadText(LocationField.Name) switch
        {
            LocationField.Online => ActivityFormat.Digital,
            "" when StoredActivity?.Format == ActivityFormat.Digital => ActivityFormat.Digital,
            _ => Request.ReadChoice("format", ActivityFormat.Physical),
        };

    /// <summary>Postponing to a date only moves it, and a new time or format ends a postponement.</summary>
    private ActivityShape RequestedShape
    {
        get
        {
            var goesOn = Enum.Parse<ActivityShape>(Format.ToString());
            var isMoved = (Schedule.IsChanged && Schedule.Start is not null) || !Schedule.DayMoves.IsEmpty;
            var isReplanned = isMoved || Format != StoredActivity!.Format;
            var cancelsAll = Request.ReadText(ScheduleFields.Cancelled) is "" or ScheduleFields.AllDays;
            return (Request.PressedButton, StoredActivity!.State) switch
            {
                (ActivityButtons.Cancel, _) when cancelsAll => ActivityShape.Cancelled,
                (ActivityButtons.Postpone, _) when !isMoved => ActivityShape.Postponed,
                (ActivityButtons.Resume, _) => goesOn,
                (_, ActivityState.Cancelled) when !isReplanned => ActivityShape.Cancelled,
                (_, ActivityState.Postponed) when !isReplanned => ActivityShape.Postponed,
                _ => goesOn,
            };
        }
    }

    private ActivityStep RequestedStep
    {
        get
        {
            var opens =
                Profile is { Access: OfferingAccess.SignUp, SignUpUrl: null }
                && !Request.HasField(OpensLater)
                && !StartsInPast
                && Schedule.Start is not null;
            var getsSignUp =
                StoredActivity is { State: ActivityState.Confirmed, Profile.Access: not OfferingAccess.SignUp };
            return Request.PressedButton switch
            {
                ActivityButtons.Publish when opens => ActivityStep.Open,
                ActivityButtons.Publish => ActivityStep.Confirm,
                "" or DeskButtons.Save when opens && getsSignUp => ActivityStep.Open,
                _ => ActivityStep.None,
            };
        }
    }

    private ImmutableArray<OrganisationId> InvitedMembers =>
        Request.SubmittedFields[OnlyNames].Contains(AllMembers)
            ? []
            : [.. Request.TickedMembers("spor").Except(Request.TickedMembers(OnlyNames))];

    /// <summary>The reason for this change, or a correction of the last one; empty for neither.</summary>
    private string ChangeReason
    {
        get
        {
            var why = Request.ReadLine("grunn", ScheduleChangeLimits.Reason);
            if (why.Length > 0 && !ChangeQuestion.IsAnsweredAsCorrection(Request))
            {
                return why;
            }

            var isCorrected = StoredActivity?.Reason is not null && IsInputChanged("siste-grunn");
            return isCorrected ? Request.ReadLine("siste-grunn", ScheduleChangeLimits.Reason) : "";
        }
    }

    public bool IsInputChanged(string input) => model.Form[input].IsChangedIn(Request);

    public Outcome<NewActivity> ToProposal()
    {
        var programme = Schedule.ReadProgramme().Sessions ?? [];
        var seats = ActivitySeats.ReadNewSeatPlan(Request, Format);
        var centres = Request.TickedCentres("spor");
        NewActivity once = new(
            Request.Organisation,
            Profile,
            Format,
            Schedule.TimeOrExpectedYear,
            programme,
            centres,
            seats,
            SeatRules.Usual
        )
        {
            InviteMembers = InvitedMembers,
            Meeting = Request.ReadUrl("mote"),
            IsUnlisted = Request.ReadText("synlig") == ActivityForm.WithLink,
            CertificateAfter = Request.ReadNumber("bevis"),
            SignUpUntil = SignUpUntil,
            Then = RequestedStep,
            PictureAlt = edit.PictureAltText,
            Welcome = Request.ReadLineOrNull("mottak", NewActivityLimits.Welcome),
        };
        return CourseDates.RepeatOnDates(once, Request);
    }

    public ActivityChange ToChange(ActivityView storedActivity)
    {
        ScheduleChange shape = new(
            RequestedShape,
            Physical: null,
            Digital: null,
            Starts: null,
            Ends: null,
            Unanswered.Keep,
            ChangeReason
        )
        {
            ReasonIsPublic = true,
            Place = Request.ReadText("sted").Trim(),
            Location = LocationField.Read(Request),
        };
        var change = ActivityChange.None with
        {
            Shape = shape,
            Profile = Profile with { Picture = Profile.Picture ?? new PictureId("") },
            Programme = Schedule.ReadProgramme().Sessions,
            Organisers = Request.TickedCentres("spor"),
            InviteMembers = InvitedMembers,
            Meeting = IsInputChanged("mote") ? Request.ReadUrl("mote") ?? "" : null,
            IsUnlisted = Request.ReadText("synlig") == ActivityForm.WithLink,
            Then = RequestedStep,
            ErasesEarlier = Request.ErasesEarlierVersions,
            RemovesReason = storedActivity.Reason is not null && Request.ReadTextOrNull("siste-grunn") is null,
            SignUpUntil = IsInputChanged("frist") ? SignUpUntil : null,
            RemovesSignUpUntil = SignUpUntil is null,
            IsPlaceCorrection = ChangeQuestion.IsAnsweredAsCorrection(Request),
            PictureAlt = edit.PictureAltText,
            Welcome = Request.ReadLine("mottak", NewActivityLimits.Welcome),
            CertificateAfter = IsInputChanged("bevis") ? Request.ReadNumber("bevis") ?? 0 : null,
        };
        if (
            Request.PressedButton is ActivityButtons.Cancel or ActivityButtons.Postpone
            && shape.To is ActivityShape.Cancelled or ActivityShape.Postponed
        )
        {
            return change;
        }

        change = change with { Pools = ActivitySeats.ReadChangedSeatPlan(Request, storedActivity, Format) };
        if (Schedule.AreTimesAnnounced || Schedule.IsCourse)
        {
            return change with { Shape = Schedule.ApplyNewTimesToChange(shape) };
        }

        return Schedule.IsChanged ? change with { Time = Schedule.TimeOrExpectedYear } : change;
    }

    private ActivityProfile ReadProfile()
    {
        var profile = model.Form.ApplySubmittedChanges(Request);
        var namedIds = Request
            .TickedMembers("spor")
            .Except(InvitedMembers)
            .Except(profile.Partners.Select(it => it.Id));
        return profile with
        {
            Picture = edit.Picture,
            Network = profile.Network
                ?? model.NetworkOptions.NationalNetworkIfRequested(Request, Request.TickedCentres("spor")),
            Partners = profile.Partners.AddRange(namedIds.Select(it => new ActivityPartner(it, PartnerRole.Supporter))),
        };
    }
}
