using NetworkBackend.Consultations;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class SigningAResponse
{
    [Fact]
    public void only_a_leader_of_a_party_can_sign_for_that_party()
    {
        var verdict = Signing.VerdictOf(Varres);
        Assert.Equal(
            "role.leader_required",
            OutcomeCode(Signing.Response.GiveVerdict(WorkContext(Editor(Varres)), verdict, null))
        );
        Assert.Equal(
            "verdict.not_your_centre",
            OutcomeCode(Signing.Response.GiveVerdict(WorkContext(Leader(Kbt)), verdict, null))
        );
        Assert.Equal(
            "response.not_found",
            OutcomeCode(
                Signing.Response.GiveVerdict(WorkContext(Leader(Sagatun)), verdict with { Centre = Sagatun }, null)
            )
        );
        Assert.Equal(
            "verdict.not_taking_part",
            OutcomeCode(
                Signing.Response.GiveVerdict(WorkContext(Caller.System), verdict with { Centre = Sagatun }, null)
            )
        );
        Assert.Equal("yes", OutcomeCode(Signing.Judge(verdict)));
    }

    [Fact]
    public void a_signature_must_name_the_current_hash_of_every_signed_section()
    {
        var verdict = Signing.VerdictOf(Varres);
        Assert.Equal("verdict.not_read", OutcomeCode(Signing.Judge(verdict with { Read = [verdict.Read[0]] })));
        Assert.Equal(
            "verdict.text_changed",
            OutcomeCode(Signing.Judge(verdict with { Read = [verdict.Read[0], new(2, 1, new string('0', 64))] }))
        );
        Assert.Equal(
            "yes",
            OutcomeCode(
                Signing.Judge(verdict with { Verdict = Verdict.SignExcept, Except = [2], Read = [verdict.Read[0]] })
            )
        );
    }

    [Theory]
    [InlineData(Verdict.SignExcept, new int[0], null, "verdict.no_exception")]
    [InlineData(Verdict.SignExcept, new[] { 3 }, null, "section.not_found")]
    [InlineData(Verdict.SignExcept, new[] { 1, 2 }, null, "verdict.all_excepted")]
    [InlineData(Verdict.Sign, new[] { 1 }, null, "verdict.exceptions_of_nothing")]
    [InlineData(Verdict.Dissent, new int[0], null, "verdict.no_dissent_text")]
    [InlineData(Verdict.Dissent, new int[0], "Vi er uenige.", "yes")]
    [InlineData(Verdict.Abstain, new int[0], "Vi står utenfor.", "verdict.words_of_nothing")]
    [InlineData(Verdict.NoComment, new int[0], null, "yes")]
    public void the_exceptions_and_text_of_a_verdict_must_fit_its_kind(
        Verdict verdict,
        int[] except,
        string? text,
        string outcome
    ) => Assert.Equal(outcome, OutcomeCode(Signing.Judge(Signing.VerdictOf(Varres, verdict, [.. except]), text)));

    [Fact]
    public void a_verdict_before_signing_begins_is_refused() =>
        Assert.Equal("response.not_signing", OutcomeCode(Begun.Judge(Begun.VerdictOf(Varres))));

    [Fact]
    public void repeating_the_same_verdict_changes_nothing() =>
        Assert.Equal("so", OutcomeCode(Signing.Signed(Varres).Judge(Signing.VerdictOf(Varres))));

    [Fact]
    public void a_signature_lapses_only_on_the_section_that_changed()
    {
        var signed = Signing.Signed(Varres).After(Signing.Judge(Signing.VerdictOf(Bikuben, Verdict.SignExcept, 2)));
        var reopened = signed.After(it => it.Reopen(WorkContext(Editor(Kbt)), "Feil tall", "hash"));
        Assert.All(reopened.Response.Verdicts, it => Assert.Empty(it.LapsedSections(reopened.Response.Sections)));
        var changed = reopened.After(reopened.Write(Kbt, 2, "Vi har store innvendinger."));
        Assert.Equal(
            [2],
            changed
                .Response.Verdicts.Single(it => it.Centre == Varres)
                .LapsedSections(changed.Response.Sections)
                .AsEnumerable()
        );
        Assert.Empty(
            changed.Response.Verdicts.Single(it => it.Centre == Bikuben).LapsedSections(changed.Response.Sections)
        );
    }

    /// <summary>Where a title could break a line, the same bytes could be another title with another text.</summary>
    [Theory]
    [InlineData("En\nTo")]
    [InlineData("En\u2028To")]
    [InlineData("En\u2029To")]
    [InlineData("En\u0085To")]
    [InlineData("En\tTo")]
    [InlineData(" ")]
    public void a_section_title_that_is_not_one_line_is_refused(string title)
    {
        var section = ResponseTexts.PrepareSection(1, new(title, "Tekst.", null)).Value?.Section;
        Assert.Equal(
            "section.no_title",
            OutcomeCode(Begun.Response.WriteSection(WorkContext(Editor(Kbt)), 1, section!))
        );
    }

    [Fact]
    public void the_section_hash_is_the_sha256_of_the_normalised_title_and_text()
    {
        var section = ResponseTexts.PrepareSection(1, new(" Innledning ", "Vi støtter det. \r\n", null)).Value?.Section;
        var bytes = System.Text.Encoding.UTF8.GetBytes("Innledning\n\nVi støtter det.\n");
        Assert.Equal(Convert.ToHexStringLower(System.Security.Cryptography.SHA256.HashData(bytes)), section!.Hash);
    }

    [Fact]
    public void a_signature_lapses_on_a_section_with_a_new_title()
    {
        var reopened = Signing.Signed(Varres).After(it => it.Reopen(WorkContext(Editor(Kbt)), "Feil tittel", "hash"));
        var renamed = ResponseTexts
            .PrepareSection(2, new("Helt andre innvendinger", "Vi har innvendinger.", null))
            .Value?.Section;
        var changed = reopened.After(it => it.WriteSection(WorkContext(Editor(Kbt)), 1, renamed!));
        Assert.Equal([2], changed.Response.Verdicts[0].LapsedSections(changed.Response.Sections).AsEnumerable());
    }

    [Fact]
    public void a_lapsed_signature_is_valid_again_when_the_text_is_reverted()
    {
        var reopened = Signing.Signed(Varres).After(it => it.Reopen(WorkContext(Editor(Kbt)), "Feil tall", "hash"));
        var changed = reopened.After(reopened.Write(Kbt, 2, "Noe annet."));
        Assert.NotEmpty(changed.Response.Verdicts[0].LapsedSections(changed.Response.Sections));
        var back = changed.After(changed.Write(Kbt, 2, "Vi har innvendinger."));
        Assert.Equal(3, back.Response.Sections[1].Version);
        Assert.Empty(back.Response.Verdicts[0].LapsedSections(back.Response.Sections));
    }

    [Fact]
    public void a_signature_does_not_cover_a_section_added_later()
    {
        var reopened = Signing.Signed(Varres).After(it => it.Reopen(WorkContext(Editor(Kbt)), "Mer å si", "hash"));
        var longer = reopened.After(it => it.WriteSection(WorkContext(Editor(Kbt)), 0, Section(3, "Og en ting til.")));
        Assert.Equal([3], longer.Response.Verdicts[0].LapsedSections(longer.Response.Sections).AsEnumerable());
    }
}

