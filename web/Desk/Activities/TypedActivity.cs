using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Members;
using NetworkBackend.Offerings;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>Turns the submitted form of an activity into one command.</summary>
internal sealed class TypedActivity(Edit edit, ActivityFormModel model)
{
    /// <summary>The boxes that keep sign-up closed, and that name members without inviting them.</summary>
    public const string OpensLater = "senere",
        OnlyNames = "bare-nevn";

    /// <summary>The value of <see cref="OnlyNames"/> for all chosen members. Its other values are ids.</summary>
    public const string AllMembers = "*";

    public DeskRequest Request => edit.Request;

    public ActivityView? Stored => model.Activity;

    public ScheduleFields Schedule => field ??= new(Request, Stored);

    public ActivityProfile Profile => field ??= ReadProfile();

    public DateOnly? SignUpUntil => HoursForm.Day(Request.Line("frist"));

    public bool IsDraft => Stored is null or { State: ActivityState.Proposed };

    public bool IsPast => Schedule.Start <= NorwegianDates.Local(Request.At.Site.Now);

    public ActivityFormat Format =>
        Request.Text(LocationField.Name) switch
        {
            LocationField.Online => ActivityFormat.Digital,
            "" when Stored?.Format == ActivityFormat.Digital => ActivityFormat.Digital,
            _ => Request.Choice("format", ActivityFormat.Physical),
        };

    /// <summary>Postponing to a date only moves it, and a new time or format ends a postponement.</summary>
    private ActivityShape Shape
    {
        get
        {
            var goesOn = Enum.Parse<ActivityShape>(Format.ToString());
            var isMoved = (Schedule.IsChanged && Schedule.Start is not null) || !Schedule.DayMoves.IsEmpty;
            var isReplanned = isMoved || Format != Stored!.Format;
            var cancelsAll = Request.Text(ScheduleFields.Cancelled) is "" or ScheduleFields.AllDays;
            return (Request.Button, Stored!.State) switch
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

    private ActivityStep Step
    {
        get
        {
            var opens =
                Profile is { Access: OfferingAccess.SignUp, SignUpUrl: null }
                && !Request.Has(OpensLater)
                && !IsPast
                && Schedule.Start is not null;
            var getsSignUp = Stored is { State: ActivityState.Confirmed, Profile.Access: not OfferingAccess.SignUp };
            return Request.Button switch
            {
                ActivityButtons.Open => ActivityStep.Open,
                ActivityButtons.Publish when opens => ActivityStep.Open,
                ActivityButtons.Publish or ActivityButtons.Confirm => ActivityStep.Confirm,
                "" or DeskButtons.Save when opens && getsSignUp => ActivityStep.Open,
                _ => ActivityStep.None,
            };
        }
    }

    private ImmutableArray<OrganisationId> InvitedMembers =>
        Request.Form[OnlyNames].Contains(AllMembers)
            ? []
            : [.. Request.Members("spor").Except(Request.Members(OnlyNames))];

    /// <summary>The reason for this change, or a correction of the last one; empty for neither.</summary>
    private string Reason
    {
        get
        {
            var why = Request.Line("grunn", ShapeChangeLimits.Reason);
            if (why.Length > 0 && !ChangeQuestion.IsCorrection(Request))
            {
                return why;
            }

            var isCorrected = Stored?.Reason is not null && IsChanged("siste-grunn");
            return isCorrected ? Request.Line("siste-grunn", ShapeChangeLimits.Reason) : "";
        }
    }

    public bool IsChanged(string input) => model.Form[input].IsChangedIn(Request);

    public Outcome<NewActivity> ToProposal()
    {
        var programme = Schedule.ReadProgramme().Sessions ?? [];
        var seats = ActivitySeats.NewPlan(Request, Format);
        var centres = Request.Centres("spor");
        NewActivity once = new(
            Request.Organisation,
            Profile,
            Format,
            Schedule.Time,
            programme,
            centres,
            seats,
            SeatRules.Usual
        )
        {
            InviteMembers = InvitedMembers,
            Meeting = Request.Address("mote"),
            IsUnlisted = Request.Text("synlig") == ActivityForm.WithLink,
            CertificateAfter = Request.Number("bevis"),
            SignUpUntil = SignUpUntil,
            Then = Step,
            PictureAlt = edit.PictureAlt,
            Welcome = Request.LineOrNull("mottak", NewActivityLimits.Welcome),
        };
        return CourseDates.Repeat(once, Request);
    }

    public (ActivityChange Change, ShapeChange Shape) ToChange(ActivityView stored)
    {
        ShapeChange shape = new(Shape, Physical: null, Digital: null, Starts: null, Ends: null, Unanswered.Keep, Reason)
        {
            Place = Request.Text("sted").Trim(),
            Location = LocationField.In(Request),
        };
        var change = ActivityChange.None with
        {
            Profile = Profile with { Picture = Profile.Picture ?? new PictureId("") },
            Programme = Schedule.ReadProgramme().Sessions,
            Organisers = Request.Centres("spor"),
            InviteMembers = InvitedMembers,
            Meeting = IsChanged("mote") ? Request.Address("mote") ?? "" : null,
            IsUnlisted = Request.Text("synlig") == ActivityForm.WithLink,
            Then = Step,
            ErasesEarlier = Request.ErasesEarlier,
            RemovesReason = stored.Reason is not null && Request.TextOrNull("siste-grunn") is null,
            SignUpUntil = IsChanged("frist") ? SignUpUntil : null,
            RemovesSignUpUntil = SignUpUntil is null,
            IsPlaceCorrection = ChangeQuestion.IsCorrection(Request),
            PictureAlt = edit.PictureAlt,
            Welcome = Request.Line("mottak", NewActivityLimits.Welcome),
            CertificateAfter = IsChanged("bevis") ? Request.Number("bevis") ?? 0 : null,
        };
        if (
            Request.Button is ActivityButtons.Cancel or ActivityButtons.Postpone
            && shape.To is ActivityShape.Cancelled or ActivityShape.Postponed
        )
        {
            return (change, shape);
        }

        change = change with { Pools = ActivitySeats.ChangedPlan(Request, stored, Format) };
        if (Schedule.IsAnnounced || Schedule.IsCourse)
        {
            return (change, Schedule.AddTo(shape));
        }

        return (Schedule.IsChanged ? change with { Time = Schedule.Time } : change, shape);
    }

    private ActivityProfile ReadProfile()
    {
        var profile = model.Form.Bind(Request);
        var named = Request.Members("spor").Except(InvitedMembers).Except(profile.Partners.Select(it => it.Id));
        return profile with
        {
            Picture = edit.Picture,
            Network = profile.Network ?? model.Networks.ForJoint(Request, Request.Centres("spor")),
            Partners = profile.Partners.AddRange(named.Select(it => new ActivityPartner(it, PartnerRole.Supporter))),
        };
    }
}
