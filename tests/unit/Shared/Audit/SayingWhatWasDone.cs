using System.Collections;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using NetworkBackend.Activities;
using NetworkBackend.Consultations;
using NetworkBackend.Files;
using NetworkBackend.Keys;
using NetworkBackend.Minutes;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Persons;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Audit;
using NetworkBackend.Sources;
using NetworkBackend.Tests.Architecture;
using NetworkBackend.Updates;
using NetworkBackend.Webhooks;

namespace NetworkBackend.Tests.Audit;

[Trait("Size", "rest")]
public class SayingWhatWasDone
{
    private static readonly DateTimeOffset noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    public static TheoryData<string> Events => [.. Names];

    private static IEnumerable<string> Names =>
        from concept in Concepts.All
        from name in Concepts.EventNames(Concepts.Parts(concept)[1])
        select name;

    [Theory, MemberData(nameof(Events))]
    public void every_event_has_a_well_formed_audit_sentence(string type)
    {
        var (sentence, _) = Show(type);

        Assert.Matches("^An editor of kbt \\(per-aaaaaaaaaaaa\\) [a-z]+ .*[^. ]\\.$", sentence);
        Assert.DoesNotMatch("  |null|NetworkBackend|Immutable|\\{", sentence);
    }

    [Fact]
    public void no_two_events_share_an_audit_sentence() =>
        Assert.Empty(Contracts.Twice(Names.Select(it => Show(it).Sentence)));

    [Theory, MemberData(nameof(Events))]
    public void every_events_audit_data_is_a_json_object(string type)
    {
        var data = JsonSerializer.Deserialize<JsonElement>(Show(type).Data);

        Assert.Equal(JsonValueKind.Object, data.ValueKind);
    }

    [Fact]
    public void the_audit_data_of_an_issued_key_omits_its_hash_and_label()
    {
        var issued = JsonSerializer.Deserialize<JsonElement>(Show("key.issued").Data);

        Assert.False(issued.TryGetProperty("hash", out var _));
        Assert.Equal("", issued.GetProperty("request").GetProperty("label").GetString());
    }

    [Theory]
    [InlineData("operator", null, null, "An operator, or the installation itself,")]
    [InlineData("operator", null, "per-aaaaaaaaaaaa", "An operator (per-aaaaaaaaaaaa)")]
    [InlineData("leader", "kbt", "per-aaaaaaaaaaaa", "A leader of kbt (per-aaaaaaaaaaaa)")]
    [InlineData("editor", "kbt", null, "A machine client of kbt, as editor,")]
    [InlineData("none", null, null, "Somebody who is not named")]
    public void the_actor_is_described_by_role_organisation_and_person(
        string role,
        string? organisation,
        string? person,
        string who
    ) => Assert.Equal(who, AuditActorText.Describe(new(1, 1, "t.t", "{}", person, organisation, role, noon)));

    [Fact]
    public void an_invitation_event_gives_a_complete_audit_sentence() =>
        Assert.Equal(
            "An editor of kbt (per-aaaaaaaaaaaa) invited sagatun and a-larm to co-publish the update upd-aaaaaaaa.",
            Show("update.centres_invited", """{"centres":["sagatun","a-larm"]}""", "upd-aaaaaaaa").Sentence
        );

    /// <summary>The look-out itself: an event that nobody has words for fails.</summary>
    [Fact]
    public void an_event_without_an_audit_sentence_throws() =>
        Assert.Throws<InvalidOperationException>(() =>
            new UpdateDefinition().AuditSentence("upd-aaaaaaaa", new Unheard())
        );

    private static (string Sentence, string Data) Show(string type, string? payload = null, string id = "a/b")
    {
        var concept = Concepts.All.Single(it => Concepts.EventNames(Concepts.Parts(it)[1]).Contains(type));
        var parts = Concepts.Parts(concept);
        var change = parts[1]
            .GetCustomAttributes<JsonDerivedTypeAttribute>()
            .Single(it => (string)it.TypeDiscriminator! == type)
            .DerivedType;
        var audited = (IConcept)
            Activator.CreateInstance(typeof(Concept<,>).MakeGenericType(parts), Activator.CreateInstance(concept))!;
        return audited
            .DescribeEvent(
                id,
                new(
                    1,
                    1,
                    type,
                    payload ?? JsonSerializer.Serialize(Some(change), change, JournalJson.Options),
                    "per-aaaaaaaaaaaa",
                    "kbt",
                    "editor",
                    noon
                )
            )!
            .Value;
    }

    /// <summary>Some value of a type, with something in every part of it.</summary>
    private static object Some(Type type) =>
        (Nullable.GetUnderlyingType(type) ?? type) switch
        {
            var actual when actual == typeof(string) => "something",
            var actual when actual == typeof(bool) => true,
            var actual when actual == typeof(int) => 2,
            var actual when actual == typeof(long) => 3L,
            var actual when actual == typeof(DateTimeOffset) => noon,
            var actual when actual == typeof(DateOnly) => new DateOnly(2026, 3, 1),
            var actual when actual == typeof(OrganisationId) => new OrganisationId("sagatun"),
            var actual when actual == typeof(PersonId) => new PersonId("per-bbbbbbbbbbbb"),
            var actual when actual == typeof(UpdateId) => new UpdateId("upd-bbbbbbbbbbbb"),
            var actual when actual == typeof(PictureId) => new PictureId("pic-bbbbbbbbbbbb"),
            var actual when actual == typeof(OfferingId) => new OfferingId("off-bbbbbbbbbbbb"),
            var actual when actual == typeof(FileId) => new FileId("fil-bbbbbbbbbbbb"),
            var actual when actual == typeof(SourceId) => new SourceId("src-bbbbbbbbbbbb"),
            var actual when actual == typeof(WebhookId) => new WebhookId("whk-bbbbbbbbbbbb"),
            var actual when actual == typeof(ActivityId) => new ActivityId("act-bbbbbbbbbbbb"),
            var actual when actual == typeof(RegistrationId) => new RegistrationId("reg-bbbbbbbbbbbb"),
            var actual when actual == typeof(PartId) => PartId.OfTable(1, 3),
            var actual when actual == typeof(FindingId) => new FindingId("fnd-bbbbbbbbbbbb"),
            var actual when actual == typeof(FileHash) => new FileHash(new string('b', 64)),
            var actual when actual == typeof(KeyId) => new KeyId("key-bbbbbbbbbbbb"),
            var actual when actual == typeof(SignInAddressId) => new SignInAddressId("adr-bbbbbbbbbbbb"),
            var actual when actual == typeof(NetworkId) => new NetworkId("knutepunkt"),
            { IsEnum: true } actual => Enum.GetValues(actual).GetValue(1)!,
            { IsGenericType: true } actual when actual.IsAssignableTo(typeof(IEnumerable)) => List(
                actual.GetGenericArguments()[0]
            ),
            var actual => actual
                .GetConstructors()[0]
                .Invoke([.. actual.GetConstructors()[0].GetParameters().Select(part => Some(part.ParameterType))]),
        };

    private static object List(Type element)
    {
        var one = Array.CreateInstance(element, 1);
        one.SetValue(Some(element), 0);
        var make = typeof(System.Collections.Immutable.ImmutableArray)
            .GetMethods()
            .Single(it => it.Name == "Create" && it.GetParameters() is [{ ParameterType.IsArray: true }])
            .MakeGenericMethod(element);
        return make.Invoke(null, [one])!;
    }

    private sealed record Unheard : UpdateEvent;
}