public class TheQuorum
{
    [Fact]
    public void a_response_is_ready_when_all_have_answered_and_enough_have_signed()
    {
        Assert.Equal(ResponseState.Signing, Signing.Signed(Kbt, Varres).Response.State);
        Assert.Equal(ResponseState.Ready, Signing.Signed(Kbt, Varres, Bikuben).Response.State);
    }

    [Fact]
    public void signing_continues_after_a_dissent()
    {
        var no = Signing.After(Signing.Judge(Signing.VerdictOf(Bikuben, Verdict.Dissent), "Vi er uenige."));
        Assert.Equal(ResponseState.Signing, no.Response.State);
        Assert.Equal(ResponseState.Ready, no.Signed(Kbt, Varres).Response.State);
    }

    [Fact]
    public void withdrawing_a_needed_signature_returns_a_ready_response_to_signing()
    {
        var ready = Signing.After(Signing.Judge(Signing.VerdictOf(Bikuben, Verdict.Abstain))).Signed(Kbt, Varres);
        Assert.Equal(ResponseState.Ready, ready.Response.State);
        Assert.Equal(
            ResponseState.Signing,
            ready.After(ready.Judge(ready.VerdictOf(Varres, Verdict.NoComment))).Response.State
        );
    }

    [Fact]
    public void the_quorum_is_missed_without_a_required_signer()
    {
        var must = Begin(new(1, [Varres], IfMissed.DoNotSubmit)).After(it => it.BeginSigning(WorkContext(Editor(Kbt))));
        Assert.Equal("response.not_ready", OutcomeCode(must.Signed(Kbt, Bikuben).Submit()));
        Assert.Equal("yes", OutcomeCode(must.Signed(Varres).Submit()));
    }

    [Theory]
    [InlineData(0, new string[0], IfMissed.DoNotSubmit, "response.quorum_out_of_reach")]
    [InlineData(4, new string[0], IfMissed.DoNotSubmit, "response.quorum_out_of_reach")]
    [InlineData(1, new[] { "sagatun" }, IfMissed.DoNotSubmit, "response.must_sign_not_there")]
    [InlineData(1, new string[0], IfMissed.None, "response.no_if_missed")]
    public void an_unreachable_or_incomplete_quorum_rule_is_refused(
        int atLeast,
        string[] mustSign,
        IfMissed ifMissed,
        string code
    )
    {
        NewResponse response = new(
            Kbt,
            [Varres, Bikuben],
            "nb",
            new(atLeast, [.. mustSign.Select(it => new NetworkBackend.Members.OrganisationId(it))], ifMissed),
            false,
            []
        );
        Assert.Equal(code, OutcomeCode(Opened.Response.Begin(Editor(Kbt), Opened, response, NothingMissing, [], Noon)));
    }
}
