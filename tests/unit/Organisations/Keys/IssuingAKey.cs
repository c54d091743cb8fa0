using NetworkBackend.Keys;
using NetworkBackend.Persons;

namespace NetworkBackend.Tests.Keys;

public class IssuingAKey
{
    private static readonly DateTimeOffset noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly OrganisationId kbt = new("kbt");
    private static readonly KeyContext facts = new(true, Role.Leader);
    private static readonly KeyRequest request = new(
        "Nettsiden",
        kbt,
        Role.Editor,
        Person: null,
        Scopes: [],
        Expires: null
    );
    private static readonly ApiKey issued = ApiKey.None.With(new KeyIssued(request, "hash", noon));

    private static Caller As(Role role, string organisation = "kbt") =>
        TestCaller.As(role, new OrganisationId(organisation));

    private static Refusal? No(KeyRequest asked, Caller? by = null, KeyContext? known = null) =>
        ApiKey.None.Issue(by ?? As(Role.Leader), asked, "hash", known ?? facts, noon).Refusal;

    [Fact]
    public void a_leader_can_issue_a_key_for_the_organisation() =>
        Assert.Equal(
            [new KeyIssued(request with { Label = "" }, "hash", noon)],
            ApiKey.None.Issue(As(Role.Leader), request, "hash", facts, noon).Events.ToArray()
        );

    [Theory]
    [InlineData(Role.Editor, "kbt")]
    [InlineData(Role.Leader, "varres")]
    [InlineData(Role.None, "kbt")]
    public void only_the_organisations_own_leader_can_issue_its_keys(Role role, string organisation) =>
        Assert.Equal(KeyRefusals.NotAllowed, No(request, As(role, organisation)));

    [Fact]
    public void a_leader_cannot_issue_an_operator_key() =>
        Assert.Equal(KeyRefusals.NotAllowed, No(request with { Role = Role.Operator }));

    [Fact]
    public void the_operator_can_issue_an_operator_key() =>
        Assert.Null(No(request with { Role = Role.Operator, Organisation = null }, Caller.System));

    [Fact]
    public void an_operator_key_with_an_organisation_is_refused() =>
        Assert.Equal(KeyRefusals.OperatorOfAnOrganisation, No(request with { Role = Role.Operator }, Caller.System));

    [Fact]
    public void a_non_operator_key_without_an_organisation_is_refused()
    {
        Assert.Equal(KeyRefusals.NoOrganisation, No(request with { Organisation = null }, Caller.System));
        Assert.Equal(KeyRefusals.NotAllowed, No(request with { Organisation = null }));
    }

    [Fact]
    public void a_key_without_a_role_is_refused() =>
        Assert.Equal(KeyRefusals.NoRole, No(request with { Role = Role.None }));

    [Fact]
    public void a_key_without_a_label_is_refused() =>
        Assert.Equal(KeyRefusals.NoLabel, No(request with { Label = "" }));

    [Fact]
    public void the_keys_label_is_not_in_the_event_log() =>
        Assert.DoesNotContain(
            "Nettsiden",
            EventJson<KeyEvent>.Write(ApiKey.None.Issue(As(Role.Leader), request, "hash", facts, noon).Events[0]),
            StringComparison.Ordinal
        );

    [Fact]
    public void a_scoped_key_cannot_issue_a_key_with_other_scopes()
    {
        var by = As(Role.Leader) with { Scopes = ["keys.write", "updates.write"] };

        Assert.Equal(KeyRefusals.BeyondOwnScopes, No(request, by));
        Assert.Equal(KeyRefusals.BeyondOwnScopes, No(request with { Scopes = ["pages.write"] }, by));
        Assert.Null(No(request with { Scopes = ["updates.write"] }, by));
        Assert.Null(No(request with { Scopes = Caller.NoPermissions }, by));
    }

    [Fact]
    public void a_key_without_permissions_can_issue_only_keys_without_permissions()
    {
        var by = As(Role.Leader) with { Scopes = Caller.NoPermissions };

        Assert.Equal(KeyRefusals.BeyondOwnScopes, No(request, by));
        Assert.Equal(KeyRefusals.BeyondOwnScopes, No(request with { Scopes = ["updates.write"] }, by));
        Assert.Null(No(request with { Scopes = Caller.NoPermissions }, by));
    }

    [Fact]
    public void a_key_that_has_already_expired_is_refused() =>
        Assert.Equal(KeyRefusals.Expired, No(request with { Expires = noon }));

    [Fact]
    public void a_key_for_an_unknown_organisation_is_refused() =>
        Assert.Equal(
            KeyRefusals.NoSuchOrganisation,
            No(request, Caller.System, facts with { OrganisationExists = false })
        );

    [Theory]
    [InlineData(Role.None)]
    [InlineData(Role.Reader)]
    public void a_personal_key_above_the_persons_role_is_refused(Role personsRole) =>
        Assert.Equal(
            KeyRefusals.BeyondThePerson,
            No(request with { Person = new PersonId("per-1") }, known: facts with { PersonsRole = personsRole })
        );

    [Fact]
    public void a_second_key_with_the_same_id_is_refused() =>
        Assert.Equal(KeyRefusals.Exists, issued.Issue(As(Role.Leader), request, "hash", facts, noon).Refusal);

