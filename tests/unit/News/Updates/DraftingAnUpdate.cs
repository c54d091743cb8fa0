using NetworkBackend.Updates;
using static NetworkBackend.Tests.Updates.Example;

namespace NetworkBackend.Tests.Updates;

public class DraftingAnUpdate
{
    private static Decision<UpdateEvent> Decide(UpdateDraft draft, Caller? by = null, UpdateContext? context = null) =>
        Update.None.CreateDraft(by ?? Editor(Kbt), draft, HashesOf(draft.Content), context ?? NothingMissing, Noon);

    [Fact]
    public void a_key_without_the_scope_for_activities_quotes_minutes_as_the_public()
    {
        var forNews = Editor(Kbt) with { Scopes = ["updates.write"] };
        var forActivities = Editor(Kbt) with { Scopes = ["activities.write"] };
        Assert.Equal(Caller.Public, Update.AsReaderOfMinutes(forNews));
        Assert.Equal(forActivities, Update.AsReaderOfMinutes(forActivities));
    }

    [Fact]
    public void a_new_update_starts_as_a_draft() => Assert.Equal(UpdateState.Draft, Draft.State);

    [Fact]
    public void a_new_update_with_invitations_starts_as_inviting() =>
        Assert.Equal(UpdateState.Inviting, Inviting.State);

    [Fact]
    public void a_new_update_starts_at_revision_one() => Assert.Equal(1, Draft.Revision);

    [Fact]
    public void a_draft_holds_the_submitted_content() => Assert.Equal(HashesOf(Content), Draft.Hashes);

    [Fact]
    public void the_draft_event_does_not_contain_the_text() =>
        Assert.DoesNotContain(
            "Velkommen",
            JournalJson.Write(Decide(Written).Events.Single() as UpdateDrafted),
            StringComparison.Ordinal
        );

    [Fact]
    public void a_centre_listed_twice_is_invited_once() =>
        Assert.Equal(
            [Varres],
            Update
                .None.After(Decide(Written with { Invite = [Varres, Varres] }))
                .CoPublisherConsents.Select(it => it.Id)
        );

    [Fact]
    public void an_invited_centre_has_not_accepted_by_default() =>
        Assert.Equal([new(Varres, ConsentState.Invited)], Inviting.CoPublisherConsents.ToArray());

    [Fact]
    public void a_draft_is_in_no_feed() => Assert.Empty(Inviting.Feeds);

    [Fact]
    public void a_second_draft_with_the_same_id_is_refused()
    {
        var again = Draft.CreateDraft(Editor(Kbt), Written, HashesOf(Content), NothingMissing, Noon);
        Assert.Equal((UpdateRefusals.Exists, true), (again.Refusal, again.Events.IsEmpty));
    }

    [Fact]
    public void a_reader_cannot_create_a_draft() =>
        Assert.Equal(CommonRefusals.NotAnEditor, Decide(Written, Reader(Kbt)).Refusal);

    [Fact]
    public void an_editor_cannot_create_a_draft_for_another_centre() =>
        Assert.Equal(UpdateRefusals.NotTheOwner, Decide(Written, Editor(Bikuben)).Refusal);

    [Fact]
    public void a_draft_without_a_text_is_refused() =>
        Assert.Equal(UpdateRefusals.NoText, Decide(Written with { Content = Content with { Texts = [] } }).Refusal);

    [Theory]
    [InlineData("")]
    [InlineData(" \t")]
    public void a_draft_without_a_title_is_refused(string title) =>
        Assert.Equal(
            UpdateRefusals.NoTitle,
            Decide(Written with { Content = Content with { Texts = [new("nb", title, "Tekst")] } }).Refusal
        );

    [Fact]
    public void a_draft_with_an_empty_body_is_accepted() =>
        Assert.Null(Decide(Written with { Content = Content with { Texts = [new("nb", "Tittel", "")] } }).Refusal);

