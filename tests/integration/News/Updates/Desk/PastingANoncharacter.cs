using NetworkBackend.Tests.Activities;
using NetworkBackend.Tests.Activities.Access;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Updates.Desk;

/// <summary>U+FFFE comes with text that is copied from a PDF file, and .NET cannot normalise it.</summary>
[Collection("desk")]
public class PastingANoncharacter(RunningGateway gateway)
{
    private const string Pasted = "Anne\uFFFEKari";

    [Fact]
    public async Task a_unicode_noncharacter_in_an_update_does_not_break_the_site_desk_or_search()
    {
        var owner = await gateway.CreateCentre();
        var update = new
        {
            owner,
            byline = Pasted,
            texts = ExampleItems.InBokmal(Pasted, Pasted),
            publish = true,
        };
        var id = (await gateway.Operator.Post("/v1/updates", update)).IsStatus(201).Text("id");
        using var editor = await Visitor.SignInAt(gateway, owner);

        foreach (var path in new[] { "/", $"/desk/{owner}/saker/{id}", $"/sok?q={Uri.EscapeDataString(Pasted)}" })
        {
            await editor.Open(path);
            Assert.Equal((path, 200), (path, editor.Status));
        }
    }

    [Fact]
    public async Task a_noncharacter_in_a_name_does_not_block_a_second_sign_up_with_the_same_email()
    {
        var (editor, _, path) = await RegisteringByName.Open(gateway, 5);
        var address = gateway.Mailbox("hansen");

        using var first = await gateway.SignUp(path, Pasted, address);
        using var second = await gateway.SignUp(path, "Ola", address);

        Assert.Equal(200, second.Status);
        Assert.Equal(2, (await editor.Get($"{path}/registrations")).Json.GetProperty("items").GetArrayLength());
    }
}
