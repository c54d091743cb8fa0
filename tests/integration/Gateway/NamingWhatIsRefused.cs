using System.Reflection;
using System.Text.Encodings.Web;
using System.Text.Json;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Routing;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Tests.Gateway.Described;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Gateway;

/// <summary>
/// Which problems an operation can answer with stands in a file, and so does what each of them means. Both are in the
/// API's description. The file is what the code can come to; each answer that a test gets is held against it.
/// </summary>
[Collection("gateway")]
[Trait("Size", "rest")]
public class NamingWhatIsRefused(RunningGateway gateway)
{
    /// <summary>What only the database sees, where the journal writes what was decided.</summary>
    private static readonly (string Operation, string Code)[] byTheDatabase =
    [
        ("putCentre", "organisation.id_taken"),
        ("putMember", "organisation.id_taken"),
        ("putMember", "member.number_taken"),
        ("patchMember", "member.number_taken"),
        ("putStaff", "staff.last_leader"),
        ("deleteStaff", "staff.last_leader"),
        ("registerSource", "source.address_taken"),
        ("changeSource", "source.address_taken"),
        ("writeComment", "comment.no_open_thread"),
        ("resolveThread", "comment.no_open_thread"),
    ];

    /// <summary>Refusals of another grain, which the operation reads as an empty result.</summary>
    private static readonly (string Operation, string Code)[] discarded =
    [
        ("closeCentre", "source.list_not_yours"),
        ("uploadFile", "submission.unknown_file"),
        ("deletePicture", "activity.not_found"),
    ];

    // csharpier-ignore
    /// <summary>
    /// Rules that an operation reaches only with facts that pass them, as when its view lists the allowed actions.
    /// </summary>
    private static readonly (string Operation, string Code)[] neverBroken =
    [
        .. ForEach("centre.closed", "changeConsultation", "closeConsultation", "declineConsultation", "reconsiderConsultation"),
        .. ForEach("centre.not_found", "endOffering", "pauseOffering", "publishOffering"),
        .. ForEach("consultation.not_your_network",
            "closeConsultation", "declineConsultation", "openConsultation", "reconsiderConsultation"),
        .. ForEach("registration.new_organiser", "register", "registerSeveral"),
        .. ForEach("text.too_long",
            "addParty", "beginSigning", "chooseSpeakers", "deleteSection",  "handOverResponse",
            "moveSection", "replyNothingToAdd", "setReplyDate"),
    ];

    // csharpier-ignore
    /// <summary>
    /// Codes that the operation cannot reach. A released description lists them, so generated clients can name them.
    /// </summary>
    private static readonly (string Operation, string Code)[] released =
    [
        ("leaveNetwork", "centre.closed"),
        .. ForEach("picture.not_found", "patchCentre", "patchMember", "patchNetwork", "putCentre", "putMember", "putNetwork"),
    ];

    private static readonly JsonSerializerOptions readable = new(JsonSerializerDefaults.Web)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    // Made anew whenever somebody asks for them.
    private readonly RouteEndpoint[] _endpoints =
    [
        .. gateway.Endpoints.Where(it => it.Metadata.GetMetadata<Operation>() is not null),
    ];

    /// <summary>With NETWORK_TEST_WRITE=1 it is written anew.</summary>
    [Fact]
    public async Task problems_json_is_up_to_date_with_the_reachable_problem_codes()
    {
        var file = Path.Combine(Repository.Root, "api", "problems.json");
        var text = Text();
        if (Environment.GetEnvironmentVariable("NETWORK_TEST_WRITE") == "1")
        {
            await File.WriteAllTextAsync(file, text);
        }

        Assert.True(
            text == await File.ReadAllTextAsync(file),
            $"{file} is out of date: NETWORK_TEST_WRITE=1 dotnet test tests/integration --filter {nameof(NamingWhatIsRefused)} writes it anew."
        );
    }

    /// <summary>Another method is no operation, and neither is the desk.</summary>
    [Fact]
    public void every_problem_code_belongs_to_an_operation_or_is_a_listed_exception() =>
        Assert.Equal(
            [
                "activity.count_needs_end",
                "activity.no_door_link",
                "activity.no_message",
                "auth.link_ended",
                "calendar.address_lost",
                "calendar.not_a_calendar",
                "calendar.not_an_address",
                "calendar.not_an_editor",
                "calendar.not_followed",
                "calendar.not_published",
                "calendar.only_busy",
                "calendar.place_unanswered",
                "calendar.too_large",
                "comment.recipients_changed",
                "desk.other_site",
                "mail.address_public",
                "mail.address_shared",
                "mail.address_signs_in",
                "mail.address_taken",
                "mail.address_unchanged",
                "mail.daily_limit",
                "mail.link_ended",
                "mail.link_of_other_session",
                "mail.link_unavailable",
                "mail.no_address",
                "mail.sign_in_again",
                "method.not_allowed",
                "page.id_taken",
                "person.sign_in_again",
                "registration.changed",
                "registration.new_organiser",
                "request.last_leader",
                "request.no_full_name",
                "request.not_leader",
                "source.no_answer",
                "source.no_feed",
                "source.no_such_page",
                "source.review_changed",
                "source.unreadable",
            ],
            Explanations.All.Errors.Keys.Except(_endpoints.SelectMany(Answered)).Order()
        );

