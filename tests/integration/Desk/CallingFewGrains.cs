using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.StaffTasks;
using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Pictures;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Desk;

[Trait("Size", "rest")]
public class CallingFewGrains(CallingFewGrains.RecordingGateway gateway)
    : IClassFixture<CallingFewGrains.RecordingGateway>
{
    [Fact]
    public async Task the_list_of_updates_names_co_publishers_without_calling_any_update()
    {
        var owner = await gateway.CreateCentre();
        var invited = await gateway.CreateCentre();
        await RunningGateway.Draft(gateway.Operator, owner, invite: [invited]);
        using var editor = await Visitor.SignInAt(gateway, owner);
        gateway.CalledInterfaces.Clear();

        await editor.Open($"/desk/{owner}/saker");

        editor.Shows($"Venter på {invited}");
        Assert.Contains(typeof(IStaffUpdateQueries), gateway.CalledInterfaces);
        Assert.DoesNotContain(typeof(IUpdateGrain), gateway.CalledInterfaces);
    }

    [Theory, InlineData(true, "/pictures/"), InlineData(false, "/desk/")]
    public async Task only_the_thumbnail_of_a_public_photo_has_its_public_address(bool publish, string prefix)
    {
        var owner = await gateway.CreateCentre();
        using ByteArrayContent drawing = new(Drawings.Png(60, 40));
        var uploaded = await gateway.Operator.Send(
            "POST",
            $"/v1/pictures?owner={owner}&alt=Fjell",
            drawing,
            ("Content-Type", "image/png")
        );
        var update = new
        {
            owner,
            texts = ExampleItems.InBokmal("Tur", "Vi gikk."),
            picture = uploaded.Text("id"),
            publish,
        };
        await gateway.Operator.Post("/v1/updates", update).IsStatus(201);
        using var editor = await Visitor.SignInAt(gateway, owner);
        await editor.Open($"/desk/{owner}/saker");

        await editor.Open(editor.Page.QuerySelector("img.thumb")!.GetAttribute("src")!);

        Assert.StartsWith(prefix, editor.Path, StringComparison.Ordinal);
        Assert.Equal((200, !publish), (editor.Status, editor.Headers.CacheControl!.NoStore));
    }

    [Fact]
    public async Task a_sign_ups_email_lists_no_centres_tasks()
    {
        var (_, centre, activity) = await Activities.RegisteringByName.Open(gateway, seats: 5);
        var contact = new { email = gateway.Mailbox("post") };
        await gateway.Operator.Patch($"/v1/centres/{centre}", new { contact }, IfMatch.Any).IsStatus(200);
        await gateway.CreatePersonFor(centre, "leader");
        gateway.CalledInterfaces.Clear();
        await gateway.Services.GetRequiredService<IGrainFactory>().Mailer.Start(default);
        await Waiting.Until(() => gateway.CalledInterfaces.Contains(typeof(IStaffTaskQueries)));

        gateway.CalledInterfaces.Clear();
        foreach (var name in (string[])["Liv", "Ola", "Per", "Eva", "Åse", "Jon", "Ida", "Tor"])
        {
            var address = gateway.Mailbox("gjest");
            using var guest = await gateway.SignUp(activity, name, address);
            await gateway.WaitForMail(address);
        }

        // The regular round still lists them every minute.
        Assert.InRange(gateway.CalledInterfaces.Count(it => it == typeof(IStaffTaskQueries)), 0, 4);
    }

    public sealed class RecordingGateway : RunningGateway
    {
        internal ConcurrentQueue<Type?> CalledInterfaces { get; } = [];

        protected override void Add(IServiceCollection services) =>
            services.AddSingleton<IIncomingGrainCallFilter>(new CallRecorder(CalledInterfaces));
    }

    private sealed class CallRecorder(ConcurrentQueue<Type?> calledInterfaces) : IIncomingGrainCallFilter
    {
        public Task Invoke(IIncomingGrainCallContext context)
        {
            calledInterfaces.Enqueue(context.InterfaceMethod.DeclaringType);
            return context.Invoke();
        }
    }
}
