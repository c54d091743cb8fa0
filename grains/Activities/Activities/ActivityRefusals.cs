namespace NetworkBackend.Activities;

/// <summary>The refusals for activities and registrations. Their codes are public and never change.</summary>
internal static class ActivityRefusals
{
    public static Refusal NotFound { get; } = new(RefusalKind.NotFound, "activity.not_found", "The activity does not exist, or you may not see it.");
    public static Refusal Exists { get; } = new(RefusalKind.Conflict, "activity.exists", "An activity with this id exists already.");
    public static Refusal NotTheOwner { get; } = new(
        RefusalKind.Forbidden, "activity.not_owner", "A centre can only propose its own activities. Use a key of the owner.");
    public static Refusal NotAnOrganiser { get; } = new(RefusalKind.Forbidden, "activity.not_organiser", "Only staff of the organisers can do this.");
    public static Refusal NotOneLine { get; } = new(
        RefusalKind.Invalid, "activity.not_one_line", "The title, the place, the price, `welcome` and each line of the programme must be a single line, and not empty.");
    public static Refusal UnknownLanguage { get; } = new(RefusalKind.Invalid, "activity.unknown_language", "Use one of the languages nb, nn, se and en.");
    public static Refusal NoSuchPicture { get; } = new(
        RefusalKind.Invalid, "activity.no_such_picture",
        "The centre that you act for has no picture with this id. Upload it with `POST /v1/pictures` for that centre.");
    public static Refusal NoSuchOffering { get; } = new(
        RefusalKind.Invalid, "activity.no_such_offering", "`offering` does not exist. `/v1/offerings` lists all. Omit it if the activity is no date of one.");
    public static Refusal UnknownTopic { get; } = new(
        RefusalKind.Invalid, "activity.unknown_topic", "Use the keys of recovery topics. `/v1/topics` lists them.");
    public static Refusal NotASeries { get; } = new(
        RefusalKind.Invalid, "activity.series", "The name of a series has only letters a-z, digits and hyphens, like an id.");
    public static Refusal NotAnAddress { get; } = new(RefusalKind.Invalid, "activity.url", "Give a complete http or https URL for more information.");
    public static Refusal NotASignUpAddress { get; } = new(
        RefusalKind.Invalid, "activity.sign_up_url", "Give a complete http or https URL as `signUpUrl`.");

    public static Refusal NoSuchHouse { get; } = new(
        RefusalKind.Invalid, "activity.no_such_house", "`location.centre` must be a centre that is not closed. `/v1/centres` lists them.");

    public static Refusal DayWasHeld { get; } = new(
        RefusalKind.Conflict, "activity.day_was_held", "A day that was held stays in the programme. Change only the days that remain.");

    public static Refusal WrongDays { get; } = new(
        RefusalKind.Invalid, "shape.days",
        "Name each day of the course at most once, and give it a day of its own. One day must stay. Send either `days` or `starts`.");

    public static Refusal FewerSeatsThanAttend { get; } = new(
        RefusalKind.Conflict, "shape.attended", "People who have attended keep their seats. Give more seats, or cancel registrations first.");

