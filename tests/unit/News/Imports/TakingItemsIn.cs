using NetworkBackend.Imports;
using NetworkBackend.Sources;

namespace NetworkBackend.Tests.Imports;

/// <summary>
/// What a centre's intake decides by itself: what is proposed once and never again, and who may say no.
/// </summary>
public class TakingItemsIn
{
    private static readonly OrganisationId kbt = new("kbt");
    private static readonly SourceId source = new("src-a");
    private static readonly MergePair pair = new(new("upd-imported"), new("upd-own"));
    private static readonly CentreNewsImports proposed = After(
        CentreNewsImports.None,
        CentreNewsImports.None.ProposeMerge(pair, source)
    );

    [Fact]
    public void an_item_whose_keys_are_all_known_records_no_event() =>
        Assert.Empty(CentreNewsImports.RecordRecognisedItem(pair.Imported, source, []).Events);

    [Fact]
    public void a_duplicate_pair_is_proposed_only_once() =>
        Assert.Equal(
            (1, 0),
            (
                CentreNewsImports.None.ProposeMerge(pair, source).Events.Length,
                proposed.ProposeMerge(pair, source).Events.Length
            )
        );

    [Fact]
    public void a_pair_that_was_dismissed_is_never_proposed_again()
    {
        var dismissed = After(proposed, proposed.Dismiss(As(Role.Editor, "kbt"), kbt, pair));
        Assert.Empty(dismissed.Proposed);
        Assert.Empty(dismissed.ProposeMerge(pair, source).Events);
        Assert.Equal(Decision.AlreadySo, dismissed.Dismiss(As(Role.Editor, "kbt"), kbt, pair));
    }

    [Fact]
    public void merging_the_same_update_into_another_target_is_a_new_proposal() =>
        Assert.Single(proposed.ProposeMerge(pair with { Into = new("upd-third") }, source).Events);

    [Theory]
    [InlineData("kbt", Role.Editor, null)]
    [InlineData("kbt", Role.Leader, null)]
    [InlineData("kbt", Role.Reader, "role.editor_required")]
    [InlineData("varres", Role.Leader, "proposal.not_found")]
    public void only_the_centres_editors_can_dismiss_a_duplicate_proposal(
        string organisation,
        Role role,
        string? code
    ) => Assert.Equal(code, proposed.Dismiss(As(role, organisation), kbt, pair).Refusal?.Code);

    [Fact]
    public void dismissing_a_pair_that_was_never_proposed_is_not_found() =>
        Assert.Equal(
            "proposal.not_found",
            proposed.Dismiss(As(Role.Editor, "kbt"), kbt, new(pair.Into, pair.Imported)).Refusal?.Code
        );

    private static Caller As(Role role, string organisation) => TestCaller.As(role, new(organisation));

    private static CentreNewsImports After(CentreNewsImports intake, Decision<NewsImportEvent> decision) =>
        decision.Events.Aggregate(intake, (it, change) => it.With(change));
}
