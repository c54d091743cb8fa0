using NetworkBackend.Activities;
using NetworkBackend.Centres;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Tests.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.DeclaredTexts;

public class DerivingFromDeclarations
{
    private static readonly CentreProfile house = new(
        CentreKind.Local,
        "Huset",
        Summary: null,
        Place: null,
        Region: null,
        Site: null,
        [],
        [],
        Board: null
    );

    [Fact]
    public void a_changed_text_above_its_limit_is_refused_but_an_unchanged_one_is_accepted() =>
        Assert.All(CentreProfileFields.All, field =>
        {
            var fitting = field.With(house, new('x', field.MaxLength));
            var tooLong = field.With(house, new('x', field.MaxLength + 1));
            Assert.Null(CentreProfileFields.All.Check(fitting, house));
            Assert.Equal("text.too_long", CentreProfileFields.All.Check(tooLong, fitting)?.Code);
            Assert.Null(CentreProfileFields.All.Check(tooLong, tooLong));
        });

    [Fact]
    public void a_list_above_its_limit_can_shrink_but_not_grow()
    {
        static CentreProfile WithValues(int count) =>
            CentreProfileFields.Values.With(house, string.Join('\n', Enumerable.Range(0, count)));
        Assert.Null(CentreProfileFields.All.Check(WithValues(100)));
        Assert.Null(CentreProfileFields.All.Check(WithValues(101), WithValues(102)));
        Assert.Equal("text.too_many", CentreProfileFields.All.Check(WithValues(102), WithValues(101))?.Code);
    }

    [Fact]
    public void a_missing_nested_record_is_created_only_when_a_text_is_set()
    {
        Assert.Null(CentreProfileFields.All.Erase(house).Board);
        Assert.Equal(new(Telephone: "116 123"), CentreProfileFields.ContactTelephone.With(house, "116 123").Contact);
    }

    [Fact]
    public void omitted_tags_are_kept_and_emptied_tags_are_removed()
    {
        var tagged = Propose(Conference with { Profile = ActivityProfileFields.Tags.With(Profile, " tur \n\ntur") });
        var storedProfile = tagged.Facts!.Profile;
        Assert.Equal("tur", ActivityProfileFields.Tags.Get(storedProfile));
        Assert.Equal("so", OutcomeCode(tagged.Change(ActivityChange.None with { Profile = Profile })));
        Assert.Equal(
            Profile,
            tagged
                .After(
                    tagged.Change(
                        ActivityChange.None with
                        {
                            Profile = ActivityProfileFields.Tags.With(storedProfile, ""),
                        }
                    )
                )
                .Facts!.Profile
        );
    }

    [Fact]
    public void an_activitys_summary_welcome_or_reason_above_2000_characters_is_refused()
    {
        string text = new('x', 2001);
        Assert.Equal(
            "text.too_long",
            OutcomeCode(Opened.Change(ActivityChange.None with { Profile = Profile with { Summary = text } }))
        );
        Assert.Equal("text.too_long", OutcomeCode(Opened.Change(ActivityChange.None with { Welcome = text })));
        Assert.Equal("text.too_long", OutcomeCode(Opened.Reshape(To(ActivityShape.Cancelled) with { Reason = text })));
    }
}
