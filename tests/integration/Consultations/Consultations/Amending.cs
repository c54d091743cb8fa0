using NetworkBackend.Consultations;
using static NetworkBackend.Tests.TestCaller;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Consultations;

/// <summary>Amendments and comments through the whole silo, on both databases.</summary>
[Trait("Size", "long")]
public class Amending
{
    private const string Text = "Vi støtter forslaget. Vi ber om mer tid. Vi takker.\n";
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly OrganisationId[] centres = [new("kbt"), new("varres"), new("bikuben")];

    [Theory, OnDatabases]
    public async Task an_accepted_amendment_is_merged_with_later_edits_and_a_colliding_one_is_refused(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database);
        var consultation = await Begun(silo.Grains, new("con-aaaaaaaaaaaa"));
        var (beside, inTheWay, twice) = (
            await Propose(consultation, "mer tid", "god tid"),
            await Propose(consultation, "støtter", "liker"),
            await Propose(consultation, "mer tid", "god tid")
        );

        await consultation
            .WriteSection(
                Does(centres[1]),
                1,
                1,
                new("En", Text.Replace("støtter", "avviser", StringComparison.Ordinal), null),
                none
            )
            .Succeeds();
        var preview = (await consultation.GetAmendment(Editor(centres[0]), beside, none)).Value!.IfAccepted;
        Assert.StartsWith("Vi avviser", preview[0].Text, StringComparison.Ordinal);
        var outdated = await consultation.AcceptAmendment(
            Does(centres[0]),
            new AmendmentAcceptance(beside, 1, Text: null, Confirmed: []),
            none
        );
        Assert.Equal("verdict.text_changed", outdated.Refusal?.Code);
        var accepted = (
            await consultation.AcceptAmendment(
                Does(centres[0]),
                new AmendmentAcceptance(beside, BasedOn: null, Text: null, Confirmed: []),
                none
            )
        ).Value!;

        Assert.Equal(AmendmentState.Accepted, accepted.Amendment.State);
        Assert.Equal("Vi avviser forslaget. Vi ber om god tid. Vi takker.\n", await Now(consultation));
        AmendmentAcceptance withoutVersion = new(inTheWay, BasedOn: null, "Egne ord.", Confirmed: []);
        var reworded = await consultation.AcceptAmendment(Does(centres[0]), withoutVersion, none);
        Assert.Equal("amendment.no_version", reworded.Refusal?.Code);
        var refused = await consultation.AcceptAmendment(
            Does(centres[0]),
            new AmendmentAcceptance(inTheWay, BasedOn: null, Text: null, Confirmed: []),
            none
        );
        Assert.Equal("amendment.collides", refused.Refusal?.Code);
        var collision = (await consultation.GetAmendment(Editor(centres[2]), inTheWay, none)).Value!.Collision!;
        Assert.Equal(("Vi støtter forslaget.", "Vi avviser forslaget."), (collision.Wanted, collision.Now));
        Assert.Equal(
            "amendment.decided",
            (
                await consultation.AcceptAmendment(
                    Does(centres[0]),
                    new AmendmentAcceptance(beside, BasedOn: null, Text: null, Confirmed: []),
                    none
                )
            )
                .Refusal
                ?.Code
        );

