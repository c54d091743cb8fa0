using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Tests.Architecture;

/// <summary>The author of an event type decides what happens if it was recorded after the restored backup.</summary>
public class EventsInARestore
{
    /// <summary>The concept's <c>IRemovals</c> repeats what these take away. Anything that they add is lost.</summary>
    private const string RepeatedAsRemoval = """
        activity: changed organiser_declined organiser_withdrew reshaped seats_changed door_link_made
        activity: door_link_withdrawn member_answered network_removed private_link_replaced
        activity: schedule_changed closing_overruled mention_answered organiser_uninvited day_lost_with_offering
        calendar: followed stopped
        centre: closed
        consultation: network_removed response_abandoned verdict_given party_left lead_changed
        hours: written
        key: rotated revoked
        membership: left role_changed yes_recorded
        network: changed
        offering: written moved host_answered network_removed
        page: removed hidden
        picture: described
        person: authority_granted authority_revoked identity_unlinked sign_in_address_confirmed sign_in_address_revoked
        person: sign_ins_ended signed_out_everywhere
        source: stopped removed
        update: edited revised consent_given invitation_taken_back scheduled unscheduled withdrawn
        update: draft_deleted network_removed link_erased following_changed
        webhook: rotated disabled removed
        """;

    /// <summary>The storage repeats the erasure that comes with these.</summary>
    private const string RepeatedAsErasure = """
        activity: registrants_forgotten redacted
        centre: redacted
        consultation: redacted file_discarded
        evaluation: redacted
        file: removed
        member: redacted
        network: redacted
        person: erased
        picture: removed
        proceedings: redacted
        recommendations: redacted
        update: redacted
        """;

    /// <summary>
    /// People enter these again, or the server derives them from what is repeated. An edit of a public text also needs
    /// <c>IPublicParts</c> or <c>IEditedTexts</c>, so that the words which it removes do not return.
    /// </summary>
    private const string Lost = """
        activity: counted schedule_lost schedule_confirmed organisations_named organisers_told registration_closed
        activity: proposed organisers_invited organiser_accepted dates_offered dates_answered confirmed opened
        activity: held reported reason_corrected reshaping_seen seats_planned shares_released registered
        activity: message_sent private_link_shown participants_notified review_requested
        activity: participant_contacted call_undone repeats_converted members_invited removal_seen sent doubted
        calendar: item_linked item_released entries_declined
        centre: created changed reopened
        consultation: discovered changed opened closed removal_seen response_begun section_written
        consultation: amendment_proposed amendment_accepted amendment_rejected commented thread_resolved
        consultation: response_frozen signing_begun response_reopened centres_reminded sign_off_ended response_ready
        consultation: response_not_ready finding_confirmed response_submitted submission_changed outcome_recorded
        consultation: text_replaced replacement_seen declined reconsidered taken sections_arranged party_added
        consultation: party_changes_seen speakers_chosen headline_changed sign_off_resumed file_fixed
        consultation: amendment_explained amendment_withdrawn reply_date_set readers_reminded nothing_to_add
        consultation: comment_dismissed response_converted
        evaluation: planned codes_made answered closed
        feed: entry_joined entry_changed entry_left entry_pinned entry_unpinned entry_picture_changed
        file: stored
        help: written
        hours: checked tidied followed
        intake: item_taken item_recognised address_recorded alias_recorded merge_proposed merge_dismissed
        key: issued
        member: created changed
        membership: invited applied agreed
        network: created
        offering: checked host_named counted tidied removal_seen sent doubted
        page: written shown
        person: registered identity_linked corrected
        picture: stored
        proceedings: written agreed
        recommendations: changed answered seen
        request: person_searched data_shown data_erased
        source: registered changed moved resumed failing silent healthy posts_listed posts_kept
        sync: begun finished
        update: drafted centres_invited answers_read published schedule_missed external_id_assigned reinstated
        update: merged draft_restored writer_changed original_changed similar_found similar_reviewed pictures_counted
        update: source_attached translations_discarded comparison_ended
        visits: counted
        webhook: registered changed enabled
        """;

    [Fact]
    public void every_event_type_is_listed_once_as_repeated_or_lost_in_a_restore()
    {
        var declared = Concepts.All.SelectMany(it => Concepts.EventNames(Concepts.Parts(it)[1])).ToArray();
        string[] listed = [.. TypesIn(RepeatedAsRemoval), .. TypesIn(RepeatedAsErasure), .. TypesIn(Lost)];

        var unlisted = string.Join(", ", declared.Except(listed));
        Assert.True(unlisted.Length == 0, $"List these as repeated or lost in a restore: {unlisted}");
        Assert.Empty(listed.Except(declared));
        Assert.Distinct(listed);
    }

    [Fact]
    public void the_concepts_listed_with_repeated_removals_are_exactly_those_implementing_removals()
    {
        var implemented =
            from type in typeof(IRemovals<,>).Assembly.GetTypes()
            from contract in type.GetInterfaces()
            where contract.IsGenericType && contract.GetGenericTypeDefinition() == typeof(IRemovals<,>)
            from name in Concepts.EventNames(contract.GetGenericArguments()[1])
            select name;

        Assert.Equal(ConceptsOf(implemented), ConceptsOf(TypesIn(RepeatedAsRemoval)));
    }

    private static string[] ConceptsOf(IEnumerable<string> types) =>
        [.. types.Select(it => it.Split('.')[0]).Distinct().Order(StringComparer.Ordinal)];

    private static IEnumerable<string> TypesIn(string list) =>
        from line in list.Split('\n', StringSplitOptions.TrimEntries)
        let parts = line.Split(": ")
        from name in parts[1].Split(' ')
        select $"{parts[0]}.{name}";
}
