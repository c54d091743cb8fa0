using System.Text;
using System.Text.Json;
using NetworkBackend.Api.Activities;
using NetworkBackend.Api.Centres;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Api.Keys;
using NetworkBackend.Api.Members;
using NetworkBackend.Api.Updates;

namespace NetworkBackend.Tests.Gateway;

public class CheckingTheShapeOfABody
{
    private const string Text = """{"language":"nb","title":"T","body":""}""";

    [Fact]
    public void a_valid_body_is_accepted() =>
        Assert.Null(Update($$"""{"owner":"kbt","texts":[{{Text}}],"topics":["hope"],"audience":"public"}"""));

    [Theory]
    [InlineData("""{"texts":[TEXT]}""", "$.owner", "is required")]
    [InlineData(
        """{"owner":"Not an id","texts":[TEXT]}""",
        "$.owner",
        "must be an id: 1 to 64 of a-z, 0-9 and hyphen, starting and ending with a letter or digit"
    )]
    [InlineData(
        """{"owner":7,"texts":[TEXT]}""",
        "$.owner",
        "must be an id: 1 to 64 of a-z, 0-9 and hyphen, starting and ending with a letter or digit"
    )]
    [InlineData("""{"owner":null,"texts":[TEXT]}""", "$.owner", "must not be null")]
    [InlineData("""{"owner":"kbt","owner":"rom","texts":[TEXT]}""", "$.owner", "must not be repeated")]
    [InlineData("""{"owner":"kbt","texts":[]}""", "$.texts", "must have at least 1 elements")]
    [InlineData("""{"owner":"kbt","texts":{}}""", "$.texts", "must be an array")]
    [InlineData("""{"owner":"kbt","texts":["x"]}""", "$.texts[0]", "must be an object")]
    [InlineData(
        """{"owner":"kbt","texts":[TEXT,{"language":"de","title":"T","body":""}]}""",
        "$.texts[1].language",
        "must be one of nb, nn, se, en, nb-x-lettlest"
    )]
    [InlineData(
        """{"owner":"kbt","texts":[{"language":"nb","title":"","body":""}]}""",
        "$.texts[0].title",
        "must have at least 1 characters"
    )]
    [InlineData(
        """{"owner":"kbt","texts":[{"language":"nb","title":"  ","body":""}]}""",
        "$.texts[0].title",
        "must not be blank"
    )]
    [InlineData(
        """{"owner":"kbt","texts":[{"language":"nb","title":"a\u0000b","body":""}]}""",
        "$.texts[0].title",
        "must not contain the NUL character"
    )]
    [InlineData(
        """{"owner":"kbt","texts":[{"language":"nb","title":"\ud800","body":""}]}""",
        "$.texts[0].title",
        "is not valid Unicode: it has an unpaired surrogate"
    )]
    [InlineData(
        """{"owner":"kbt","texts":[{"language":"nb","title":"T","body":7}]}""",
        "$.texts[0].body",
        "must be a string"
    )]
    [InlineData("""{"owner":"kbt","texts":[TEXT],"tags":["a","a"]}""", "$.tags", "must not repeat an element")]
    [InlineData("""{"owner":"kbt","texts":[TEXT],"tags":[""]}""", "$.tags[0]", "must have at least 1 characters")]
    [InlineData("""{"owner":"kbt","texts":[TEXT],"tags":[null]}""", "$.tags[0]", "must not be null")]
    [InlineData("""{"owner":"kbt","texts":[null]}""", "$.texts[0]", "must not be null")]
    [InlineData("""{"owner":"kbt","texts":[TEXT],"inviteCentres":[null]}""", "$.inviteCentres[0]", "must not be null")]
    [InlineData(
        """{"owner":"kbt","texts":[TEXT],"audience":"Public"}""",
        "$.audience",
        "must be one of public, members"
    )]
    [InlineData("""{"owner":"kbt","texts":[TEXT],"audience":0}""", "$.audience", "must be one of public, members")]
    [InlineData("""[]""", "$", "must be an object")]
    public void each_error_is_reported_under_its_json_path(string json, string path, string error) =>
        Assert.Equal(error, Assert.Single(Update(json.Replace("TEXT", Text, StringComparison.Ordinal))!.Errors![path]));

    [Theory]
    [InlineData("organisationNumber", "")]
    [InlineData("organisationNumber", "9747606731")]
    [InlineData("organisationNumber", "97476067 x")]
    [InlineData("municipality", "")]
    public void an_empty_or_malformed_value_in_a_field_with_a_pattern_is_refused(string member, string text) =>
        Assert.Equal(
            $"$.{member}",
            Of(typeof(MemberRequest), $$"""{"kind":"ngo","name":"n","{{member}}":"{{text}}"}""")!.Errors!.Keys.Single()
        );

