using System.Text;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Tests.Consultations;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Notifications;

/// <summary>A centre with a public address, a telephone number and a leader's key.</summary>
internal sealed record MailedCentre(RunningGateway Gateway, string Id, Client Key)
{
    /// <summary>The text of every e-mail to its public address or its staff.</summary>
    public string MailText => string.Concat(Mails.Select(it => it.Text));

    public IEnumerable<string> Subjects => Mails.Select(it => it.Subject);

    private IEnumerable<NetworkBackend.Notifications.MailMessage> Mails =>
        Gateway.MailRecorder.Sent.Where(it => it.RecipientAddress.EndsWith($"@{Id}.example", StringComparison.Ordinal));

    public static async Task<MailedCentre> CreateWithoutSignIn(RunningGateway gateway, string name)
    {
        var id = gateway.UniqueName("centre");
        var contact = new { telephone = "40 00 00 00", email = $"post@{id}.example" };
        var profile = new
        {
            kind = "local",
            name,
            contact,
        };
        await gateway.Operator.Put($"/v1/centres/{id}", profile, ("If-None-Match", "*")).IsStatus(201);
        return new MailedCentre(gateway, id, await gateway.CreatePersonFor(id, "leader"));
    }

    /// <param name="pace">The notifications that one of its staff chooses.</param>
    public static async Task<MailedCentre> CreateWithStaff(RunningGateway gateway, string name, string pace)
    {
        var centre = await CreateWithoutSignIn(gateway, name);
        using var staff = await Visitor.SignInAt(gateway, centre.Id);
        await staff.Open($"/desk/{centre.Id}/meg");
        await staff.Press("Lagre", ("epost", $"kari@{centre.Id}.example"), ("epostvalg", pace));
        return centre;
    }

    /// <summary>Asserts the subjects of all its e-mails, in order.</summary>
    public void AssertMailed(string[] subjects) =>
        Assert.True(subjects.SequenceEqual(Subjects), $"{Id} got: {string.Join(" | ", Subjects)}");

    /// <summary>Waits for a request to succeed, and then for the e-mails that it causes.</summary>
    public async Task<Reply> SendAndWaitForMail(Func<Client, Task<Reply>> request)
    {
        var reply = await request(Key);
        Assert.True(reply.Status < 300, $"{reply.Status} {Encoding.UTF8.GetString(reply.Body)}");
        await WaitForMail();
        return reply;
    }

    public async Task WaitForMail()
    {
        // Twice, because the first may only wait for a round that had begun before.
        var mailer = Gateway.Services.GetRequiredService<IGrainFactory>().Mailer;
        await mailer.Start(CancellationToken.None);
        await mailer.Start(CancellationToken.None);

        // A round waits only some seconds for its messages, and those to a whole network can take longer.
        var queue = Gateway.Services.GetRequiredService<NetworkBackend.Notifications.MailQueue>();
        await Tests.Waiting.Until(async () => await queue.NextDue([], CancellationToken.None) is null);

        // The last messages are no longer due while they are being sent.
        await mailer.Start(CancellationToken.None);
    }

    /// <summary>Publishes an update. Returns its id.</summary>
    public async Task<string> PublishUpdate(string[] invited)
    {
        var body = ExampleItems.Update(Id, "Ny lov", inviteCentres: invited, publish: true);
        var published = await SendAndWaitForMail(it => it.Post("/v1/updates", body));
        return published.Text("id");
    }

    /// <summary>Proposes an activity. Returns its path.</summary>
    public async Task<string> ProposeActivity(string[] invited, string day = "2099-01-19")
    {
        var body = ExampleItems.Activity(
            Id,
            $"{day}T18:00",
            $"{day}T20:00",
            "Ny lov",
            format: "digital",
            organisers: invited
        );
        var proposed = await SendAndWaitForMail(it => it.Post("/v1/activities", body));
        return proposed.Header("Location")!;
    }

    /// <summary>Begins a joint response with an empty section and then writes it. Returns its path.</summary>
    public async Task<string> DraftResponse(IEnumerable<MailedCentre> parties, string? deadline = null)
    {
        var consultation = ExampleItems.Consultation(Id, "Ny lov", deadline: deadline);
        var registered = await SendAndWaitForMail(it => it.Post("/v1/consultations", consultation));
        var response = $"{registered.Header("Location")}/response";
        var sections = new[] { new { title = "Svar", text = "" } };
        var centres = parties.Select(it => it.Id);
        await SendAndWaitForMail(it =>
            it.Post(
                response,
                new
                {
                    lead = Id,
                    centres,
                    leadFinishes = true,
                    sections,
                }
            )
        );
        await WriteSection(response, "Vi har elleve stillinger.");
        return response;
    }

    public async Task WriteSection(string response, string text)
    {
        var sectionPath = $"{response}/sections/1";
        var before = await Key.Get(sectionPath);
        await SendAndWaitForMail(it => it.Put(sectionPath, new { title = "Svar", text }, ("If-Match", before.Tag!)));
    }

    public Task Comment(string response) =>
        SendAndWaitForMail(it => it.Post($"{response}/sections/1/comments", new { text = "Hva med Gunnvor?" }));

    public async Task Answer(string response, string verdict, string? text = null)
    {
        var sections = (await Key.Get(response)).Json.GetProperty("sections").EnumerateArray();
        var read = sections.Select(it => new { section = it.GetProperty("number"), hash = it.GetProperty("hash") });
        await SendAndWaitForMail(it =>
            it.Put(
                $"{response}/verdicts/{Id}",
                new
                {
                    verdict,
                    text,
                    read,
                }
            )
        );
    }

    public Task Submit(string response) =>
        SendAndWaitForMail(it => it.SubmitAndSend(response, new { channel = "post", format = "html" }));
}
