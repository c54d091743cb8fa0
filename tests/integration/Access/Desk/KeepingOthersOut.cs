using NetworkBackend.Tests.Desk;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Tests.Access.Desk;

/// <summary>Every kind of visitor asks for every page and sends every form.</summary>
[Collection("desk")]
[Trait("Size", "rest")]
public class KeepingOthersOut(RunningGateway gateway)
{
    [Theory]
    [InlineData(Role.None, true)]
    [InlineData(Role.Reader, true)]
    [InlineData(Role.Editor, true)]
    [InlineData(Role.Leader, true)]
    [InlineData(Role.Leader, false)]
    public async Task every_desk_page_admits_only_the_required_role_in_the_own_centre(Role role, bool isOwn)
    {
        var centre = await gateway.CreateCentre();
        using var visitor =
            role == Role.None
                ? new(gateway.Public.Http.BaseAddress!)
                : await Visitor.SignInAt(
                    gateway,
                    isOwn ? centre : await gateway.CreateCentre(),
                    role.ToString().ToLowerInvariant()
                );
        List<string> otherwise = [];
        foreach (var page in gateway.DeskPages.OrderBy(it => it.PermissionName == "signOut"))
        {
            var may =
                page.MinimumRole == Role.None || (page.BelongsToOrganisation && isOwn && role >= page.MinimumRole);
            var (status, address) = await Ask(visitor, page, centre);
            if (
                may
                    == (
                        status is 401 or 403
                        || (
                            page.MinimumRole != Role.None
                            && address.StartsWith("/logg-inn", StringComparison.Ordinal)
                            && page.PermissionName != "signOut"
                        )
                    )
                && !CountsAsGuess(page)
            )
            {
                otherwise.Add($"{page.PermissionName}: {status} {address}");
            }
        }

        Assert.Empty(otherwise);
    }

    [Fact]
    public async Task a_cross_site_form_post_gets_403_and_changes_nothing()
    {
        var centre = await gateway.CreateCentre();
        using var person = await Visitor.SignInAt(gateway, centre, "leader");
        foreach (
            var (name, value) in new[]
            {
                ("Origin", "https://other.example"),
                ("Origin", "null"),
                ("Sec-Fetch-Site", "cross-site"),
                ("Sec-Fetch-Site", "same-site"),
            }
        )
        {
            HttpRequestMessage request = new(HttpMethod.Post, $"/desk/{centre}/kolleger")
            {
                Content = new FormUrlEncodedContent([new("navn", "Ingen")]),
            };
            request.Headers.Add(name, value);
            Assert.Equal(403, (await person.Send(request)).Status);
        }

        await person.Open($"/desk/{centre}/kolleger");
        person.ShowsNo("Ingen");
    }

    [Fact]
    public async Task desk_pages_forbid_caching_framing_and_cross_origin_reads()
    {
        var centre = await gateway.CreateCentre();
        using var person = await Visitor.SignInAt(gateway, centre);
        Assert.Equal("no-store", person.Headers.CacheControl!.ToString());
        Assert.Contains(
            "frame-ancestors 'none'",
            person.Headers.GetValues("Content-Security-Policy").Single(),
            StringComparison.Ordinal
        );
        Assert.False(person.Headers.Contains("Access-Control-Allow-Origin"));
    }

    /// <summary>What everybody may try, and nobody gets in with.</summary>
    private static bool CountsAsGuess(DeskPage page) =>
        page.PermissionName is "signIn" or "signInWithPasskey" or "signInToDemo";

    private static Task<(int Status, string Address)> Ask(Visitor visitor, DeskPage page, string centre)
    {
        var address = page
            .RoutePattern.Replace("{organisation}", centre, StringComparison.Ordinal)
            .Replace("{id}", "xyz", StringComparison.Ordinal);
        HttpRequestMessage request = new(new(page.HttpMethodName), address);
        request.Headers.Add("Accept", "text/html");
        if (page.HttpMethodName == "POST")
        {
            request.Content = new FormUrlEncodedContent([]);
        }

        return visitor.Send(request);
    }
}
