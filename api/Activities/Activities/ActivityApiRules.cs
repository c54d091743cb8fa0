using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Activities;

internal static class ActivityApiRules
{
    public static ApiRule CreatingAnActivity =>
        new(
            [ActivityOperations.ProposeActivity],
            """
            Creates an activity. With `publish: true`, it is public at once, and is
            [announced](/docs/activities#confirmActivity) if the key has `updates.publish`. If it cannot be confirmed,
            nothing is created. Without `publish`, only the organisers and the invited organisations see it until you
            confirm it.
            """
        );

    public static ApiRule EditingAnActivity =>
        new(
            [ActivityOperations.ChangeActivity],
            """
            Changes the fields that you send, and keeps the others. Even `profile`, which replaces the whole
            description, keeps an omitted `tags`, `location`, `access`, `price` or `signUpUrl`.

            **Schedule and format.** One request can change `starts`, `ends`, `format` and `programme`. It affects
            registrations as [`POST …/shape`](/docs/activities#reshapeActivity) does, and notifies each participant once.

            - New times or a new format need a `reason` if participants are notified. The `reason` that you read and send
              back does not count. A `reason` without new times, days, format or place is refused.
            - `starts` alone moves an activity with its end and programme. On a course, it changes only the first day's hour, and another date needs the `programme`.
            - With `starts` and `ends`, an omitted programme stays if it still fits. Otherwise it moves with the start.
            - If you send only the `programme` of a course, its start and end follow.
            - To cancel, postpone or resume an activity, use `POST …/shape`.
            """
        );

    public static ApiRule ActivityOnCentrePremises =>
        new(
            [ActivityOperations.ProposeActivity],
            """
            **Place.** With the `location` `{ "kind": "house", "centre": "kbt" }`, the activity takes place on that
            centre's premises, which the API calls its house. It then has the centre's address, and `place` names the
            room. For any other venue, send `{ "kind": "elsewhere" }`, and put the address and the town in `place`.
            Without `location`, an activity is in a house if its place has an organiser's street address, or in the
            owner's if it has no place. A place that the server does not recognise gets no map.
            """
        );

    public static ApiRule ChangingThePlace =>
        new(
            [ActivityOperations.ChangeActivity],
            """
            **Place.** If you change only `place`, to another street or town, the activity leaves the centre's premises
            (its [house](/docs/activities#proposeActivity)). To fix the spelling without notifying anybody, add
            `placeCorrection: true`.
            """
        );

    public static ApiRule TimesAndSignUpDeadline =>
        new(
            [ActivityOperations.ProposeActivity, ActivityOperations.ChangeActivity],
            """
            **Times.** An activity with only a `period`, such as `2027-05-03/2027-05-05`, cannot open for registration.
            Public sign-up lasts through the day in `signUpUntil`, but no longer than until the activity's last day
            starts.
            """
        );

    public static ApiRule ReservedSeats =>
        new(
            [ActivityOperations.ProposeActivity, ActivityOperations.ChangeActivity],
            """
            **Seats.** A registration that names a centre in `shareOf` gets that centre's reserved seats (`shares`)
            first, then general ones. A `PATCH` can reduce the seats as long as nobody loses one. Otherwise it returns
            `409 seats.fewer`, and you need [`POST …/shape`](/docs/manual/api/activities#change-format-or-schedule).
            """
        );

    public static ApiRule AllowedNetworks =>
        new(
            [ActivityOperations.ProposeActivity, ActivityOperations.ChangeActivity],
            """
            **Network.** `network` must be a network in which the owner may post. In a centre's activity, a co-organising
            centre can also name a network that it coordinates.
            """
        );

    public static ApiRule ChangingFormatOrSchedule =>
        new(
            [ActivityOperations.ReshapeActivity],
            """
            To move the activity, send `starts` and a `reason`. To cancel it, send `to: cancelled` and a `reason`. A
            postponed or cancelled activity resumes only if you send its format in `to`.

            - If the date changes, all participants are asked whether they can still come. The programme and
              `sharesUntil` move with the date. So does `signUpUntil` before the activity has begun, but never into the
              past.
            - Participants of a mode that no longer exists move to the other one.
            - With fewer seats, the last who registered lose theirs, and go to the waiting list ahead of everybody who
              registered later.
            - Affected participants answer with `…/choose`, or by accepting an offered seat. Their deadline,
              `chooseUntil`, is `choiceDays` after the change, or the start if that is earlier. Those who do not answer
              keep their place, unless you send `unanswered: release`.
            """
        );

