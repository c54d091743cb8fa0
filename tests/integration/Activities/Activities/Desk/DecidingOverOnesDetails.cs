using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Notifications;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Activities.Desk;

/// <summary>
/// People who sign up see, correct and erase what is stored about that, and so does the centre for them.
/// </summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class DecidingOverOnesDetails(RunningGateway gateway)
{
    /// <summary>An activity that is open for registration, of a centre with a telephone.</summary>
    private async Task<(string Centre, string Activity)> Open(int? seats = null)
    {
        var centre = await gateway.CreateCentre();
        object profile = new
        {
            kind = "local",
            name = centre,
            contact = new { telephone = "62 50 97 55", address = "Storgata 1, Hamar" },
        };
        await gateway.Operator.Put($"/v1/centres/{centre}", profile, IfMatch.Any).IsStatus(200);
        DateTimeOffset starts = new(2099, 1, 19, 17, 0, 0, TimeSpan.Zero);
        var activity = (
            await gateway.Operator.Post(
                "/v1/activities",
                ExampleItems.Activity(centre, starts, starts.AddHours(2), "Selvhjelp", seats: seats, place: "Hamar")
            )
        )
            .IsStatus(201)
            .Text("id");
        await gateway
            .Operator.Post($"/v1/activities/{activity}/confirm", new { announce = false }, IfMatch.Any)
            .IsStatus(200);
        await gateway.Operator.Post($"/v1/activities/{activity}/open", null, IfMatch.Any).IsStatus(200);
        return (centre, activity);
    }

    private async Task<Visitor> SignUp(string activity, string name, string note = "")
    {
        Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        await visitor.Open($"/pamelding/{activity}");
        await visitor.Press("Meld meg på", ("navn", name), ("kontakt", $"{name}@example.org"), ("merknad", note));
        return visitor;
    }

    private static string? Field(Visitor visitor, string name) =>
        visitor.Page.QuerySelector($"[name={name}]") is { } field
            ? field.GetAttribute("value") ?? field.TextContent.Trim()
            : null;

    [Fact]
    public async Task sign_up_pages_name_the_centre_that_sees_the_details_and_its_phone_number()
    {
        var (centre, activity) = await Open();
        using Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        await visitor.Open($"/pamelding/{activity}");
        visitor.Shows($"{centre} og de som drifter nettstedet, kan lese hvem du er");

        using var eva = await SignUp(activity, "eva");
        eva.Shows("Storgata 1, Hamar");
        Assert.NotNull(eva.Page.QuerySelector("a[href='tel:+4762509755']"));
        Assert.DoesNotContain("Selvhjelp", eva.Page.Title, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_participant_corrects_and_erases_their_details_with_the_private_link()
    {
        var (centre, activity) = await Open();
        using var eva = await SignUp(activity, "eva", "Bruker rullestol");
        Assert.Equal(
            ("eva", "eva@example.org", "Bruker rullestol"),
            (Field(eva, "navn"), Field(eva, "epost"), Field(eva, "merknad"))
        );

        eva.Shows("får de som arrangerer, varsel");
        await eva.Press("Lagre det jeg har rettet", ("navn", "Eva Riktig"), ("merknad", ""));
        Assert.Equal(("Eva Riktig", ""), (Field(eva, "navn"), Field(eva, "merknad")));
        await eva.Press("Lagre det jeg har rettet", ("epost", ""));
        Assert.Equal(422, eva.Status);

        var link = eva.Path;
        await eva.Press("Slett meg");
        eva.Shows("Du er slettet");
        await eva.Open(link);
        Assert.Contains("/mistet-lenken", eva.Address, StringComparison.Ordinal);
        using var organiser = await Visitor.SignInAt(gateway, centre);
        await organiser.Open($"/desk/{centre}/aktiviteter/{activity}/folk");
        organiser.ShowsNo("Eva");
    }

    [Fact]
    public async Task staff_correct_and_erase_a_participants_details_also_after_a_cancellation()
    {
        var (centre, activity) = await Open();
        using var eva = await SignUp(activity, "eva", "Bruker rullestol");
        using var organiser = await Visitor.SignInAt(gateway, centre);
        var listPath = $"/desk/{centre}/aktiviteter/{activity}/folk";
        await organiser.Open(listPath);
        await organiser.Follow("Rett");
        await organiser.Press("Lagre endringen", ("navn", "Eva Riktig"), ("telefon", "912 34 567"));
        Assert.Equal("Eva Riktig", organiser.Page.QuerySelector("#liste .panel:not(#avmeldt) .name")!.TextContent);

        await eva.Open(eva.Path);
        await eva.Press("Meld meg av");
        await organiser.Open(listPath);
        organiser.Shows("Kommer ikke likevel");
        organiser.Shows("Eva Riktig");
        organiser.ShowsNo("rullestol");

        await organiser.Follow("Slett");
        await organiser.Press("Slett");
        organiser.ShowsNo("Eva");
    }

    /// <summary>Earlier releases gave no link to people whom organisers entered.</summary>
    [Theory, InlineData(false), InlineData(true)]
    public async Task a_person_registered_by_staff_answers_a_seat_offer_through_the_emailed_link(
        bool isFromEarlierRelease
    )
    {
        var (_, activity) = await Open(seats: 1);
        var path = $"/v1/activities/{activity}/registrations";
        var first = (await gateway.Operator.Post(path, new { mode = "physical", name = "Ola" }))
            .IsStatus(201)
            .Text("id");
        var address = $"{gateway.UniqueName("eva")}@example.org";
        var second = (
            await gateway.Operator.Post(
                path,
                new
                {
                    mode = "physical",
                    name = "Eva",
                    email = address,
                }
            )
        ).IsStatus(201).Text("id");
        await gateway
            .Services.GetRequiredService<IDatabase>()
            .RunInTransaction(async session =>
            {
                await session.Execute(
                    $"UPDATE registrant SET link = NULL WHERE registration = {(isFromEarlierRelease ? second : "")}"
                );
                await session.Commit();
                return true;
            });
        await gateway.Operator.Post($"{path}/{first}/cancel", null).IsStatus(200);

        var mailer = gateway.Services.GetRequiredService<IGrainFactory>().Mailer;
        await mailer.Start(CancellationToken.None);
        await mailer.Start(CancellationToken.None);
        var offer = gateway.MailRecorder.Sent.Last(it => it.RecipientAddress == address);
        Assert.Equal("Ledig plass: avtale 19.1.2099 kl. 18.00", offer.Subject);
        Assert.Contains("Si ja eller nei her", offer.Text, StringComparison.Ordinal);

        using Visitor eva = new(gateway.Public.Http.BaseAddress!);
        await eva.Open(offer.Text[offer.Text.IndexOf("/pamelding/", StringComparison.Ordinal)..].Split('\n')[0].Trim());
        eva.Shows("Nei takk");
        await eva.Press("Ja, jeg vil ha plassen");
        eva.Shows("Du har plass");
    }

    [Fact]
    public async Task an_undelivered_email_is_shown_on_both_pages_and_resent_to_the_corrected_address()
    {
        var (centre, activity) = await Open();
        var (typo, right) = (
            $"{gateway.UniqueName("eva")}@gmial.example",
            $"{gateway.UniqueName("eva")}@gmail.example"
        );
        gateway.MailRecorder.Refused[typo] = MailFault.Refused;
        using Visitor eva = new(gateway.Public.Http.BaseAddress!);
        await eva.Open($"/pamelding/{activity}");
        await eva.Press("Meld meg på", ("navn", "Eva"), ("kontakt", typo));
        await Waiting.Until(() => gateway.MailRecorder.Tried.Contains(typo));

        using var organiser = await Visitor.SignInAt(gateway, centre);
        var listPath = $"/desk/{centre}/aktiviteter/{activity}/folk";
        await Waiting.Until(async () =>
        {
            await organiser.Open(listPath);
            return organiser.Text.Contains($"E-posten til {typo} kom ikke fram", StringComparison.Ordinal);
        });
        await eva.Open(eva.Path);
        eva.Shows($"E-posten til {typo} kom ikke fram");

        await organiser.Follow("Rett adressen");
        await organiser.Press("Lagre endringen", ("epost", right));
        organiser.ShowsNo("kom ikke fram");
        Assert.Contains(
            right,
            await gateway.ReadPageBehind(await gateway.WaitForMailedLink(right)),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task a_sign_up_posted_without_the_sites_form_gets_422_and_no_private_link()
    {
        var (_, activity) = await Open();
        async Task<Visitor> Send()
        {
            Visitor visitor = new(gateway.Public.Http.BaseAddress!);
            await visitor.Send(
                new(HttpMethod.Post, $"/pamelding/{activity}")
                {
                    Content = new FormUrlEncodedContent([new("navn", "Eva"), new("kontakt", "912 34 567")]),
                }
            );
            return visitor;
        }

        using var somebody = await Send();
        Assert.Equal((422, $"/pamelding/{activity}"), (somebody.Status, somebody.Address));
        await somebody.Press("Meld meg på");
        somebody.Shows("Du har plass");
    }
}
