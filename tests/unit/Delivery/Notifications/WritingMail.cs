using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Notifications;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Notifications;

/// <summary>Others read the subject and the first lines on a locked telephone.</summary>
public class WritingMail
{
    private static readonly ActivityView activity = ActivityViews.Of(
        new("act-aaaaaaaaaaaa"),
        Opened with
        {
            Facts = Opened.Facts! with { Profile = Profile with { Title = "Selvhjelpsgruppe rus", Place = "Hamar" } },
        },
        null,
        Callers.Caller.Public
    );

    private static readonly RegistrationView registration = new(
        Id(1),
        1,
        RegistrationState.Registered,
        AttendanceMode.Physical,
        1,
        null,
        null,
        null,
        null,
        SeatCause.Free,
        null,
        null
    )
    {
        DetailsUntil = Ends.AddDays(7),
    };

    private static (string Subject, string Text) Of(
        string type,
        RegistrationView? registration = null,
        ActivityView? activity = null
    ) =>
        SignUpMail.Compose(
            type,
            On(activity ?? WritingMail.activity, Noon),
            registration ?? WritingMail.registration,
            "code",
            "https://network.example"
        );

    [Theory]
    [
        InlineData("registration.signed_up", "Avtale"),
        InlineData("activity.reshaped", "Endret: avtale"),
        InlineData("registration.offered", "Ledig plass: avtale"),
        InlineData("registration.seated", "Du har plass: avtale"),
        InlineData("registration.cancelled", "Avsluttet: avtale"),
        InlineData("registration.new_link", "Ny lenke: avtale")
    ]
    public void a_participant_mail_gives_time_place_and_link_but_not_the_activitys_topic(string type, string what)
    {
        var (subject, text) = Of(type);
        Assert.Equal($"{what} 15.9.2026 kl. 9.00", subject);
        Assert.Contains("Sted: Hamar", text, StringComparison.Ordinal);
        Assert.DoesNotContain("rus", text, StringComparison.OrdinalIgnoreCase);
        Assert.Contains("https://network.example/pamelding/act-aaaaaaaaaaaa/code", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("activity.tomorrow", "I morgen: avtale 15.9.2026"), InlineData("activity.thanks", "Takk: avtale")]
    [InlineData("activity.message x", "Beskjed: avtale")]
    public void the_subject_begins_with_the_kind_of_mail(string type, string subject) =>
        Assert.StartsWith(subject, Of(type).Subject, StringComparison.Ordinal);

    /// <summary>The organisers' own words can name the activity, so they are not among the first lines.</summary>
    [Fact]
    public void the_organisers_message_comes_after_the_place()
    {
        var text = SignUpMail
            .Compose(
                ParticipantMail.MessageTypeFor("x"),
                On(activity, Noon),
                registration,
                "code",
                "https://network.example",
                "Ta med varme klær"
            )
            .Text;
        Assert.True(
            text.IndexOf("Ta med varme klær", StringComparison.Ordinal)
                > text.IndexOf("Hamar", StringComparison.Ordinal)
        );
    }

    /// <summary>It can name the centre, so it is not among the first lines, either.</summary>
    [Fact]
    public void only_the_reminder_for_physical_attendance_has_the_welcome_text()
    {
        var met = activity with { Welcome = "Anne fra Sagatun tar imot deg." };
        var text = Of(ParticipantMail.Tomorrow, activity: met).Text;
        Assert.True(
            text.IndexOf("Når du kommer: Anne", StringComparison.Ordinal)
                > text.IndexOf("Hamar", StringComparison.Ordinal)
        );
        Assert.DoesNotContain(
            "Anne",
            Of(ParticipantMail.Tomorrow, registration with { Mode = AttendanceMode.Digital }, met).Text,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("Anne", Of("registration.seated", activity: met).Text, StringComparison.Ordinal);
    }

    /// <summary>Who reads nothing but the subject must not stand at a locked door.</summary>
    [Theory]
    [
        InlineData(ActivityState.Cancelled, "nb", "Avlyst: avtale 15.9.2026"),
        InlineData(ActivityState.Postponed, "nn", "Utsett: avtale 15.9.2026")
    ]
    public void a_cancellation_or_postponement_is_in_the_subject_and_its_reason_after_the_place(
        ActivityState state,
        string language,
        string subject
    )
    {
        var off = activity with
        {
            State = state,
            Reason = "Selvhjelpsgruppa må vente",
            Profile = activity.Profile with { Language = language },
        };
        var mail = Of("activity.reshaped", activity: off);
        Assert.StartsWith(subject, mail.Subject, StringComparison.Ordinal);
        Assert.True(
            mail.Text.IndexOf("Selvhjelpsgruppa må vente", StringComparison.Ordinal)
                > mail.Text.IndexOf("Hamar", StringComparison.Ordinal)
        );
    }

    [Theory]
    [
        InlineData("registration.offered", RegistrationState.Offered, 0, true),
        InlineData("registration.offered", RegistrationState.Registered, 0, false),
        InlineData("registration.seated", RegistrationState.Cancelled, 0, false),
        InlineData("registration.cancelled", RegistrationState.Cancelled, 0, true),
        InlineData("registration.signed_up", RegistrationState.Waitlisted, 0, true),
        InlineData("registration.signed_up", RegistrationState.Registered, 400, false)
    ]
    [
        InlineData("activity.tomorrow", RegistrationState.Registered, 197, true),
        InlineData("activity.tomorrow", RegistrationState.Waitlisted, 197, false),
        InlineData("activity.tomorrow", RegistrationState.Registered, 0, false),
        InlineData("activity.tomorrow", RegistrationState.Registered, 400, false),
        InlineData("activity.thanks", RegistrationState.Attended, 400, true),
        InlineData("activity.thanks", RegistrationState.Registered, 400, false),
        InlineData("activity.message x", RegistrationState.Registered, 400, true),
        InlineData("activity.message x", RegistrationState.Waitlisted, 0, false)
    ]
    public void a_queued_mail_is_outdated_once_the_registration_or_date_no_longer_fits(
        string type,
        RegistrationState state,
        int daysLater,
        bool isTrue
    ) =>
        Assert.Equal(
            isTrue,
            SignUpMail.IsStillRelevant(type, On(activity, Noon.AddDays(daysLater)), registration with { State = state })
        );

    [Theory, InlineData("nb", "kommer ikke fram til"), InlineData("nn", "kjem ikkje fram til")]
    [InlineData("en", "organisers will not see replies")]
    public void a_participant_mail_ends_by_saying_that_replies_reach_no_organiser(string language, string warning)
    {
        var schedule = On(activity, Noon);

        var mail = SignUpMail.Compose(ParticipantMail.SignedUp, schedule, registration, "code", "", language: language);

        Assert.Contains(warning, mail.Text.TrimEnd().Split('\n')[^1], StringComparison.Ordinal);
    }

    [Fact]
    public void the_mail_about_a_change_says_when_the_name_is_erased() =>
        Assert.Contains("slettes 22.9.2026", Of("activity.reshaped").Text, StringComparison.Ordinal);

    [Fact]
    public void the_mail_about_a_change_gives_the_waiting_list_status_and_the_deadline_to_choose()
    {
        var text = Of(
            "activity.reshaped",
            registration with
            {
                State = RegistrationState.Waitlisted,
                ChooseUntil = Noon.AddDays(2),
            }
        ).Text;
        Assert.Contains("Du står på venteliste nå.", text, StringComparison.Ordinal);
        Assert.Contains("Velg innen 3.3.2026 kl. 13.00", text, StringComparison.Ordinal);
    }

    [Theory, InlineData(true, "blir du meldt av"), InlineData(false, "gjelder påmeldingen som før")]
    public void the_mail_that_asks_for_a_choice_gives_the_consequence_of_silence(bool mustChoose, string consequence)
    {
        var asked = registration with { ChooseUntil = Noon.AddDays(2), MustChoose = mustChoose };

        Assert.Contains(consequence, Of("activity.reshaped", asked).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void the_mail_about_a_seat_offer_gives_the_deadline_to_answer() =>
        Assert.Contains(
            "Svar innen 3.3.2026 kl. 13.00",
            Of("registration.offered", registration with { OfferExpires = Noon.AddDays(2) }).Text,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("registration.signed_up", "Appointment"), InlineData("activity.reshaped", "Changed: appointment")]
    [
        InlineData("registration.offered", "Place available: appointment"),
        InlineData("activity.tomorrow", "Tomorrow: appointment")
    ]
    public void an_english_mail_also_gives_time_and_place_but_not_the_activitys_topic(string type, string what)
    {
        var (subject, text) = SignUpMail.Compose(
            type,
            On(activity, Noon),
            registration,
            "code",
            "https://network.example",
            language: "en"
        );
        Assert.Equal($"{what} 15 September 2026 at 09:00", subject);
        Assert.Contains("/code?sprak=en\n\nTime: Tuesday 15 September 2026 at 09:00\n", text, StringComparison.Ordinal);
        Assert.Contains("\nLocation: Hamar\n", text, StringComparison.Ordinal);
        Assert.DoesNotContain("rus", text, StringComparison.OrdinalIgnoreCase);
    }

    [Theory]
    [InlineData("registration.new_link", RegistrationState.Registered, true)]
    [InlineData("registration.signed_up", RegistrationState.Waitlisted, true)]
    [InlineData("registration.new_link", RegistrationState.Cancelled, false)]
    [InlineData("activity.tomorrow", RegistrationState.Registered, false)]
    public void the_mail_with_a_replaced_link_says_that_the_calendar_address_has_ended(
        string type,
        RegistrationState state,
        bool saysSo
    )
    {
        var replaced = registration with { State = state, HasNewCalendarAddress = true };

        Assert.Equal(saysSo, Of(type, replaced).Text.Contains("kalenderadressen er stengt", StringComparison.Ordinal));
        Assert.DoesNotContain("kalenderadressen", Of(type).Text, StringComparison.Ordinal);
    }

    [Theory, InlineData("Hamar", true), InlineData("Storgata 1, Hamar", false)]
    public void a_date_without_an_address_says_how_to_get_it(string place, bool saysSo)
    {
        var profile = activity.Profile with { Offering = new("off-aaaaaaaa"), Place = place };

        var (_, text) = Of("registration.signed_up", activity: activity with { Profile = profile });

        Assert.Equal(saysSo, text.Contains("Du får adressen når du tar kontakt.", StringComparison.Ordinal));
    }

    [Fact]
    public void a_mail_about_a_change_begins_with_an_open_offer()
    {
        var offered = registration with { State = RegistrationState.Offered, OfferExpires = Noon.AddDays(2) };

        Assert.StartsWith("Det er en ledig plass", Of("activity.reshaped", offered).Text, StringComparison.Ordinal);
        Assert.DoesNotContain("ledig plass", Of("activity.reshaped").Text, StringComparison.Ordinal);
    }

    [Fact]
    public void a_resumed_activity_is_said_to_go_ahead_also_if_the_seat_has_changed()
    {
        var schedule = On(activity, Noon);
        var days = ScheduleDifference.None.Days with { Dates = [schedule.Occurrences[0].Day] };
        ScheduleDifference resumed = new(ScheduleAspects.State | ScheduleAspects.Seat, days);

        var headline = ChangeHeadline.Of(schedule with { UnmailedChanges = resumed }, new("nb"))!;

        Assert.Contains("Det blir noe av", headline.FirstLine, StringComparison.Ordinal);
    }

    [Theory, InlineData(20, "I morgen"), InlineData(2, "I dag")]
    public void a_reminders_subject_says_today_or_tomorrow_by_the_time_of_sending(int hoursBefore, string word)
    {
        var schedule = On(activity, Starts.AddHours(-hoursBefore));

        Assert.True(SignUpMail.IsStillRelevant(ParticipantMail.Tomorrow, schedule, registration));
        Assert.StartsWith(
            word,
            SignUpMail.Compose(ParticipantMail.Tomorrow, schedule, registration, "code", "").Subject,
            StringComparison.Ordinal
        );
    }

    private static MailedSchedule On(ActivityView of, DateTimeOffset now) =>
        new([.. ActivityOccurrences.Of(VenueLookup.None.ResolvePlace(of), now)], now);
}