    public static ApiRule NotifiedParticipants =>
        new(
            [ActivityOperations.ReshapeActivity, ActivityOperations.ChangeActivity],
            """
            **Notifications.** If the time, place, format or state of one of a participant's upcoming dates changes,
            or an amount in `price` rises, the participant gets an e-mail, and their private page points out the
            change. That also holds if a date changes because of the host centre, or of the weekly offering that the
            activity belongs to. The other organisers get a notice about a changed date, and about a new title.
            """
        );

    public static ApiRule CourseSchedule =>
        new(
            [ActivityOperations.ProposeActivity, ActivityOperations.ReshapeActivity],
            """
            **Courses.** An activity whose programme has several days is a course. Its first day begins at `starts`, and
            its last day ends at `ends`. All other hours come from the sessions. If two of its days are more than three
            days apart, a `starts` or `ends` that is over a day away from the nearest session does not lengthen any day.
            It only widens the period in which you can add sessions.
            """
        );

    public static ApiRule MovingCourseDays =>
        new(
            [ActivityOperations.ReshapeActivity],
            """
            You can change a course until its last day. When its next day moves, the later days move with it. `ends`
            without `starts` shortens or lengthens the last day, and drops the days after it. `days` can also move or
            drop a past day, unless attendance or a head count is recorded for it (`activity.day_was_held`). If a new
            programme cancels the first or last day, the start or end follows. E-mails, participants' pages and feeds
            name a dropped day until it has passed.
            """
        );

    public static ApiRule HostTasksAfterChanges =>
        new(
            [ActivityOperations.ReshapeActivity, ActivityOperations.ChangeActivity],
            """
            **The host** is the centre whose premises (its house) the activity names in `location`.

            | change | the host's task |
            |---|---|
            | A day moves, is added or is dropped. | `agenda.named_host` again. A host that has said no is asked again only about a new time. |
            | An organiser presses *Go ahead anyway* on a closed day. The desk first asks whether the host has agreed. | `agenda.named_host` again. If the host says no, all days are marked *Call first*. |
            | The activity is cancelled, postponed, or leaves the house. | `agenda.house_not_needed`, which *Dismiss* or `…/accept` clears. For a cancellation, it also ends with the last planned day. |

            A host that co-organises gets the organisers' task instead.
            """
        );

    public static ApiRule CausesOfCallFirst =>
        new(
            [ActivityOperations.ReshapeActivity],
            """
            A day says *Call first* for these causes, until staff remove them:

            - **The centre where the activity takes place is closed that day, or has shorter hours.** Staff move or
              cancel the day, or press *Go ahead anyway* on the activity's desk page.
            - **The activity was created so that people can sign up for one date of a weekly offering, and goes on
              although that date is cancelled.** Staff cancel the activity too, or restore that date.
            - **The centre whose premises the activity would use (the
              [host](/docs/manual/api/activities#partners-and-hosts)) has declined.** Staff choose another place, or the
              host agrees.
            - **The server was restored from a backup, and a change to the activity's time or place made after that
              backup was lost.** Staff enter both time and place again, at the desk or with this request, even if they
              are unchanged. A `digital` activity needs only the time.
            """
        );

    public static ApiRule CorrectingAReason =>
        new(
            [ActivityOperations.ReshapeActivity],
            """
            To correct the `reason` for the latest change, send only the same `to` and the new `reason`. Nobody is
            notified.

            If the participants' names were erased before the change, every active registration is cancelled with the
            cause `erased`, because nobody can be notified.
            """
        );

    public static ApiRule ConfirmingAndAnnouncing =>
        new(
            [ActivityOperations.ConfirmActivity],
            """
            Makes the activity public, and publishes its announcement: an [update](/docs/manual/api/updates) in the news
            feeds of all organisers. An activity that is unlisted or over is not announced. Withdrawing the announcement
            does not cancel the activity.
            """
        );