    [Fact]
    public void a_leader_can_revoke_the_organisations_key() =>
        Assert.Equal([new KeyRevoked(noon)], issued.Revoke(As(Role.Leader), noon).Events.ToArray());

    [Fact]
    public void revoking_a_key_twice_changes_nothing() =>
        Assert.True(
            issued.With(new KeyRevoked(noon)).Revoke(As(Role.Leader), noon) is { Refusal: null, Events.IsEmpty: true }
        );

    [Theory]
    [InlineData(Role.Editor, "kbt")]
    [InlineData(Role.Leader, "varres")]
    public void revoking_gets_not_found_for_non_leaders_and_other_organisations(Role role, string organisation) =>
        Assert.Equal(KeyRefusals.NotFound, issued.Revoke(As(role, organisation), noon).Refusal);

    [Fact]
    public void a_leader_who_revokes_an_operator_key_gets_not_found() =>
        Assert.Equal(
            KeyRefusals.NotFound,
            (issued with { Request = request with { Organisation = null, Role = Role.Operator } })
                .Revoke(As(Role.Leader), noon)
                .Refusal
        );

    [Fact]
    public void revoking_an_unknown_key_gets_not_found() =>
        Assert.Equal(KeyRefusals.NotFound, ApiKey.None.Revoke(Caller.System, noon).Refusal);
}

public class PresentingAKey
{
    private const string Secret = "rbs_abcdefgh_abcdefghijklmnopqrstuvwxyz234567";
    private static readonly DateTimeOffset noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly KeyId id = new("key-abcdefgh");
    private static readonly KeyRequest request = new(
        "Nettsiden",
        new OrganisationId("kbt"),
        Role.Editor,
        null,
        [],
        noon.AddDays(1)
    );
    private static readonly ApiKey key = ApiKey.None.With(new KeyIssued(request, ApiKey.HashOf(Secret), noon));

    [Fact]
    public void a_valid_key_gives_its_organisation_role_and_id() =>
        Assert.Equal(
            (new OrganisationId("kbt"), Role.Editor, id),
            key.Authenticate(id, Secret, null, noon).Value is { } caller
                ? (caller.Organisation, caller.Role, caller.Key)
                : default
        );

    [Fact]
    public void the_callers_role_is_capped_by_the_persons_role() =>
        Assert.Equal(Role.Reader, key.Authenticate(id, Secret, Role.Reader, noon).Value?.Role);

    [Fact]
    public void the_callers_role_is_capped_by_the_keys_role() =>
        Assert.Equal(Role.Editor, key.Authenticate(id, Secret, Role.Leader, noon).Value?.Role);

    [Fact]
    public void a_personal_key_fails_once_the_person_has_no_role() =>
        Assert.Equal(KeyRefusals.Unknown, key.Authenticate(id, Secret, Role.None, noon).Refusal);

    [Theory]
    [InlineData("")]
    [InlineData("rbs_abcdefgh_abcdefghijklmnopqrstuvwxyz234566")]
    [InlineData("æøå")]
    public void a_wrong_secret_is_refused(string presented) =>
        Assert.Equal(KeyRefusals.Unknown, key.Authenticate(id, presented, null, noon).Refusal);

    /// <summary>Otherwise the content of an old cookie would show what the desk asks for a new sign-in for.</summary>
    [Fact]
    public void a_session_is_marked_as_old_after_12_hours_but_an_api_key_is_not()
    {
        var session = ApiKey.None.With(
            new KeyIssued(request with { Purpose = KeyPurpose.Session }, ApiKey.HashOf(Secret), noon)
        );

        Assert.False(session.Authenticate(id, Secret, null, noon.AddHours(12)).Value!.IsOldSession);
        Assert.True(session.Authenticate(id, Secret, null, noon.AddHours(12).AddTicks(1)).Value!.IsOldSession);
        Assert.False(key.Authenticate(id, Secret, null, noon.AddHours(13)).Value!.IsOldSession);
    }

    [Fact]
    public void a_key_is_refused_from_the_moment_of_expiry() =>
        Assert.Equal(KeyRefusals.Unknown, key.Authenticate(id, Secret, null, noon.AddDays(1)).Refusal);

    [Fact]
    public void a_revoked_key_is_refused() =>
        Assert.Equal(KeyRefusals.Unknown, key.With(new KeyRevoked(noon)).Authenticate(id, Secret, null, noon).Refusal);

    [Fact]
    public void an_unknown_key_gets_the_same_refusal_as_a_wrong_secret() =>
        Assert.Equal(KeyRefusals.Unknown, ApiKey.None.Authenticate(id, Secret, null, noon).Refusal);

    [Fact]
    public void the_secret_is_not_in_the_event_log() =>
        Assert.DoesNotContain(
            Secret,
            EventJson<KeyEvent>.Write(new KeyIssued(request, ApiKey.HashOf(Secret), noon)),
            StringComparison.Ordinal
        );

    [Fact]
    public void a_printed_key_view_does_not_contain_the_secret() =>
        Assert.DoesNotContain(Secret, key.ToView(id, Secret, null).ToString(), StringComparison.Ordinal);
}