    public static Refusal OwnerInvited { get; } = new(
        RefusalKind.Invalid, "activity.owner_invited", "The owner is an organiser already. Leave it out of the organisers.");
    public static Refusal CommissionerSeesNoNames { get; } = new(
        RefusalKind.Invalid, "activity.commissioner_organises",
        "The service that asked for the activity (`commissioner`) must not see who takes part, so it cannot organise it, too.");
    public static Refusal CommissionerStays { get; } = new(
        RefusalKind.Conflict, "activity.commissioner_stays",
        "People have registered, and read that this service does not see who takes part. It stays the `commissioner`.");
    public static Refusal NoTime { get; } = new(RefusalKind.Invalid, "activity.no_time", "Give the start and end, or the period.");
    public static Refusal EndsBefore { get; } = new(RefusalKind.Invalid, "activity.ends_before", "The activity and each session must end after they begin.");
    public static Refusal NotAPeriod { get; } = new(
        RefusalKind.Invalid, "activity.period",
        "A period is a year, a month, a day, or two days separated by a slash: 2023, 2022-02, 2019-09-12, 2018-10-30/2018-10-31.");
    public static Refusal OutsideOfIt { get; } = new(
        RefusalKind.Invalid, "activity.session_outside", "Each session must lie between the start and the end of the activity.");
    public static Refusal PoolsDoNotFit { get; } = new(
        RefusalKind.Invalid, "seats.pools", "A physical activity needs physical seats, a digital one digital seats, and a hybrid one both.");
    public static Refusal NoSeats { get; } = new(
        RefusalKind.Invalid, "seats.capacity",
        "A pool has at least one seat. Leave `capacity` out for unlimited seats, and leave out pools for modes that the activity does not have.");
    public static Refusal InvalidShares { get; } = new(
        RefusalKind.Invalid, "seats.shares",
        "Name each organiser once, and reserve no more seats than there are. Unlimited seats cannot be reserved.");
    public static Refusal SharesWithoutDate { get; } = new(
        RefusalKind.Invalid, "seats.shares_until", "Say until when the seats are reserved. The time must be before the activity begins.");
    public static Refusal FewerSeats { get; } = new(
        RefusalKind.Conflict, "seats.fewer", "More people have seats than there would be. Use `POST …/shape`, which can first show the effect on registrations.");
    public static Refusal RulesOutOfReach { get; } = new(
        RefusalKind.Invalid, "seats.rules",
        "Groups can have 1 to 100 people, and can be skipped 0 to 100 times. An offer lasts 0 to 720 hours. Choosing a mode takes 1 to 60 days. Names are "
        + "kept for 0 to 730 days.");
    public static Refusal DatesFollowProgramme { get; } = new(
        RefusalKind.Invalid, "activity.dates_follow_programme",
        "A course meets on the days of its `programme`. Send that with the new day, or move the whole course with `POST …/shape`.");
    public static Refusal TimeIsAShape { get; } = new(
        RefusalKind.Conflict, "activity.time_is_public",
        "The date is public. Send the new `starts` and `ends` with `PATCH`, or postpone the activity with `POST …/shape`.");
    public static Refusal ReasonWithoutChange { get; } = new(
        RefusalKind.Invalid, "activity.reason_without_change",
        "`reason` explains new times, days, a new format or a new place, and the request has none. Leave it out, or correct the last reason with `POST …/shape`.");
    public static Refusal CountBelowTicks { get; } = new(
        RefusalKind.Conflict, "activity.count_below_ticks",
        "More people are recorded as having attended, and the count includes them. Send at least that number. `pools` has it as `attended`.");
    public static Refusal AlreadyBegun { get; } = new(RefusalKind.Conflict, "activity.has_begun", "The activity has begun, so this is no longer possible.");
    public static Refusal NotYetOver { get; } = new(RefusalKind.Conflict, "activity.not_begun", "The activity has not begun yet.");
    public static Refusal NeedsTimes { get; } = new(RefusalKind.Conflict, "activity.needs_times", "Set the exact start and end first.");
    public static Refusal IsOver { get; } = new(RefusalKind.Conflict, "activity.is_over", "The activity took place and can no longer be changed.");
    public static Refusal IsHalted { get; } = new(
        RefusalKind.Conflict, "activity.is_halted", "The activity is postponed or cancelled. Set a new format and date first, with `POST …/shape`.");
    public static Refusal NotProposed { get; } = new(RefusalKind.Conflict, "activity.not_proposed", "Only proposed activities can be confirmed.");
    public static Refusal NotConfirmed { get; } = new(RefusalKind.Conflict, "activity.not_confirmed", "Confirm the activity first.");
    public static Refusal NotHeld { get; } = new(RefusalKind.Conflict, "activity.not_held", "Only activities that took place can be reported.");
    public static Refusal CountNeedsTheEnd { get; } = new(
        RefusalKind.Conflict, "activity.count_needs_end", "A draft report has no head count until the activity ends.");
    public static Refusal NotInvited { get; } = new(RefusalKind.NotFound, "organiser.not_invited", "The centre is not invited to arrange this activity.");
    public static Refusal NotYourCentre { get; } = new(
        RefusalKind.Forbidden, "organiser.not_your_centre", "Only the invited centre can respond. Use a key of that centre.");
    public static Refusal PartnerDeclined { get; } = new(
        RefusalKind.Conflict, "activity.partner_declined",
        "An organisation in `partners` has said no to being named. Leave it out until it has agreed.");
    public static Refusal OwnerRemoves { get; } = new(
        RefusalKind.Forbidden, "organiser.owner_only", "Only the owner can take an invitation back or remove an organiser. Use a key of the owner.");
    public static Refusal HasAccepted { get; } = new(
        RefusalKind.Conflict, "organiser.has_accepted", "The organisation has accepted the invitation. Remove it with `POST …/remove`.");
    public static Refusal WasRemoved { get; } = new(
        RefusalKind.Conflict, "organiser.removed", "The owner has removed the organisation. It needs a new invitation before it can accept.");
    public static Refusal HasLeft { get; } = new(
        RefusalKind.Conflict, "organiser.has_left",
        "The centre withdrew after the activity was confirmed. An organiser has to invite it again first: `PATCH` with the centre in `organisers`.");
    public static Refusal NoReason { get; } = new(RefusalKind.Invalid, "activity.no_reason", "Give a reason. Everybody who registered will read it.");
    public static Refusal SignInAgain { get; } = new(
        RefusalKind.Forbidden, "auth.sign_in_again",
        "This is the key of a browser session from more than 12 hours ago. Sign in again at the desk, or use an API key.");

