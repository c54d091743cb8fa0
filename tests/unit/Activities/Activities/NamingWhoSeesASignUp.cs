using NetworkBackend.Activities;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class NamingWhoSeesASignUp
{
    private static readonly OrganisationId partner = new("fyret");
    private static readonly Activity open = OpenWith(new(new(4, []), null, null));

    [Theory]
    [InlineData(ConsentState.Accepted, "registration.new_organiser")]
    [InlineData(ConsentState.Invited, null)]
    [InlineData(ConsentState.Declined, null)]
    public void a_form_must_name_each_organiser_that_has_accepted(ConsentState consent, string? code) =>
        Assert.Equal(code, SignUp(consent, named: [open.Owner])?.Code);

    [Fact]
    public void a_form_may_name_an_organiser_that_has_left() =>
        Assert.Null(SignUp(ConsentState.Declined, named: [open.Owner, partner]));

    [Fact]
    public void a_registration_without_a_form_need_not_name_the_organisers() =>
        Assert.Null(SignUp(ConsentState.Accepted, named: null));

    private static Refusal? SignUp(ConsentState partnersConsent, ImmutableArray<OrganisationId>? named)
    {
        var activity = open with { CoOrganiserConsents = [new(partner, partnersConsent)] };
        var registration = SeatRequest() with { NamedOrganisers = named };
        return activity.SignUps.Register(Person(1), Id(1), registration, [], Noon).Refusal;
    }
}