    public static ApiRule KeepingTheAnnouncementCurrent =>
        new(
            [ActivityOperations.ConfirmActivity, ActivityOperations.ChangeActivity],
            """
            **The announcement** follows the activity's time, place, format, organisers and tags. It lists the days of a
            course, and names those on which people should call first. A cancellation adds its reason, and `Avlyst: `
            (cancelled) before the title. `listed: false` withdraws the announcement, and listing the activity again
            publishes a new one.

            - A key without `updates.publish` cannot change the title, summary, tags or other texts that the
              announcement shows.
            - If you edit the announcement's text, your text stays until a fact that it states is changed in the
              activity. Topics, tags and networks that you add to it stay.
            - An announcement that staff withdrew stays withdrawn. A centre that withdrew its consent is added again
              only if it joins the activity anew. A member's announcement is withdrawn when it loses its last network.
            """
        );

    public static ApiRule ErasingEarlierTexts =>
        new(
            [ActivityOperations.RedactActivity, ActivityOperations.ChangeActivity],
            """
            **Earlier texts.** To erase a text, first remove it from the activity with `PATCH`. Then `POST …/redactions`
            `{ reason }` permanently erases its earlier descriptions, places, programmes and reasons for changes, the
            messages that were sent to participants, and earlier versions of its announcement. `PATCH` with
            `eraseEarlier: true` does both in one request, and works even after the activity was held. Both also erase
            its earlier pictures, unless they are used elsewhere. The days of a course that were held at an earlier
            place then show no place. Such a request can also change `listed` of an activity that was held.
            """
        );

    public static ApiRule ParticipantDetailsRetention =>
        new(
            [ActivityOperations.GetRegistration, ActivityOperations.ProposeActivity],
            """
            **Retention.** The server erases the details of participants by itself:

            | erased | when |
            |---|---|
            | names | `retentionDays` after the activity ends, or when the person is erased. The counts are kept. After the first registration, `retentionDays` can only be lowered |
            | notes and answers of a cancelled registration | at once; the other details seven days later |
            """
        );

    public static ApiRule MemberAndCommissionedActivities =>
        new(
            [ActivityOperations.ProposeActivity],
            """
            **Member organisations**, such as municipalities, can own an activity in a network that [allows
            it](/docs/networks#putNetwork). They then see all its participants.

            **User-led evaluations.** If a service, such as a clinic, has commissioned the activity to get feedback from
            its own users, list the service in `partners` with the role `commissioner`. It sees only what the public
            sees, and cannot be an organiser. A report on the results can have
            [recommendations](/docs/updates#putRecommendations) for the service.
            """
        );

    public static ApiRule AcceptingAsOrganiserOrHost =>
        new(
            [ActivityOperations.AcceptActivity],
            """
            An invited centre or member that accepts becomes a co-organiser. A [partner or
            host](/docs/manual/api/activities#partners-and-hosts) uses the same request to agree to being named, and
            does not become an organiser.

            The host's task lists the upcoming days on which the activity uses its premises, even if the activity is
            unlisted. If those days change, the host is asked again. Until it answers, its previous answer applies.
            """
        );

    public static ApiRule PartnerCommissionerOrHostDeclining =>
        new(
            [ActivityOperations.LeaveActivity],
            """
            An organiser leaves, or an invited organisation declines. [Partners and
            hosts](/docs/manual/api/activities#partners-and-hosts) decline with the same request:

            | who declines | what happens |
            |---|---|
            | a partner | It leaves `partners`, and cannot be added again until it agrees (`409 activity.partner_declined`). |
            | a commissioner | The public page, the report and public responses no longer name it. It keeps all its restrictions, and the sign-up form and participants' pages still name it. |
            | the host, also by declining an invitation or by leaving as organiser | The activity says [*Call first*](/docs/manual/api/activities#ring-first). |

            The owner then has the task `activity.reshaped`.
            """
        );