    [Fact]
    public void the_code_analysis_finds_the_problem_codes_of_grains_and_parameters()
    {
        Reachable reachable = new();
        Assert.Superset(
            new HashSet<string> { "update.not_owner", "update.withdrawn" },
            Codes(reachable, "publishUpdate").ToHashSet()
        );
        Assert.Contains("cursor.invalid", Codes(reachable, "listUpdates"));
        Assert.DoesNotContain("update.not_owner", Codes(reachable, "getUpdate"));
    }

    [Theory]
    [InlineData("getResponse", "response.not_found", "amendment.decided")]
    [InlineData("getResponse", "consultation.not_found", "response.file_fixed")]
    [InlineData("getConsultation", "consultation.not_found", "consultation.no_title")]
    [InlineData("listFindings", "response.not_found", "finding.person_required")]
    [InlineData("getAmendment", "amendment.not_found", "text.range")]
    [InlineData("getRegistration", "registration.not_found", "certificate.not_attended")]
    public void a_read_lists_its_own_errors_but_not_those_of_the_actions_in_its_view(
        string read,
        string own,
        string other
    )
    {
        Assert.Contains(own, Explanations.All.Operations[read]);
        Assert.DoesNotContain(other, Explanations.All.Operations[read]);
    }

    [Theory]
    [InlineData("Consultations", "consultation response section verdict amendment comment finding submission", "")]
    [InlineData(
        "Activities",
        "activity registration certificate offering proceedings evaluation",
        "draftUpdate beginResponse putSection"
    )] // these can copy an activity's minutes
    [InlineData(
        "News",
        "update consent source recommendations",
        "changeActivity reshapeActivity putExternalActivity deleteExternalActivity"
    )] // these change the announcement
    [InlineData("Operations", "webhook audit", "")]
    public void the_problem_codes_of_an_area_are_listed_only_for_related_operations(
        string area,
        string prefixes,
        string related
    )
    {
        Reachable reachable = new();
        var chapters = Api.ApiReferenceChapterGroups.All.Single(it => it.Name == area).Tags;
        var unrelated = _endpoints
            .ExceptBy(related.Split(' '), NameOf)
            .Where(it => !it.Metadata.GetRequiredMetadata<ITagsMetadata>().Tags.Any(chapters.Contains));

        var strays =
            from endpoint in unrelated
            from code in Codes(reachable, NameOf(endpoint))
            where prefixes.Split(' ').Contains(code.Split('.')[0])
            select $"{NameOf(endpoint)}, {code}: {string.Join(" < ", reachable.Way(Begins(endpoint).First(), code))}";

        var found = string.Join('\n', strays);
        Assert.True(found.Length == 0, found);
    }

    private string Text()
    {
        Reachable reachable = new();
        var operationLines = Lines(
            _endpoints
                .Select(NameOf)
                .Distinct()
                .ToDictionary(it => it, it => Codes(reachable, it).Order(StringComparer.Ordinal))
        );
        return $"{{\n  \"errors\": {{\n{Lines(Declared.Errors)}\n  }},\n  \"operations\": {{\n{operationLines}\n  }}\n}}\n";
    }

    private static string Lines<T>(IEnumerable<KeyValuePair<string, T>> rows) =>
        string.Join(
            ",\n",
            from row in rows
            orderby row.Key
            select $"    \"{row.Key}\": {JsonSerializer.Serialize(row.Value, readable)}"
        );

    private IEnumerable<string> Codes(Reachable reachable, string operation)
    {
        var of = _endpoints.Where(it => NameOf(it) == operation).ToArray();
        var common = of.SelectMany(it =>
            OperationErrors.SharedCodesOf(it.Metadata.GetMetadata<Operation>()!, MethodOf(it))
        );
        return reachable
            .From(of.SelectMany(Begins), isRead: MethodOf(of[0]) == "GET")
            .Concat(ListedIn(byTheDatabase))
            .Concat(ListedIn(released))
            .Except(ListedIn(discarded))
            .Except(ListedIn(neverBroken))
            .Except(common);

        IEnumerable<string> ListedIn((string Operation, string Code)[] table) =>
            table.Where(it => it.Operation == operation).Select(it => it.Code);
    }

    private static IEnumerable<(string Operation, string Code)> ForEach(string code, params string[] operations) =>
        operations.Select(operation => (operation, code));

    /// <summary>
    /// Where the work on a request begins: its handler, and what binds the handler's parameters. That of a body is the
    /// same for all.
    /// </summary>
    private static IEnumerable<MethodBase> Begins(RouteEndpoint endpoint)
    {
        var handler = endpoint.Metadata.GetRequiredMetadata<MethodInfo>();
        var binders =
            from parameter in handler.GetParameters()
            let type = parameter.ParameterType
            where
                type.IsAssignableTo(typeof(IBoundParameter))
                && !(type.IsGenericType && type.GetGenericTypeDefinition() == typeof(Write<>))
            from method in type.GetMethods()
            where method.Name is "BindAsync" or "get_Problem"
            select method;
        return [handler, .. binders];
    }

    private static IEnumerable<string> Answered(RouteEndpoint endpoint) =>
        OperationErrors.AllCodesOf(
            endpoint.Metadata.GetRequiredMetadata<Operation>(),
            MethodOf(endpoint),
            endpoint.RoutePattern.Parameters.Count > 0
        );

    private static string NameOf(RouteEndpoint endpoint) => endpoint.Metadata.GetRequiredMetadata<Operation>().Name;

    private static string MethodOf(RouteEndpoint endpoint) =>
        endpoint.Metadata.GetRequiredMetadata<HttpMethodMetadata>().HttpMethods[0];
}