    [Theory]
    [InlineData("sv")]
    [InlineData("NB")]
    [InlineData("lettlest")]
    [InlineData("")]
    public void a_draft_in_an_unsupported_language_is_refused(string language) =>
        Assert.Equal(
            UpdateRefusals.UnknownLanguage,
            Decide(Written with { Content = Content with { Texts = [new(language, "Tittel", "")] } }).Refusal
        );

    [Fact]
    public void a_draft_can_have_a_text_in_every_supported_language() =>
        Assert.Null(
            Decide(
                Written with
                {
                    Content = Content with
                    {
                        Texts = [.. Update.SupportedLanguages.Select(it => new UpdateText(it, "Tittel", ""))],
                    },
                }
            ).Refusal
        );

    [Fact]
    public void a_draft_with_two_texts_in_one_language_is_refused() =>
        Assert.Equal(
            UpdateRefusals.LanguageTwice,
            Decide(
                Written with
                {
                    Content = Content with { Texts = [new("nb", "En", ""), new("nb", "To", "")] },
                }
            ).Refusal
        );

    [Fact]
    public void a_draft_with_an_unknown_topic_is_refused() =>
        Assert.Equal(
            UpdateRefusals.UnknownTopic,
            Decide(Written with { Content = Content with { Topics = ["hope", "luck"] } }).Refusal
        );

    [Fact]
    public void a_draft_can_have_all_five_recovery_topics() =>
        Assert.Null(
            Decide(
                Written with
                {
                    Content = Content with { Topics = ["belonging", "identity", "hope", "empowerment", "meaning"] },
                }
            ).Refusal
        );

    [Fact]
    public void a_draft_that_invites_its_owner_is_refused() =>
        Assert.Equal(UpdateRefusals.OwnerInvited, Decide(Written with { Invite = [Kbt] }).Refusal);

    [Fact]
    public void a_draft_whose_owner_is_not_a_centre_is_refused() =>
        Assert.Equal(
            UpdateRefusals.OwnerCannotPublish,
            Decide(Written, context: NothingMissing with { NonCentres = [Kbt] }).Refusal
        );

    [Fact]
    public void inviting_an_organisation_that_is_not_a_centre_is_refused() =>
        Assert.Equal(
            UpdateRefusals.NotCentres("ks, napha"),
            Decide(
                Written with
                {
                    Invite = [Varres],
                },
                context: NothingMissing with
                {
                    NonCentres = [new("ks"), new("napha")],
                }
            ).Refusal
        );

    [Theory]
    [InlineData("a\nb")]
    [InlineData("a\tb")]
    public void a_draft_with_a_multi_line_title_is_refused(string title) =>
        Assert.Equal(
            UpdateRefusals.TitleOfSeveralLines,
            Decide(Written with { Content = Content with { Texts = [new("nb", title, "Tekst")] } }).Refusal
        );

    [Fact]
    public void a_draft_for_a_network_that_the_owner_is_not_in_is_refused() =>
        Assert.Equal(
            "update.not_a_member",
            Decide(
                Written,
                context: NothingMissing with
                {
                    NetworksOwnerHasNotJoined = [new("knutepunkt")],
                }
            ).Refusal?.Code
        );

    [Fact]
    public void a_draft_for_a_closed_network_is_refused() =>
        Assert.Equal(
            "network.closed",
            Decide(Written, context: NothingMissing with { ClosedNetworks = [new("knutepunkt")] }).Refusal?.Code
        );

    [Fact]
    public void a_draft_for_an_unknown_network_is_refused() =>
        Assert.Equal(
            UpdateRefusals.UnknownNetworks("nowhere"),
            Decide(Written, context: NothingMissing with { UnknownNetworks = [new("nowhere")] }).Refusal
        );

    [Fact]
    public void an_editor_cannot_backdate_a_draft() =>
        Assert.Equal(
            UpdateRefusals.BackdatingNotAllowed,
            Decide(Written with { FirstPublished = Noon.AddYears(-1) }).Refusal
        );

    [Fact]
    public void the_operator_can_backdate_a_draft() =>
        Assert.Equal(
            Noon.AddYears(-1),
            Update.None.After(Decide(Written with { FirstPublished = Noon.AddYears(-1) }, Caller.System)).FirstPublished
        );
}
