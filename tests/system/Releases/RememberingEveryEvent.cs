using System.Reflection;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Tests.Architecture;
using NetworkBackend.Tests.Running;

namespace NetworkBackend.Tests.Releases;

/// <summary>
/// Events stay for ever: each release's are read, and each that can be recorded is in some release's journal when the
/// next one comes out.
/// </summary>
[Collection("releases")]
public class RememberingEveryEvent
{
    public static TheoryData<string> Versions => Release.Versions;

    /// <summary>No rule reads these any more. They stay in the event log, which is never rewritten.</summary>
    public static IReadOnlyCollection<string> RetiredFields { get; } = ["atDesk"];

    private static IReadOnlyCollection<string> Known { get; } =
    [.. Concepts.All.SelectMany(it => Concepts.EventNames(Concepts.Parts(it)[1]))];

    /// <summary>
    /// No program can cause these: days that differed are forgotten a month later, and only an upgrade converts
    /// repeats and responses. Only a restore loses a schedule, and only the desk closes a registration. Sign-in
    /// addresses need a mail server, and a reminder to read takes days. The story's centre goes on following its
    /// calendar. Each release has an example (<see cref="Text"/>).
    /// </summary>
    private static readonly string[] ofALaterDay =
    [
        "hours.tidied",
        "offering.tidied",
        "activity.repeats_converted",
        "activity.schedule_lost",
        "activity.schedule_confirmed",
        "activity.registration_closed",
        "calendar.stopped",
        "calendar.item_released",
        "consultation.readers_reminded",
        "consultation.response_converted",
        "person.sign_in_address_confirmed",
        "person.sign_in_address_revoked",
    ];

    /// <summary>
    /// The story does not cause these yet, so a release has only their examples. Most need the desk, a token issuer,
    /// another website or days of waiting.
    /// </summary>
    private static readonly string[] missingInTheStory =
    [
        "activity.dates_answered",
        "activity.dates_offered",
        "activity.day_lost_with_offering",
        "activity.private_link_shown",
        "activity.registrants_forgotten",
        "activity.shares_released",
        "intake.merge_dismissed",
        "intake.merge_proposed",
        "offering.checked",
        "page.hidden",
        "page.shown",
        "person.identity_linked",
        "person.identity_unlinked",
        "proceedings.agreed",
        "source.failing",
        "source.moved",
        "source.silent",
        "update.answers_read",
        "update.comparison_ended",
        "update.source_attached",
    ];

    [Fact]
    public async Task every_event_type_occurs_in_the_golden_data_of_some_release()
    {
        Skipping.Unless(Release.Current.IsWritten, "this version has no golden files yet");

        var golden = (await Task.WhenAll(Release.All.Select(ReadJournal))).SelectMany(it => it).Select(it => it.Type);

        var missing = Known.Except(golden).Except(ofALaterDay).Except(missingInTheStory).ToList();

        Assert.True(
            missing.Count == 0,
            $"No release has {string.Join(", ", missing)}: have it happen in GoldenStory, then {Release.HowToWrite}."
        );
    }

    [Theory, MemberData(nameof(Versions))]
    public async Task every_event_type_stored_by_a_release_is_still_known(string version) =>
        Assert.Empty((await Events(new(version))).Select(it => it.Type).Except(Known));

    /// <summary>
    /// The hash of an event's texts belongs to the event log, which stores them beside it, and not to the event.
    /// </summary>
    [Theory, MemberData(nameof(Versions))]
    public async Task events_stored_by_a_release_lose_no_field_in_a_round_trip(string version) =>
        Assert.Empty(LostFields(await Events(new(version))));

    /// <summary>Finds an example that cannot be read when its type is added, and not on the day of the release.</summary>
    [Fact]
    public void the_current_versions_examples_lose_no_field_in_a_round_trip() =>
        Assert.Empty(LostFields(Known.Select(type => (type, Sample(type)))));

    private static IEnumerable<string> LostFields(IEnumerable<(string Type, string Payload)> events) =>
        events
            .SelectMany(stored =>
                Differences.Of(
                    stored.Type,
                    JsonNode.Parse(stored.Payload),
                    JsonNode.Parse(ReadAndWritten(stored.Type, stored.Payload)),
                    ["textsHash", .. RetiredFields]
                )
            )
            .Distinct();

    private static string ReadAndWritten(string type, string payload)
    {
        var events = Concepts
            .All.Select(it => Concepts.Parts(it)[1])
            .Single(it => Concepts.EventNames(it).Contains(type));
        var json = typeof(EventJson<>).MakeGenericType(events);
        return (string)json.GetMethod("Write")!.Invoke(null, [json.GetMethod("Read")!.Invoke(null, [type, payload])])!;
    }

    /// <summary>One of each type as this version writes it, a line each.</summary>
    public static string Text() =>
        $"{{\n{string.Join(",\n", Known.Order(StringComparer.Ordinal).Select(type => $"\"{type}\": {Sample(type)}"))}\n}}\n";

    private static string Sample(string type)
    {
        var events = Concepts
            .All.Select(it => Concepts.Parts(it)[1])
            .Single(it => Concepts.EventNames(it).Contains(type));
        var one = events
            .GetCustomAttributes<JsonDerivedTypeAttribute>()
            .Single(it => (string)it.TypeDiscriminator! == type)
            .DerivedType;
        return (string)
            typeof(EventJson<>).MakeGenericType(events).GetMethod("Write")!.Invoke(null, [new Samples().Of(one)])!;
    }

    /// <summary>Those in the journal of its data, and one of each type.</summary>
    private static async Task<List<(string Type, string Payload)>> Events(Release release)
    {
        var samples = File.Exists(release.Events)
            ? JsonNode
                .Parse(await File.ReadAllTextAsync(release.Events))!
                .AsObject()
                .Select(it => (it.Key, it.Value!.ToJsonString()))
            : [];
        return [.. await ReadJournal(release), .. samples];
    }

    private static async Task<List<(string Type, string Payload)>> ReadJournal(Release release)
    {
        await using var data = GoldenData.Load(release);
        var rows = data.Rows("SELECT type, payload FROM journal ORDER BY position");
        return [.. rows.Select(it => ((string)it[0], (string)it[1]))];
    }
}