    [Theory]
    [InlineData("""{"state":"published"}""", "$.state", "publish", "language")]
    [InlineData("""{"Tags":[]}""", "$.Tags", "tags", "language")]
    [InlineData("""{"texts":[{"content":""}]}""", "$.texts[0].content", "body", "owner")]
    public void an_unknown_field_lists_the_fields_of_its_own_object(string json, string path, string own, string other)
    {
        const string introduction = "is an unknown field; the fields are ";

        var error = Assert.Single(Update(json)!.Errors![path]);

        Assert.StartsWith(introduction, error, StringComparison.Ordinal);
        var fields = error[introduction.Length..].Split(", ");
        Assert.Contains(own, fields);
        Assert.DoesNotContain(other, fields);
    }

    [Fact]
    public void all_errors_of_a_body_are_reported_together() =>
        Assert.Equal(
            ["$.board.seats", "$.departments[0]", "$.kind", "$.name", "$.nme", "$.site"],
            Of(
                typeof(CentreRequest),
                """{"kind":"x","nme":"K","site":"ftp://x","departments":[""],"board":{"seats":2000}}"""
            )!.Errors!.Keys
        );

    [Theory]
    [InlineData("\"2026-01-01T00:00:00\"")]
    [InlineData("\"2026-01-01\"")]
    [InlineData("\"tomorrow\"")]
    [InlineData("1767225600")]
    public void a_time_without_an_offset_is_refused(string time) =>
        Assert.Equal(
            "$.expires",
            Of(typeof(KeyBody), $$"""{"label":"l","role":"reader","expires":{{time}}}""")!.Errors!.Keys.Single()
        );

    [Fact]
    public void the_error_for_an_unknown_scope_lists_the_valid_permissions()
    {
        var (path, errors) = Of(typeof(KeyBody), """{"label":"l","role":"reader","scopes":["updates.write","all"]}""")!
            .Errors!.Single();
        Assert.Equal(
            ("$.scopes[1]", $"must be one of {string.Join(", ", Permission.AllScopeNames)}"),
            (path, Assert.Single(errors))
        );
    }

    [Fact]
    public void null_in_a_patch_gets_422() => Assert.Equal((422, "patch.null"), Brief(Patch("""{"tags":null}""")));

    [Fact]
    public void an_empty_patch_is_accepted() => Assert.Null(Patch("{}"));

    [Fact]
    public void at_most_fifty_errors_are_reported() =>
        Assert.Equal(
            50,
            Update($$"""{ {{string.Join(',', Enumerable.Range(0, 500).Select(i => $"\"x{i}\":1"))}} }""")!.Errors!.Count
        );

    [Fact]
    public void a_wrong_value_after_fifty_errors_is_still_refused_with_fifty_errors() =>
        Assert.Equal(50, Update($$"""{ {{FiftyUnknown}}, "tags": [1] }""")!.Errors!.Count);

    [Fact]
    public void a_rows_external_id_is_not_read_after_fifty_errors()
    {
        var (_, id, problem) = RegistrationRequest.ParseListItem(
            Element($$"""{ {{FiftyUnknown}}, "externalId": 1 }""")
        );

        Assert.Equal((null, 50), (id, problem!.Errors!.Count));
    }

    [Fact]
    public void a_list_that_is_too_long_gives_one_error_without_checking_its_elements() =>
        Assert.Equal(
            ["$.inviteCentres"],
            Update(
                $$"""{"owner":"kbt","texts":[{{Text}}],"inviteCentres":[{{string.Join(',', Enumerable.Range(0, 5000))}}]}"""
            )!.Errors!.Keys
        );

    private static string FiftyUnknown => string.Join(',', Enumerable.Range(0, 50).Select(i => $"\"x{i}\":1"));

    private static Problem? Update(string json) => Of(typeof(UpdateRequest), json);

    private static Problem? Patch(string json) => BodyValidator.Validate(Element(json), typeof(UpdatePatch));

    private static Problem? Of(Type type, string json) => BodyValidator.Validate(Element(json), type);

    private static (int Status, string Code) Brief(Problem? problem) => (problem!.Status, problem.Code);

    private static JsonElement Element(string json) => JsonElement.Parse(Encoding.UTF8.GetBytes(json));
}