    public static Refusal NoMessage { get; } = new(RefusalKind.Invalid, "activity.no_message", "Write a message. All participants will read it.");
    public static Refusal NoCheckInLink { get; } = new(
        RefusalKind.NotFound, "activity.no_door_link",
        "The link for the door was withdrawn or replaced, or has ended. An organiser makes a new one with `POST …/door-link`.");
    public static Refusal NoSeatsForMode { get; } = new(RefusalKind.Invalid, "shape.no_seats", "Give the number of physical seats.");
    public static Refusal ShapeRequired { get; } = new(
        RefusalKind.Conflict, "shape.to_required",
        "The activity is postponed or cancelled. Send its format in `to` if it takes place after all.");
    public static Refusal SeatsOfNothing { get; } = new(
        RefusalKind.Invalid, "shape.seats_of_nothing", "The new format has no seats of that mode. Leave them out.");
    public static Refusal DateToCome { get; } = new(RefusalKind.Invalid, "shape.needs_date", "Give a start time in the future.");
    public static Refusal MistypedYear { get; } = new(
        RefusalKind.Invalid, "shape.year", "Check the year. It must be between 1000 and 9000.");
    public static Refusal DateOfNothing { get; } = new(
        RefusalKind.Invalid, "shape.date_of_nothing", "A postponed or cancelled activity has no date. Set the date when you give it a new format.");

    public static Refusal NeedsAPerson { get; } = new(
        RefusalKind.Forbidden, "registration.person_required", "Only a person can do this. Use a person's key.");
    public static Refusal NoSuchPerson { get; } = new(
        RefusalKind.Invalid, "registration.no_such_person", "No person has this id. Register them first, with `POST /v1/persons`.");
    public static Refusal ForOthers { get; } = new(
        RefusalKind.Forbidden, "registration.for_others",
        "Organisers can do this for everybody who takes part, and partners with the role co-organiser only for people whom they registered. Use a key of one.");
    public static Refusal NoExternalId { get; } = new(
        RefusalKind.Invalid, "registration.no_external_id",
        "Send your own id for the person as `externalId`. Without it, a partner could not see, correct or cancel the registration afterwards.");
    public static Refusal NoName { get; } = new(
        RefusalKind.Invalid, "registration.no_name",
        "Send the person's `name`. Only people whom you register by `name` can have `email`, `phone`, `note`, answers and `externalId`.");
    public static Refusal NewOrganiser { get; } = new(
        RefusalKind.Conflict, "registration.new_organiser", "Another organiser has joined, and would see the sign-up. Tell the participant, and send it again.");
    public static Refusal NoContact { get; } = new(
        RefusalKind.Invalid, "registration.no_contact", "Give your name, and an e-mail address or a phone number.");
    public static Refusal NotEntered { get; } = new(
        RefusalKind.Conflict, "registration.not_entered",
        "Organisers can only correct and erase registrations that they made by `name`. "
        + "Other registered people have a key or a private link, and do this themselves.");
    public static Refusal SeatOnly { get; } = new(
        RefusalKind.Forbidden, "registration.seat_only", "You see only the seat. Ask the organisers to correct the details, or for a certificate.");
    public static Refusal FromBefore { get; } = new(
        RefusalKind.Forbidden, "registration.from_before",
        "This person registered before your centre became an organiser. "
        + "You see their name from the day of the activity on. Ask another organiser to correct or erase the details.");
    public static Refusal NotOpen { get; } = new(RefusalKind.Conflict, "registration.not_open", "The activity is not open for registration.");
    public static Refusal NoSuchMode { get; } = new(
        RefusalKind.Invalid, "registration.no_such_mode", "The activity does not offer this mode. `pools` lists those that it has.");
    public static Refusal ModeRequired { get; } = new(
        RefusalKind.Invalid, "registration.mode_required", "The activity is hybrid. Send `mode`: `physical` or `digital`.");
    public static Refusal PartyTooLarge { get; } = new(
        RefusalKind.Invalid, "registration.party_too_large",
        "The group is larger than the activity allows. Check its rules and its pools, and register in smaller groups.");
    public static Refusal NoSuchShare { get; } = new(
        RefusalKind.Invalid, "registration.no_such_share", "No seats are reserved for this centre. Leave the share out.");
    public static Refusal ShareOfOthers { get; } = new(
        RefusalKind.Forbidden, "registration.share_of_others",
        "Only people who act for the centre, or whom an organiser registers, can use its reserved seats.");
    public static Refusal AlreadyRegistered { get; } = new(
        RefusalKind.Conflict, "registration.exists", "This person is registered already. Cancel that registration first, or change its mode.");
    public static Refusal NoRegistration { get; } = new(
        RefusalKind.NotFound, "registration.not_found", "The registration does not exist, or you may not see it.");
    public static Refusal RegistrationOver { get; } = new(RefusalKind.Conflict, "registration.is_over", "The registration has ended. Register again.");
    public static Refusal CountsStay { get; } = new(
        RefusalKind.Conflict, "registration.has_begun", "The last day of the activity has begun, so its registrations can no longer be cancelled.");
    public static Refusal RegistrationChanged { get; } = new(
        RefusalKind.Conflict, "registration.changed", "The state of the registration has changed. Read it again.");