        // Somebody did the same: it is accepted, and the text stays as it is.
        Assert.Equal(
            AmendmentState.Accepted,
            (
                await consultation.AcceptAmendment(
                    Does(centres[0]),
                    new AmendmentAcceptance(twice, BasedOn: null, Text: null, Confirmed: []),
                    none
                )
            )
                .Value!
                .Amendment
                .State
        );
        Assert.Equal(3, (await consultation.GetSection(Editor(centres[0]), 1, none)).Value!.Section.Version);
        var rejected = (
            await consultation.RejectAmendment(Does(centres[0]), inTheWay, "Det står bedre nå", none)
        ).Value!;
        Assert.Equal(
            (AmendmentState.Rejected, "Det står bedre nå\n"),
            (rejected.Amendment.State, rejected.Amendment.Reason)
        );
        Assert.Equal(
            [1, 3],
            (await consultation.ListAmendments(Editor(centres[2]), AmendmentState.Accepted, 0, 10, none)).Value!.Select(
                it => it.Id
            )
        );
    }

    /// <summary>Others would be asked to solve what they may not.</summary>
    [Theory, OnDatabases]
    public async Task a_collision_is_reported_only_to_callers_allowed_to_accept_the_amendment(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database);
        var consultation = await Begun(silo.Grains, new("con-aaaaaaaaaaaa"));
        var inTheWay = await Propose(consultation, "støtter", "liker");
        SectionText narrowed = new("En", Text.Replace("støtter", "avviser", StringComparison.Ordinal), [centres[1]]);
        await consultation.WriteSection(Does(centres[0]), 1, 1, narrowed, none).Succeeds();

        Assert.Equal(
            "amendment.collides",
            (
                await consultation.AcceptAmendment(
                    Does(centres[1]),
                    new AmendmentAcceptance(inTheWay, BasedOn: null, Text: null, Confirmed: []),
                    none
                )
            )
                .Refusal
                ?.Code
        );
        Assert.Equal(
            "section.not_contributor",
            (
                await consultation.AcceptAmendment(
                    Does(centres[2]),
                    new AmendmentAcceptance(inTheWay, BasedOn: null, Text: null, Confirmed: []),
                    none
                )
            )
                .Refusal
                ?.Code
        );
        Command byReader = new(Editor(centres[1]) with { Role = Role.Reader }, "reader", "");
        Assert.Equal(
            "role.editor_required",
            (
                await consultation.AcceptAmendment(
                    byReader,
                    new AmendmentAcceptance(inTheWay, BasedOn: null, Text: null, Confirmed: []),
                    none
                )
            )
                .Refusal
                ?.Code
        );
        await consultation.AbandonResponse(Does(centres[0]), "Ble for sent", none).Succeeds();
        Assert.Equal(
            "response.not_discussed",
            (
                await consultation.AcceptAmendment(
                    Does(centres[1]),
                    new AmendmentAcceptance(inTheWay, BasedOn: null, Text: null, Confirmed: []),
                    none
                )
            )
                .Refusal
                ?.Code
        );
    }

    [Theory, OnDatabases]
    public async Task two_amendments_give_the_same_text_in_either_order(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database);
        List<string> texts = [];
        foreach (var (id, first, second) in new[] { ("con-aaaaaaaaaaaa", 1, 2), ("con-bbbbbbbbbbbb", 2, 1) })
        {
            var consultation = await Begun(silo.Grains, new(id));
            await Propose(consultation, "Vi ber", "Vi ber og ber");
            await Propose(consultation, "Vi takker", "", insertAtEnd: " mye");
            foreach (var one in new[] { first, second })
            {
                await consultation
                    .AcceptAmendment(
                        Does(centres[0]),
                        new AmendmentAcceptance(one, BasedOn: null, Text: null, Confirmed: []),
                        none
                    )
                    .Succeeds();
            }

            texts.Add(await Now(consultation));
        }

        Assert.Equal(texts[0], texts[1]);
        Assert.Equal("Vi støtter forslaget. Vi ber og ber om mer tid. Vi takker mye.\n", texts[0]);
    }

    [Theory, OnDatabases]
    public async Task concurrent_acceptances_apply_an_amendment_once_and_lose_no_edit(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database);
        var consultation = await Begun(silo.Grains, new("con-aaaaaaaaaaaa"));
        var amendment = await Propose(consultation, "mer tid", "god tid");
        var accepting = Task.WhenAll(
            Enumerable
                .Range(0, 6)
                .Select(_ =>
                    consultation.AcceptAmendment(
                        Does(centres[0]),
                        new AmendmentAcceptance(amendment, BasedOn: null, Text: null, Confirmed: []),
                        none
                    )
                )
        );
        var writing = consultation.WriteSection(Does(centres[1]), 1, 1, new("En", $"Innledning. {Text}", null), none);

        var outcomes = await accepting;
        var written = (await writing).Succeeded;

        Assert.Single(outcomes, it => it.Succeeded);
        Assert.All(outcomes.Where(it => !it.Succeeded), it => Assert.Equal("amendment.decided", it.Refusal!.Code));
        Assert.Equal(
            $"{(written ? "Innledning. " : "")}{Text.Replace("mer tid", "god tid", StringComparison.Ordinal)}",
            await Now(consultation)
        );
    }

    [Theory, OnDatabases]
    public async Task comments_form_threads_and_a_reply_reopens_a_resolved_thread(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database);
        var consultation = await Begun(silo.Grains, new("con-aaaaaaaaaaaa"));
        Assert.Equal(
            1,
            (await consultation.AddComment(Does(centres[1]), new NewComment(1, null, "Er vi enige?"), none)).Value!.Id
        );
        var again = Does(centres[2]);
        var answer = (await consultation.AddComment(again, new NewComment(1, 1, "Ja."), none)).Value!;
        Assert.Equal((2, (int?)1, "Ja.\n"), (answer.Id, answer.Thread, answer.Text));
        Assert.Equal(2, (await consultation.AddComment(again, new NewComment(1, 1, "Ja."), none)).Value!.Id);
        Assert.Equal(
            "comment.no_open_thread",
            (await consultation.AddComment(Does(centres[2]), new NewComment(1, 2, "Svar på svar"), none)).Refusal?.Code
        );
        Assert.Equal(
            "comment.not_found",
            (await consultation.AddComment(Does(centres[2]), new NewComment(1, 7, "Hvor?"), none)).Refusal?.Code
        );
        Assert.NotNull((await consultation.ResolveThread(Does(centres[0]), 1, none)).Value!.Resolved);
        Assert.Equal(
            "comment.no_open_thread",
            (await consultation.ResolveThread(Does(centres[0]), 1, none)).Refusal?.Code
        );

        await consultation.AddComment(Does(centres[2]), new NewComment(1, 1, "En ting til"), none).Succeeds();

        var comments = (await consultation.ListComments(Editor(centres[0]), 1, 0, 10, none)).Value!;
        Assert.Equal([1, 2, 3], comments.Select(it => it.Id));
        Assert.Null(comments[0].Resolved);
    }

    private static async Task<IConsultationGrain> Begun(IGrainFactory grains, ConsultationId id)
    {
        foreach (var centre in centres)
        {
            Command byOperator = new(Caller.System, Guid.NewGuid().ToString(), "");
            await grains
                .Centre(centre)
                .SaveProfile(
                    byOperator,
                    new(NetworkBackend.Centres.CentreKind.Regional, centre.Value, null, null, null, null, [], [], null),
                    none
                )
                .Succeeds();
        }

        var consultation = grains.Consultation(id);
        ConsultationProfile profile = new("NOU 2026: 1", "Departementet", null, [], []);
        await consultation
            .Create(
                Does(centres[0]),
                new(centres[0], profile, new(TestClock.Now.AddDays(200), null), PlanRule.Usual),
                none
            )
            .Succeeds();
        await consultation.Open(Does(centres[0]), none).Succeeds();
        NewResponse response = new(
            centres[0],
            [.. centres],
            "nb",
            new(2, [], IfMissed.DoNotSubmit),
            false,
            [new("En", Text, null)]
        );
        await consultation.BeginResponse(Does(centres[0]), response, none).Succeeds();
        return consultation;
    }

    /// <summary>Suggests to put something in the place of words of the first version, or after them.</summary>
    private static async Task<int> Propose(
        IConsultationGrain consultation,
        string words,
        string instead,
        string? insertAtEnd = null
    )
    {
        var from = Text.IndexOf(words, StringComparison.Ordinal);
        ProposedAmendment amendment = insertAtEnd is null
            ? new(1, from, from + words.Length, instead)
            : new(1, from + words.Length, from + words.Length, insertAtEnd);
        var outcome = await consultation.ProposeAmendment(Does(centres[2]), 1, amendment, none);
        Assert.True(outcome.Succeeded, outcome.Refusal?.Code);
        return outcome.Value.Amendment.Id;
    }

    private static async Task<string> Now(IConsultationGrain consultation) =>
        (await consultation.GetSection(Editor(centres[0]), 1, none)).Value!.Text;

    private static Command Does(OrganisationId organisation) =>
        new(Leader(organisation), Guid.NewGuid().ToString(), "");
}
