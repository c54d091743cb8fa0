using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Activities;
using NetworkBackend.Minutes;
using static NetworkBackend.Tests.Minutes.Example;

namespace NetworkBackend.Tests.Minutes;

public class WritingWhatCameOfIt
{
    private static readonly PartId question = PartId.OfQuestion(1);
    private static readonly PartId table = PartId.OfTable(1, 3);
    private static readonly ActivityMinutes asked = ActivityMinutes.None.After(it =>
        it.WritePart(Organiser, 0, Text(question, "Hva er mulig hos oss?", ""))
    );

    [Fact]
    public void only_organisers_can_write_the_proceedings()
    {
        Assert.Equal(
            "activity.not_organiser",
            OutcomeCode(asked.WritePart(Participant, 1, Text(question, "Hva?", "")))
        );
        Assert.Equal(
            "activity.not_organiser",
            OutcomeCode(asked.WritePart(Outsider, 7, Text(PartId.OfTable(9, 1), "Hva?", "")))
        );
    }

    [Fact]
    public void a_write_based_on_another_than_the_current_version_is_refused()
    {
        Assert.Equal(
            "precondition.failed",
            OutcomeCode(asked.WritePart(Organiser, 0, Text(question, "Hva ellers?", "")))
        );
        Assert.Equal(
            "precondition.failed",
            OutcomeCode(asked.WritePart(Organiser, 2, Text(question, "Hva ellers?", "")))
        );
        Assert.Equal("yes", OutcomeCode(asked.WritePart(Organiser, 1, Text(question, "Hva ellers?", ""))));
        Assert.Equal(
            2,
            asked.After(it => it.WritePart(Organiser, 1, Text(question, "Hva ellers?", ""))).FindPart(question)!.Version
        );
    }

    [Fact]
    public void writing_the_same_text_again_changes_nothing() =>
        Assert.Equal("so", OutcomeCode(asked.WritePart(Organiser, 1, Text(question, " Hva er mulig hos oss? ", "\n"))));

    [Fact]
    public void notes_of_a_group_table_are_refused_before_their_question_exists() =>
        Assert.Equal(
            "proceedings.no_question",
            OutcomeCode(ActivityMinutes.None.WritePart(Organiser, 0, Text(table, "Bord 3", "Mye.")))
        );

    [Fact]
    public void a_blank_or_multi_line_title_is_refused()
    {
        Assert.Equal(
            "proceedings.not_one_line",
            MinutesPart.NormaliseAndCreate(table, new("Bord\n3", ""), Noon).Refusal?.Code
        );
        Assert.Equal(
            "proceedings.not_one_line",
            MinutesPart.NormaliseAndCreate(table, new(" ", ""), Noon).Refusal?.Code
        );
    }

    [Fact]
    public void a_title_with_an_invalid_unicode_character_is_refused()
    {
        Assert.Equal(
            "text.unwritable",
            MinutesPart.NormaliseAndCreate(table, new("Bord \uFFFE", ""), Noon).Refusal?.Code
        );
        Assert.Equal(
            "text.unwritable",
            MinutesPart.NormaliseAndCreate(table, new("Bord \uD83D", ""), Noon).Refusal?.Code
        );
    }

    [Fact]
    public void a_text_above_200000_bytes_is_refused()
    {
        Assert.Null(MinutesPart.NormaliseAndCreate(table, new("Bord", new string('å', 99_999)), Noon).Refusal);
        Assert.Equal(
            "proceedings.too_long",
            MinutesPart.NormaliseAndCreate(table, new("Bord", new string('å', 100_000)), Noon).Refusal?.Code
        );
    }

