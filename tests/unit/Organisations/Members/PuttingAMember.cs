namespace NetworkBackend.Tests.Members;

public class PuttingAMember
{
    private static readonly OrganisationId id = new("trondheim");
    private static readonly MemberProfile profile = new("municipality", "Trondheim kommune", "123456785", "5001");
    private static readonly Member member = Member.None.With(new MemberCreated(profile));

    private static Caller As(Role role, string organisation = "trondheim") =>
        TestCaller.As(role, new OrganisationId(organisation));

    private static Refusal? No(MemberProfile changed) =>
        member.Put(As(Role.Leader), id, changed, context: default).Refusal;

    [Fact]
    public void the_operator_can_create_a_member() =>
        Assert.Equal(
            [new MemberCreated(profile)],
            Member.None.Put(Caller.System, id, profile, context: default).Events.ToArray()
        );

    [Fact]
    public void a_leader_cannot_create_a_member() =>
        Assert.Equal(
            MemberRefusals.NotTheOperator,
            Member.None.Put(As(Role.Leader), id, profile, context: default).Refusal
        );

    [Fact]
    public void a_members_leader_can_change_its_profile() =>
        Assert.IsType<MemberChanged>(
            member.Put(As(Role.Leader), id, profile with { Name = "Trondheim" }, context: default).Events.Single()
        );

    [Theory]
    [InlineData(Role.Reader, "trondheim")]
    [InlineData(Role.Editor, "trondheim")]
    [InlineData(Role.Leader, "kbt")]
    public void non_leaders_and_other_organisations_cannot_change_a_member(Role role, string organisation) =>
        Assert.Equal(
            MemberRefusals.NotALeader,
            member.Put(As(role, organisation), id, profile, context: default).Refusal
        );

    [Fact]
    public void putting_the_same_profile_twice_changes_nothing() =>
        Assert.True(
            member.Put(Caller.System, id, profile with { }, context: default) is { Refusal: null, Events.IsEmpty: true }
        );

    [Fact]
    public void a_member_without_a_name_is_refused() =>
        Assert.Equal(MemberRefusals.NoName, No(profile with { Name = " " }));

    [Fact]
    public void a_member_of_an_unknown_kind_is_refused() =>
        Assert.Equal(MemberRefusals.UnknownKind, No(profile with { Kind = "company" }));

    [Fact]
    public void every_listed_kind_of_member_is_accepted() =>
        Assert.All(Member.Kinds, it => Assert.Null(No(profile with { Kind = it })));

    [Fact]
    public void an_organisation_number_with_a_wrong_check_digit_is_refused() =>
        Assert.Equal(MemberRefusals.NotANumber, No(profile with { OrganisationNumber = "123456784" }));

    [Fact]
    public void a_member_without_an_organisation_number_is_accepted() =>
        Assert.Null(No(profile with { OrganisationNumber = null }));

    [Theory]
    [InlineData("301")]
    [InlineData("50011")]
    [InlineData("5O01")]
    [InlineData("५००१")]
    public void a_municipality_number_that_is_not_four_digits_is_refused(string code) =>
        Assert.Equal(MemberRefusals.NotAMunicipality, No(profile with { Municipality = code }));

    [Fact]
    public void a_municipality_period_needs_a_municipality_number_and_dates_in_order()
    {
        Assert.Null(No(profile with { MunicipalityFrom = new(2018, 1, 1), MunicipalityTo = new(2018, 1, 1) }));
        Assert.Null(No(profile with { MunicipalityTo = new(2019, 12, 31) }));
        Assert.Equal(
            MemberRefusals.MunicipalityEndsBeforeItBegins,
            No(profile with { MunicipalityFrom = new(2018, 1, 2), MunicipalityTo = new(2018, 1, 1) })
        );
        Assert.Equal(
            MemberRefusals.NoMunicipality,
            No(profile with { Municipality = null, MunicipalityFrom = new(2018, 1, 1) })
        );
        Assert.Equal(
            MemberRefusals.NoMunicipality,
            No(profile with { Municipality = null, MunicipalityTo = new(2018, 1, 1) })
        );
    }

    [Fact]
    public void an_event_stored_without_a_municipality_period_round_trips_unchanged()
    {
        var change = EventJson<MemberEvent>.Read(
            "member.created",
            """{"profile":{"kind":"municipality","name":"Trondheim kommune","organisationNumber":"123456785","municipality":"5001"}}"""
        );
        Assert.Equal(new MemberCreated(profile), change);
        Assert.Equal(
            """{"profile":{"kind":"municipality","name":"Trondheim kommune","organisationNumber":"123456785","municipality":"5001"}}""",
            EventJson<MemberEvent>.Write(change)
        );
    }

    [Fact]
    public void a_municipality_number_with_a_leading_zero_is_accepted() =>
        Assert.Null(No(profile with { Municipality = "0301" }));
}

public class CheckingAnOrganisationNumber
{
    [Theory]
    [InlineData("123456785")]
    [InlineData("974760673")]
    [InlineData("983974929")]
    public void a_number_with_the_right_check_digit_is_valid(string number) =>
        Assert.True(OrganisationNumber.IsValid(number));

    [Theory]
    [InlineData("")]
    [InlineData("12345678")]
    [InlineData("1234567850")]
    [InlineData("12345678X")]
    [InlineData("123 456 785")]
    [InlineData("१२३४५६७८५")]
    public void a_text_that_is_not_nine_digits_is_invalid(string number) =>
        Assert.False(OrganisationNumber.IsValid(number));

    [Fact]
    public void only_one_of_the_ten_check_digits_is_valid() =>
        Assert.Equal(
            ["123456785"],
            Enumerable.Range(0, 10).Select(it => $"12345678{it}").Where(OrganisationNumber.IsValid)
        );

    [Fact]
    public void no_check_digit_is_valid_when_the_modulo_11_remainder_is_one() =>
        Assert.DoesNotContain(Enumerable.Range(0, 10).Select(it => $"00000006{it}"), OrganisationNumber.IsValid);

    [Fact]
    public void every_single_digit_error_is_detected()
    {
        const string right = "123456785";
        Assert.DoesNotContain(
            from place in Enumerable.Range(0, 9)
            from digit in "0123456789"
            where right[place] != digit
            select $"{right[..place]}{digit}{right[(place + 1)..]}",
            OrganisationNumber.IsValid
        );
    }

    [Theory]
    [InlineData("123 456 785")]
    [InlineData("NO 123456785 MVA")]
    [InlineData("no123456785mva")]
    [InlineData("123.456.785")]
    [InlineData(" 123456785\u00a0")]
    public void normalising_removes_everything_written_around_the_nine_digits(string text) =>
        Assert.Equal("123456785", OrganisationNumber.Normalise(text));
}
