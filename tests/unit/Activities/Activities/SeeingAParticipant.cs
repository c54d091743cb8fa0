using NetworkBackend.Activities;
using NetworkBackend.Activities.Access;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>Sagatun and kbt organise, varres has not answered, and Hamar co-organises as a partner.</summary>
public class SeeingAParticipant
{
    private const string? Allowed = null;
    private const string ForOthers = "registration.for_others";
    private const string NotOrganiser = "registration.not_organiser";
    private const string SignInAgain = "auth.sign_in_again";
    private const string NotEditor = "role.editor_required";

    private static readonly OrganisationId hamar = new("hamar");
    private static readonly OrganisationId funder = new("fondet");

    private static readonly Activity activity = Opened.RegisterEach(1) with
    {
        Facts = Opened.Facts! with
        {
            Profile = Profile with
            {
                Partners = [new(hamar, PartnerRole.CoOrganiser), new(funder, PartnerRole.Funder)],
            },
        },
    };

    private static readonly Dictionary<string, Caller> callers = new()
    {
        ["operator"] = Caller.System,
        ["owner"] = Editor(Sagatun),
        ["co-organiser"] = Editor(Kbt),
        ["old session"] = Editor(Sagatun) with { IsOldSession = true },
        ["writing key"] = Editor(Sagatun) with { Scopes = ["registrations.write"] },
        ["reader"] = Reader(Sagatun),
        ["invited"] = Editor(Varres),
        ["partner"] = Editor(hamar),
        ["partner's reader"] = Reader(hamar),
        ["funder"] = Editor(funder),
        ["public"] = Caller.Public,
    };

    private static readonly Dictionary<string, CallerRelationToRegistration> relations = new()
    {
        ["signed up"] = new(IsWithinScopes: true, IsSentByCaller: false, RegisteredBeforeCallerJoined: false),
        ["sent by caller"] = new(IsWithinScopes: true, IsSentByCaller: true, RegisteredBeforeCallerJoined: false),
        ["sent by another key"] = new(IsWithinScopes: false, IsSentByCaller: true, RegisteredBeforeCallerJoined: false),
        ["before joining"] = new(IsWithinScopes: true, IsSentByCaller: false, RegisteredBeforeCallerJoined: true),
    };

    [Theory]
    [InlineData("operator", Allowed, Allowed, Allowed)]
    [InlineData("owner", Allowed, Allowed, Allowed)]
    [InlineData("co-organiser", Allowed, Allowed, Allowed)]
    [InlineData("old session", SignInAgain, SignInAgain, Allowed)]
    [InlineData("reader", NotEditor, NotEditor, NotEditor)]
    [InlineData("partner", NotOrganiser, Allowed, NotOrganiser)]
    [InlineData("partner's reader", NotOrganiser, ForOthers, NotOrganiser)]
    [InlineData("invited", NotOrganiser, ForOthers, NotOrganiser)]
    [InlineData("funder", NotOrganiser, ForOthers, NotOrganiser)]
    [InlineData("public", NotOrganiser, ForOthers, NotOrganiser)]
    public void only_organisers_can_list_all_participants(
        string caller,
        string? list,
        string? entering,
        string? history
    )
    {
        ParticipantAccess access = new(activity, callers[caller]);

        Assert.Equal(list, access.ListParticipantsRefusal?.Code);
        Assert.Equal(entering, access.RegisterByNameRefusal?.Code);
        Assert.Equal(history, access.WaitlistHistoryRefusal?.Code);
        Assert.Equal(caller == "partner", access.ListsOnlyOwnEntries);
    }

    [Theory]
    [InlineData("operator", "signed up", "All", Allowed)]
    [InlineData("owner", "signed up", "All", Allowed)]
    [InlineData("co-organiser", "signed up", "All", Allowed)]
    [InlineData("co-organiser", "before joining", "None", "registration.from_before")]
    [InlineData("writing key", "sent by caller", "None", Allowed)]
    [InlineData("writing key", "sent by another key", "no seat", "registration.not_found")]
    [InlineData("partner", "sent by caller", "AsSent", Allowed)]
    [InlineData("partner", "sent by another key", "no seat", ForOthers)]
    [InlineData("partner", "signed up", "no seat", ForOthers)]
    [InlineData("partner's reader", "sent by caller", "no seat", ForOthers)]
    [InlineData("funder", "sent by caller", "no seat", ForOthers)]
    [InlineData("reader", "signed up", "no seat", NotEditor)]
    [InlineData("invited", "signed up", "no seat", ForOthers)]
    [InlineData("public", "signed up", "no seat", ForOthers)]
    public void visible_details_depend_on_the_callers_role_and_on_who_registered_the_person(
        string caller,
        string person,
        string sees,
        string? correcting
    )
    {
        ParticipantAccess access = new(activity, callers[caller]);
        var relation = relations[person];

        Assert.Equal(
            sees,
            access.CanManageSeat(relation) ? access.VisibleDetailsFor(relation, Noon).ToString() : "no seat"
        );
        Assert.Equal(correcting, access.CheckCanEditDetails(Id(1), relation)?.Code);
    }

    [Fact]
    public void a_later_organiser_sees_names_from_midnight_unless_the_activity_is_halted()
    {
        var midnight = Starts.AddHours(-9);
        var relation = relations["before joining"];
        ParticipantAccess access = new(activity, Editor(Kbt));
        ParticipantAccess ofHalted = new(activity.Halted(), Editor(Kbt));

        Assert.Equal(ParticipantDetailVisibility.None, access.VisibleDetailsFor(relation, midnight.AddSeconds(-1)));
        Assert.Equal(ParticipantDetailVisibility.Name, access.VisibleDetailsFor(relation, midnight));
        Assert.Equal(ParticipantDetailVisibility.None, ofHalted.VisibleDetailsFor(relation, midnight));
    }

    [Fact]
    public void an_outsider_gets_not_found_for_a_draft()
    {
        ParticipantAccess access = new(Proposed, Editor(Bikuben) with { IsOldSession = true });

        Assert.All(
            [
                access.ListParticipantsRefusal,
                access.RegisterByNameRefusal,
                access.OrganiserActionRefusal,
                access.OwnRegistrationRefusal,
                access.WaitlistHistoryRefusal,
            ],
            it => Assert.Equal(ActivityRefusals.NotFound, it)
        );
    }
}