    public static ApiRule RejoiningNeedsNewInvitation =>
        new(
            [ActivityOperations.AcceptActivity, ActivityOperations.LeaveActivity],
            """
            Once the activity is confirmed, a centre that accepted and then left needs a new invitation to rejoin.
            """
        );

    public static ApiRule RemovingAnOrganiser =>
        new(
            [ActivityOperations.UninviteOrganiser, ActivityOperations.RemoveOrganiser],
            """
            The organisation cannot accept until it is invited again, by a `PATCH` with `organisers` or `inviteMembers`.
            An invitation that is taken back disappears from the activity.

            A removed organiser is `withdrawn`, loses the same access as one that leaves, and has the task
            `activity.organiser_removed`. Registrations and reserved seats stay. If the activity is at that centre, it
            stays there, and the centre answers as its [host](/docs/manual/api/activities#partners-and-hosts): its
            `accept` then only lends the house.
            """
        );

    public static ApiRule RegisteringAParticipant =>
        new(
            [ActivityOperations.Register],
            """
            To register somebody as an organiser, send their `name`. Without `name` or `person`, the request registers
            the person to whom the API key belongs; a key from the desk belongs to nobody. The new registration is
            `registered` or `waitlisted`. Seats are given in the order of arrival, and counted separately for each mode
            of attendance.
            """
        );

    public static ApiRule BulkRegistration =>
        new(
            [ActivityOperations.RegisterSeveral],
            """
            Returns the `status` of each row in `items`, with the `registration`, or the `code` and `detail` of an
            error. If you correct the list and send it again, use a new `Idempotency-Key`, or none. Give the
            `privateLink` to people who have no e-mail address: only the first response contains it, but staff can also
            show it at the desk.
            """
        );

    public static ApiRule RegisteringOutsideSignUp =>
        new(
            [ActivityOperations.Register, ActivityOperations.RegisterSeveral],
            """
            Organisers can register people from publication until the retention period ends, also while sign-up is not
            open and after the activity, unless it is postponed or cancelled. They can cancel a registration that they
            added after the last day began; it then leaves the counts.

            A key without `registrations.read` adds people only while the site takes sign-ups: the activity is `open` or
            `full`, and `signUpUntil`, or else its start, has not passed. Otherwise it gets `409 registration.not_open`. It
            can still correct, cancel and erase its registrations. To close your own form in time, read `join` in the
            [agenda](/docs/agenda#listAgenda).
            """
        );

    public static ApiRule KeepingAListOfParticipants =>
        new(
            [ActivityOperations.ListRegistrations],
            """
            Lists the participants. To keep a copy of the list current, follow [the rule for
            `registration.changed`](/docs/manual/api/changes#registrations). `place` in a row is a number: the position
            on the waiting list.
            """
        );

    public static ApiRule MailToParticipants =>
        new(
            [ActivityOperations.Register],
            """
            **Notifications.** If a [mail server](/docs/manual/operate/mail) is configured, participants who have no API key get
            an e-mail about their seat and about [each change](/docs/activities#reshapeActivity). The subject line does
            not say what or where the activity is, because other people may see the participant's inbox.
            """
        );

    public static ApiRule SeatOffers =>
        new(
            [ActivityOperations.Register, ActivityOperations.AcceptOffer],
            """
            **The waiting list.** Vacant seats go to the first person on the waiting list whose party fits, also while
            the activity is only `confirmed`. The seats are `offered` for `offerHours`, but never beyond the start of
            the activity, or of the next day of a course. The participant takes them with `…/accept`; if the offer
            expires, the registration is cancelled. With `offerHours: 0`, seats are assigned immediately. A party that
            is too large for the free seats is skipped at most `mostPasses` times; after that, free seats are kept for
            it.

            If no e-mail reaches a participant who has a `phone`, the offer lasts until that start, so that staff can
            call. `offerExpires` shows it.
            """
        );