    public static Refusal NothingOffered { get; } = new(RefusalKind.Conflict, "registration.nothing_offered", "The registration has no offered seats.");
    public static Refusal OfferExpired { get; } = new(RefusalKind.Conflict, "registration.offer_expired", "The offer has expired. Register again.");
    public static Refusal ModeFull { get; } = new(
        RefusalKind.Conflict, "registration.mode_full", "No seat is free in that mode. The registration keeps its current seat.");
    public static Refusal GroupFull { get; } = new(
        RefusalKind.Conflict, "registration.group_full", "There are not enough free seats for the larger group. It keeps its current seats.");
    public static Refusal OtherName { get; } = new(
        RefusalKind.Conflict, "registration.other_name",
        "This `externalId` belongs to somebody with another name. Give each person an `externalId` of their own, never a row number. If it is the same person, "
        + "correct the name with `PATCH …/registrations/{registration}`.");
    public static Refusal OtherId { get; } = new(
        RefusalKind.Conflict, "registration.other_id",
        "This person seems to be registered under another `externalId`, so check the ids. If it is somebody else with the same name, send `namesake: true`. "
        + "If they cancelled and come after all, send `again: true`.");
    public static Refusal IdsMoved { get; } = new(
        RefusalKind.Conflict, "registration.ids_moved",
        "Another `externalId` in this list belongs to somebody else, so nothing after it was corrected. Check the ids, and send the list again.");
    public static Refusal WasCancelled { get; } = new(
        RefusalKind.Conflict, "registration.no_seat", "The registration was cancelled. Register the person again, and record the attendance there.");
    public static Refusal ListOfOthers { get; } = new(RefusalKind.Forbidden, "registration.not_organiser", "Only organisers can see the registrations.");

    public static Refusal NotAttended { get; } = new(
        RefusalKind.Conflict, "certificate.not_attended", "The person's attendance is not recorded. An organiser records it with `POST …/attend`.");
    public static Refusal MoreDaysThanThereAre { get; } = new(
        RefusalKind.Invalid, "certificate.after",
        "`certificateAfter` is the number of days that a certificate needs: at least 1, and no more than the activity has. Plan the days first.");
    public static Refusal NotADay { get; } = new(
        RefusalKind.Invalid, "registration.not_a_day", "The activity is not on this day. `days` lists those that it has.");
    public static Refusal HolderErased { get; } = new(
        RefusalKind.Gone, "certificate.erased",
        "The person's name has been erased, on request or after the retention period, or your organisation may not see it. There is no certificate then.");

    /// <summary>Internal to the grain, which repeats the look-up.</summary>
    public static Refusal ComingMeanwhile { get; } = new(
        RefusalKind.Conflict, "registration.meanwhile", "Another request is registering the same person. Send the same request again.");

    public static Refusal UnknownOrganisations(string ids) => new(
        RefusalKind.Invalid, "activity.not_an_organisation",
        $"Partners and speakers' organisations must be registered centres or members. These are neither: {ids}.");

    public static Refusal OrganisersAreNotCentres(string ids) => new(
        RefusalKind.Invalid, "activity.not_a_centre", $"`organisers` takes centres, `inviteMembers` members, and `owner` either. These are not centres: {ids}.");

    public static Refusal NoSuchNetwork { get; } = new(
        RefusalKind.Invalid, "activity.no_such_network", "No network has this id. `/v1/networks` lists the networks.");

    public static Refusal RetentionTooLong(int days) => new(
        RefusalKind.Conflict, "activity.retention_longer",
        $"People have registered, and were told that their names are erased {days} days after the activity. `retentionDays` can only get shorter.");

    public static Refusal TooFewDaysAttended(int there, int days, int needed) => new(
        RefusalKind.Conflict, "certificate.too_few_days", $"The person was there on {there} of {days} days. The certificate needs {needed}.");

    public static Refusal StaleRevision(int revision) => CommonRefusals.StaleVersion(revision);
}
