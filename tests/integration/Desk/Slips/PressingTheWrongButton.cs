using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Tests.Activities.Desk;
using NetworkBackend.Tests.Pictures;
using NetworkBackend.Web.Desk;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Tests.Desk.Slips;

[Collection("passing months")]
[Trait("Size", "rest")]
public partial class PressingTheWrongButton(AgeingSessions gateway)
{
    private readonly HashSet<string> _asked = [];

    private IEnumerable<DeskPage> Forms =>
        gateway
            .Services.GetRequiredService<DeskPages>()
            .All.Where(it =>
                it.HttpMethodName == "POST"
                && it.RoutePattern.Split('/') is [_, "desk", _, "saker" or "aktiviteter", ..]
            );

    [Fact]
    public void every_button_has_a_way_back_asks_first_or_is_an_exception()
    {
        string[] listed =
        [
            .. SlipRemedies.WaysBack.Keys,
            .. SlipRemedies.Questions.Keys,
            .. SlipRemedies.Exceptions.Keys,
        ];
        var declared = Forms.SelectMany(form =>
            form.AllowedButtonValues.DefaultIfEmpty("").Select(it => KeyOf(form, it))
        );

        Assert.Empty(declared.Except(listed));
        Assert.Empty(listed.Except(declared).Except(Forms.Select(it => it.PermissionName)));
        Assert.Empty(SlipRemedies.WaysBack.Values.Except(listed));
    }

    [Fact]
    public async Task every_button_that_asks_first_stands_behind_its_warning()
    {
        using var trip = await JointTrip.Create(gateway);
        await VisitUpdate(trip.Owner, trip.Partner.CurrentOrganisation);
        await VisitComingActivity(trip);
        await VisitMembersList(trip);
        await VisitRunningActivity(trip);

        Assert.Empty(SlipRemedies.Questions.Keys.Except(_asked));
    }

    private async Task VisitUpdate(Visitor staff, string partner)
    {
        await staff.Open($"/desk/{staff.CurrentOrganisation}/saker/ny");
        await staff.Press(
            "Publiser",
            ("tittel-nb", "Tur"),
            ("tekst-nb", "Vi gikk."),
            ("bilde", Drawings.Png(8, 6)),
            ("alt", "Et fjell"),
            ("spor", partner)
        );
        var page = staff.Path;
        await gateway
            .Operator.Post(
                $"/v1/updates/{staff.CurrentId}/consents/{partner}",
                new { answer = "accept", comment = "Ja takk" }
            )
            .IsStatus(200);
        await staff.Open(page);
        await staff.Press("Lagre endringen", ("tekst-nb", "Vi syklet."), ("endring", "retting"));
        CheckButtons(staff);
        await staff.Follow("Slett bildet overalt");
        CheckButtons(staff, isQuestionPage: true);
        foreach (var question in (string[])["fjern", "versjoner", "versjoner/1"])
        {
            await staff.Open($"{page}/{question}");
            CheckButtons(staff, isQuestionPage: true);
        }

        var copy = ExampleItems.Update(staff.CurrentOrganisation, body: "Vi gikk.");
        await gateway.Operator.Post("/v1/updates", copy).IsStatus(201);
        await gateway.Operator.Post($"/v1/updates/{staff.CurrentId}/redactions", new { revision = 1, reason = "Navn" });
        await staff.Open($"{page}/like");
        CheckButtons(staff, isQuestionPage: true);
    }

    private async Task VisitComingActivity(JointTrip trip)
    {
        await trip.Answer("ja");
        var first = await trip.Add("Anton", party: 2);
        var offered = await trip.Add("Vera");
        await gateway.Operator.Post($"{trip.ApiPath}/registrations/{first}/cancel", null).IsStatus(200);
        foreach (var page in (string[])["", $"/folk?hvem={offered}"])
        {
            await trip.Open(trip.Owner, page);
            CheckButtons(trip.Owner);
        }
    }

    private async Task VisitMembersList(JointTrip trip)
    {
        var member = await gateway.CreateMember();
        await gateway.Operator.Patch(trip.ApiPath, new { inviteMembers = new[] { member } }, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Post($"{trip.ApiPath}/organisers/{member}/accept", null).IsStatus(200);
        using var staff = await Visitor.SignInAt(gateway, member);
        await trip.Open(staff, "/vare");
        await staff.Press("Meld på", ("navn", "Olai"), ("kontakt", "923 45 678"));
        staff.Shows("Olai har plass.");

        // Signing somebody up has the same address, and cancelling is its way back.
        staff.Page.QuerySelector("[name=navn]")!.Closest("form")!.Remove();
        CheckButtons(staff);
    }

    private async Task VisitRunningActivity(JointTrip trip)
    {
        var activity = await gateway.Operator.Get(trip.ApiPath);
        gateway.Clock.Now = activity.Json.GetProperty("starts").GetDateTimeOffset().ToUniversalTime().AddHours(1);
        using var staff = await Visitor.SignInAt(gateway, trip.Owner.CurrentOrganisation);
        await trip.Open(staff, "/lapper");
        await JointTrip.PressValue(staff, "lapper");
        using Visitor guest = new(gateway.Public.Http.BaseAddress!);
        foreach (var code in staff.Page.QuerySelectorAll(".slips span + span").Take(5))
        {
            await guest.Open($"/evaluering/{trip.Id}?kode={code.TextContent}");
            await guest.Press(guest.Page.QuerySelector("main button")!.TextContent, ("best", "Utsikten"));
        }

        foreach (var page in (string[])["", "/referat", "/lapper"])
        {
            await trip.Open(staff, page);
            CheckButtons(staff);
        }

        await JointTrip.PressValue(staff, "lukk");
        CheckButtons(staff);
    }

    private void CheckButtons(Visitor staff, bool isQuestionPage = false)
    {
        foreach (var button in staff.Page.QuerySelectorAll<IHtmlButtonElement>("main form button"))
        {
            var path = button.Form!.GetAttribute("action")!.Split('?', '#')[0];
            var form = Forms.FirstOrDefault(it =>
                Regex.IsMatch(path, $"^{RouteValue().Replace(it.RoutePattern, "[^/]+")}$")
            );
            var key = form is null ? "" : KeyOf(form, button.Value);
            if (SlipRemedies.Questions.TryGetValue(key, out var warning))
            {
                var question = isQuestionPage ? button.Form : button.Closest("details:not([open])");
                Assert.True(
                    question?.TextContent.Contains(warning, StringComparison.Ordinal),
                    $"{key} does not ask first."
                );
                _asked.Add(key);
            }
        }
    }

    /// <summary>The form of a new activity has the buttons of a stored one.</summary>
    private static string KeyOf(DeskPage form, string value) =>
        form.PermissionName switch
        {
            var name when !form.AllowedButtonValues.Contains(value) => name,
            "proposeActivity" => $"saveActivity {value}",
            var name => $"{name} {value}",
        };

    [GeneratedRegex("{[^}]+}")]
    private static partial Regex RouteValue();
}