    public static ApiRule ReimportingRegistrationRows =>
        new(
            [ActivityOperations.RegisterSeveral, ActivityOperations.Register],
            """
            **Sending a person again.** A row for a person who is already registered returns `200`. Without an
            `externalId`, a row matches a registration only if it has the same name, and the same e-mail address or
            telephone number.

            | the row has | result |
            |---|---|
            | nothing new | no change, even if the telephone number or e-mail address is formatted differently |
            | changed fields | only the fields that differ from your previous row are updated, so the participant's own changes are kept. An empty string removes a value that you sent before |
            | another spelling of the name, with the same e-mail address or telephone number | the name is corrected |
            | another name | `409 registration.other_name` with the existing `registration`, because overwriting it would show the new person's details to the holder of its private link. If the person has changed their surname, send `PATCH` `{ name }` to the registration. If the first name or the contact details differ too, the server assumes that your ids have shifted by a row. The server then corrects none of the following rows (`409 registration.ids_moved`) |
            | a new id for the same name and contact | `409 registration.other_id`, because the id has probably changed by accident, as when a spreadsheet turns `001` into `1`. Send `namesake: true` if it really is a different person |
            | a person who cancelled or was erased | they are not registered again, and the `state` is `cancelled`. `again: true` registers them anew; send it only once, or every later list will undo their cancellation |
            """
        );

    public static ApiRule RecordingAndUndoingAttendance =>
        new(
            [ActivityOperations.AttendActivity],
            """
            Records that a participant came. You can undo that with `DELETE` on the same path, until the activity is
            `reported`.
            """
        );

    public static ApiRule AttendanceDays =>
        new(
            [ActivityOperations.AttendActivity, ActivityOperations.TakeBackAttendance],
            """
            `days` lists the days of the activity's programme. Without a programme, it lists every day from the start to the
            end, in Norwegian time. `…/attend?day=2027-01-12` records one day. Without `day`, attendance is recorded for the
            latest of these days that has begun. The hours before 05:00 count as the previous day. Before the activity
            begins, attendance is recorded for the first day. Attendance figures count each person once, however many days
            they came.
            """
        );

    public static ApiRule CancellingARegistration =>
        new(
            [ActivityOperations.CancelRegistration],
            """
            A registration can be cancelled until the activity starts, or while days of a course remain. The days that the
            person attended are kept. A person who cancels and then registers again does not get their old position back.
            """
        );

    public static ApiRule CertificateLanguageAndEligibility =>
        new(
            [ActivityOperations.CertifyHtml, ActivityOperations.CertifyMarkdown, ActivityOperations.CertifyDocx],
            """
            A certificate is in the language in which the person signed up on the site, or else in the activity's language
            (Bokmål if that is Sámi). A participant gets a certificate only if their attendance was recorded. If the
            activity sets `certificateAfter`, they must have attended at least that many days. Certificates are available
            until the name is erased.
            """
        );

    public static ApiRule FieldsCopiedWhenRepeating =>
        new(
            [ActivityOperations.RepeatActivity],
            """
            Texts, programme, capacity and the seating `rules` are copied, but not participants, co-organisers or reserved
            seats.
            """
        );

    public static ApiRule CorrectingGroupSize =>
        new(
            [ActivityOperations.CorrectRegistration],
            """
            A group keeps its seats or its place on the waiting list. If too few seats are free for a larger group, nothing
            is corrected (`409 registration.group_full`).
            """
        );

    public static ApiRule ChangingAttendanceMode =>
        new(
            [ActivityOperations.ChooseMode],
            """
            A participant who is waiting moves to the end of the other mode's waiting list. A participant who has a seat can
            change only if the other mode has a free one.
            """
        );

    public static ApiRule OwnRegistrations =>
        new(
            [ActivityOperations.ListOwnRegistrations],
            """
            The list has the caller's own registrations, but only those made with the same key, session or token, or with a
            key that it replaced through `rotate`. So a key or sign-in link that an employer makes for a colleague shows
            none of the colleague's earlier registrations.
            """
        );

    public static ApiRule HeadCountAndStandardEvaluation =>
        new(
            [ActivityOperations.HoldActivity],
            """
            Marks the activity as `held`, and records the head count in `attended`. A mode that you omit keeps its
            count. A count below the individually recorded attendance gets `409 activity.count_below_ticks`. If you
            record more people later, their number is used.

            `askParticipants: true` asks five standard questions for 14 days, if at least three people attended, or five
            if the activity has a commissioner.

            Until the last day of a course has begun, this request only records `attended`, and the course runs on.
            """
        );