    [Fact]
    public void the_hash_is_the_sha256_of_the_normalised_title_and_text() =>
        Assert.Equal(
            Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes("Bord 3\n\nMye.\n"))),
            Text(table, "Bord 3", "Mye.  \r\n\r\n").Hash
        );

    [Fact]
    public void parts_are_ordered_by_question_then_table_with_the_minutes_last()
    {
        PartId[] order =
        [
            question,
            PartId.OfTable(1, 2),
            PartId.OfTable(1, 10),
            PartId.OfQuestion(2),
            PartId.OfTable(2, 1),
            PartId.OfQuestion(10),
            PartId.Minutes,
        ];
        PartId[] written =
        [
            PartId.Minutes,
            PartId.OfQuestion(10),
            PartId.OfQuestion(2),
            question,
            PartId.OfTable(2, 1),
            PartId.OfTable(1, 10),
            PartId.OfTable(1, 2),
        ];
        var all = written.Aggregate(ActivityMinutes.None, (it, id) =>
            it.After(state => state.WritePart(Organiser, 0, Text(id, "T", "x")))
        );
        Assert.Equal(order, all.Parts.Select(it => it.Id));
    }

    [Fact]
    public void participants_and_outsiders_can_read_a_part_only_after_the_report()
    {
        Assert.All([Participant, Outsider], it =>
            Assert.Equal("proceedings.not_found", asked.FindVisible(question, it).Refusal?.Code)
        );
        Assert.All([Organiser, Outsider with { State = ActivityState.Reported }], it =>
            Assert.NotNull(asked.FindVisible(question, it).Part)
        );
        Assert.All([Organiser, Participant, Outsider], it =>
            Assert.Equal("proceedings.not_found", asked.FindVisible(table, it).Refusal?.Code)
        );
    }

    [Fact]
    public void the_group_work_list_omits_the_minutes_and_is_empty_for_others_before_the_report()
    {
        var all = asked
            .After(it => it.WritePart(Organiser, 0, Text(table, "Bord 3", "Mye.")))
            .After(it => it.WritePart(Organiser, 0, Text(PartId.Minutes, "Referat", "Alle.")));
        Assert.All([Organiser, Outsider with { State = ActivityState.Reported }], it =>
            Assert.Equal([question, table], all.VisibleGroupWork(it).Select(part => part.Id))
        );
        Assert.All([Participant, Outsider], it => Assert.Empty(all.VisibleGroupWork(it)));
    }

    [Fact]
    public void only_organisers_can_quote_a_part_before_the_report_and_everybody_afterwards()
    {
        Assert.Equal(asked.FindPart(question), asked.FindQuotable(question, Organiser).Part);
        var reader = Organiser with { NotArranging = CommonRefusals.NotAnEditor };
        Assert.Equal((null, CommonRefusals.NotAnEditor), asked.FindQuotable(question, reader));
        Assert.All([Participant, Outsider], it =>
            Assert.Equal("proceedings.not_found", asked.FindQuotable(question, it).Refusal?.Code)
        );
        Assert.All([Participant, Outsider], it =>
            Assert.NotNull(asked.FindQuotable(question, it with { State = ActivityState.Reported }).Part)
        );
        Assert.Equal("proceedings.not_found", asked.FindQuotable(table, Organiser).Refusal?.Code);
    }

    [Fact]
    public void only_organisers_can_read_the_report_until_the_activity_is_reported()
    {
        Assert.Null(ActivityMinutes.CheckReportVisible(Organiser));
        Assert.All([Participant, Outsider], it =>
            Assert.Equal("report.not_found", ActivityMinutes.CheckReportVisible(it)?.Code)
        );
        Assert.All([Participant, Outsider], it =>
            Assert.Null(ActivityMinutes.CheckReportVisible(it with { State = ActivityState.Reported }))
        );
    }

    [Fact]
    public void a_write_is_a_public_change_only_after_the_report()
    {
        Assert.False(
            Assert.IsType<PartWritten>(asked.WritePart(Organiser, 0, Text(table, "Bord", "x")).Events[0]).IsPublic
        );
        Assert.True(
            Assert
                .IsType<PartWritten>(
                    asked
                        .WritePart(Organiser with { State = ActivityState.Reported }, 0, Text(table, "Bord", "x"))
                        .Events[0]
                )
                .IsPublic
        );
    }

    [Theory]
    [InlineData("minutes"), InlineData("groupwork/1"), InlineData("groupwork/200/tables/200")]
    public void a_valid_part_id_is_parsed_unchanged(string text) => Assert.Equal(text, PartId.Parse(text, null).Value);

    [Theory]
    [
        InlineData(""),
        InlineData("groupwork"),
        InlineData("groupwork/0"),
        InlineData("groupwork/201"),
        InlineData("groupwork/01"),
        InlineData("groupwork/1/tables"),
        InlineData("Minutes")
    ]
    [
        InlineData("groupwork/1/tables/0"),
        InlineData("groupwork/1/tables/2/tables/3"),
        InlineData("groupwork/-1"),
        InlineData("groupwork/1/"),
        InlineData("groupwork/1/tables/03"),
        InlineData(null)
    ]
    public void an_invalid_part_id_is_rejected(string? text) => Assert.False(PartId.TryFrom(text, out _));
}
