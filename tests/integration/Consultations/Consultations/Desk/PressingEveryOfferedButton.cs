using System.Globalization;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using NetworkBackend.Consultations;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Monitoring;

namespace NetworkBackend.Tests.Consultations.Desk;

/// <summary>No button on the pages of a joint text is refused. Each is pressed on a text of its own.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class PressingEveryOfferedButton(RunningGateway gateway)
{
    private const string GoOn = "Dette kan stå, gå videre";
    private const string OnlyStaffConfirm = "Bare en som er logget inn med sitt eget navn";

    [Fact]
    public async Task an_operator_can_correct_but_not_confirm_personal_data_in_a_joint_text()
    {
        var lead = await gateway.CreateCentre();
        StagedJointText texts = new(gateway, new(lead), new(await gateway.CreateCentre()));
        using var staff = await SignedInOperator.OpenBrowser(gateway);
        await staff.Open($"/desk/{lead}/svar/{await texts.Create(TextStage.Discussed)}");
        Assert.DoesNotContain(ButtonsOf(staff), it => it.Value == "signering");

        await staff.Open($"/desk/{lead}/svar/{await texts.Create(TextStage.Asked)}/del/1");
        await staff.Press(ButtonsOf(staff)[0], [("tekst-del", "Ring 912 34 567.")]);

        staff.Shows(OnlyStaffConfirm);
        staff.ShowsNo(GoOn);
        await ReturnToText(staff);
        Assert.Contains("Ring 912 34 567.", staff.Page.QuerySelector("[name=tekst-del]")!.TextContent);
    }

    [Fact]
    public async Task every_offered_button_succeeds_while_the_finished_file_awaits_sending() =>
        await PressAll(gateway, JointTextKind.Response, isLate: false, [TextStage.FileFixed]);

    internal static async Task PressAll(RunningGateway gateway, JointTextKind kind, bool isLate, TextStage[] stages)
    {
        var lead = await gateway.CreateCentre();
        var party = await gateway.CreateCentre();
        var outsider = await gateway.CreateCentre();
        StagedJointText texts = new(gateway, new(lead), new(party)) { Kind = kind, IsLate = isLate };
        (string Centre, string Role)[] roles =
        [
            (lead, "leader"),
            (lead, "editor"),
            (lead, "reader"),
            (lead, "operator"),
            (party, "leader"),
            (party, "editor"),
            (party, "reader"),
            (outsider, "leader"),
        ];
        List<string> refused = [];
        var pressed = 0;
        foreach (var (centre, role) in roles)
        {
            using var staff = await (
                role == "operator" ? SignedInOperator.OpenBrowser(gateway) : Visitor.SignInAt(gateway, centre, role)
            );
            foreach (var stage in stages)
            {
                foreach (var (page, index) in await Offered(staff, $"/desk/{centre}/svar/{await texts.Create(stage)}"))
                {
                    await staff.Open($"/desk/{centre}/svar/{await texts.Create(stage)}{page}");
                    var button = ButtonsOf(staff)[index];
                    await Press(staff, button, party, outsider);
                    pressed++;
                    if (!await IsAccepted(staff))
                    {
                        var message = staff.Page.QuerySelector("[role=alert]")?.TextContent;
                        refused.Add(
                            $"{stage}, {role} of {(centre == lead ? "the lead" : "another")}, {page} «{button.TextContent}»: {message}"
                        );
                    }
                }
            }
        }

        Assert.True(refused.Count == 0, string.Join('\n', refused));
        Assert.True(pressed > 5 * stages.Length, $"Only {pressed} buttons were offered.");
    }

    /// <summary>The buttons on the text's page, and on the forms to which it links.</summary>
    private static async Task<List<(string Page, int Index)>> Offered(Visitor staff, string address)
    {
        await staff.Open(address);
        var links = staff.Page.QuerySelectorAll(
            $"a[href^='{address}/del/']:not([href*='#']), a[href='{address}/rett']"
        );
        List<(string, int)> offered = [];
        foreach (var page in links.Select(it => it.GetAttribute("href")![address.Length..]).Prepend("").Distinct())
        {
            await staff.Open(address + page);
            offered.AddRange(ButtonsOf(staff).Select((_, index) => (page, index)));
        }

        return offered;
    }

    private static IHtmlButtonElement[] ButtonsOf(Visitor staff) =>
        [
            .. staff.Page.QuerySelectorAll<IHtmlButtonElement>(
                "main form[method=post][action*='/svar/con-'] button:not([hidden]):not([aria-hidden]):not([type=button])"
            ),
        ];

    private static async Task Press(Visitor staff, IHtmlButtonElement button, string party, string outsider)
    {
        var fields = button
            .Form!.QuerySelectorAll("[name]:not([type=hidden])")
            .DistinctBy(it => it.GetAttribute("name"));
        var typed = fields.Select(it => (Name: it.GetAttribute("name")!, Value: (object?)ValueFor(it)));
        await staff.Press(button, [.. typed.Where(it => it.Value is not null)]);

        string? ValueFor(IElement field) =>
            field.GetAttribute("name") switch
            {
                "grunn" or "kommentar" or "kontakt" or "tekst-del" or "tittel-del" => "Noe annet",
                "svar" or "hva" => field.GetAttribute("value"),
                "ny-part" => outsider,
                "feil-part" => field.LastElementChild!.GetAttribute("value"),
                "ny-leder" or "med" => party,
                "frist" => Shifted(field, days: 1),
                _ => null,
            };
    }

    /// <summary>The question about personal data is no refusal, but its answer must be accepted.</summary>
    private static async Task<bool> IsAccepted(Visitor staff)
    {
        if (staff.Text.Contains(GoOn, StringComparison.Ordinal))
        {
            await staff.Press(GoOn);
        }
        else if (staff.Text.Contains(OnlyStaffConfirm, StringComparison.Ordinal))
        {
            await ReturnToText(staff);
        }

        return staff.Status == 200;
    }

    private static async Task ReturnToText(Visitor staff)
    {
        if (staff.Page.QuerySelector("main .tasks a") is { } section)
        {
            await staff.Open(section.GetAttribute("href")!);
        }
        else
        {
            await staff.Press("Rett teksten");
        }
    }

    private static string Shifted(IElement date, int days) =>
        DateOnly
            .Parse(date.GetAttribute("value")!, CultureInfo.InvariantCulture)
            .AddDays(days)
            .ToString("O", CultureInfo.InvariantCulture);
}

[Trait("Size", "long")]
public class PressingTheButtonsOfEveryStage(AgeingSessions gateway) : IClassFixture<AgeingSessions>
{
    [Theory]
    [InlineData(JointTextKind.Response, false), InlineData(JointTextKind.Response, true)]
    [InlineData(JointTextKind.OralHearing, true), InlineData(JointTextKind.OpEd, true)]
    public Task every_offered_button_succeeds_at_every_stage_and_in_every_role(JointTextKind kind, bool isLate) =>
        PressingEveryOfferedButton.PressAll(gateway, kind, isLate, Enum.GetValues<TextStage>());
}