    public static ApiRule ReportingPublishesMinutes =>
        new(
            [ActivityOperations.ReportActivity],
            """
            Everybody can then read the minutes, the group work and the report, without a key.

            Names and other possible personal data in them hold the report, and the request returns
            `409 report.findings_open`. Your organisation's staff then have the task `activity.findings`.
            `GET …/findings` lists the passages. Remove them, or let a person confirm them: at the desk, or by sending
            their ids in `confirmedFindings` with a key that was issued to that person.
            """
        );

    public static ApiRule UncertainDaysField =>
        new(
            [ActivityOperations.GetActivity],
            """
            `ringFirst` lists the days that may not take place, each with `date`, `state` and `cause`. The field is left out
            if there are none. Exports omit it, because it also depends on the host's opening hours and on the current time.
            """
        );

    public static ApiRule PrivateLinkRecipients =>
        new(
            [ActivityOperations.ReplacePrivateLink],
            """
            Revokes both of a participant's [links](/docs/manual/privacy/access#private-links), and returns a new
            `privateLink`. A participant with an e-mail address gets the new link by e-mail. If the participant has no
            e-mail address, give them the new seat link yourself. On the site and at the desk, the button *Create a new
            link* also replaces both links. Somebody who presses it with only the seat link gets a new seat link. The
            participant's calendar address ends with the links, and the private page has the new one.

            Partner organisations, and API keys that may write registrations but not read them, are not meant to see a
            participant's stored details. Such a caller could try to get the participant's own link by giving an e-mail
            address that it controls. When a partner registers somebody, or either caller changes the address, e-mails
            therefore contain only the seat link, until an organiser enters another address.

            The manual says [which link a new registration sends](/docs/manual/privacy/access#private-links), and [why
            there are two](/docs/manual/design/privacy#private-links).

            When an organiser imports a list of participants, somebody on the list may already have signed up on the
            public site. The import can then add details, such as an e-mail address, to that sign-up. The page that the
            sign-up's private link opens does not show those added details, because a stranger could have signed up in
            that person's name.

            A participant can choose *Lost your link?* on the activity's page to have their existing link e-mailed
            again, at most once a day. If several sign-ups have the same address, one e-mail contains all their links.
            The request revokes no link, and the page gives the same answer whether or not the address is registered.

            When staff cancel a duplicate sign-up, the e-mail about the cancellation mentions the remaining sign-up only
            if both have the same e-mail address.
            """
        );

    public static ApiRule RegisteringByPersonId =>
        new(
            [ActivityOperations.Register],
            """
            Editors who register somebody by id (`person`) see the name only if the person belongs to their
            organisation.
            """
        );

    public static ApiRule WriteOnlyKeys =>
        new(
            [
                ActivityOperations.Register,
                ActivityOperations.RegisterSeveral,
                ActivityOperations.CorrectRegistration,
                ActivityOperations.CancelRegistration,
                ActivityOperations.EraseRegistration,
            ],
            """
            **Keys that only write.** A key without `registrations.read` has access only to registrations that were made
            with it, or with a key that it replaced through `rotate`. Responses contain only the details that this key sent.
            It gets `404` if it tries to correct, cancel or erase any other registration. If it registers a person whom
            others have already registered, it gets `201`, and creates a [repeated
            sign-up](/docs/manual/privacy/access#repeated-sign-ups). There is one exception: if your organisation sent
            the same `externalId` and name with any key, and that person was erased, it gets `200` with the `state`
            `cancelled`.
            """
        );

    public static ApiRule PartnerPermissions =>
        new(
            [ActivityOperations.Register, ActivityOperations.ListRegistrations],
            """
            **Partners.** A partner can list, read, correct, cancel and erase only the registrations that it made. It
            sees only the details that it sent and that nobody else has changed since. E-mails to an address that it
            gave contain the [seat link](/docs/manual/privacy/access#private-links), not the participant's own link.
            """
        );
}
