using static NetworkBackend.Tests.Restores.RestartedServer;

namespace NetworkBackend.Tests.Restores;

/// <summary>Parts that are taken away while their item stays.</summary>
internal sealed partial class RemovableThings
{
    private async Task<Removable[]> CreatePictures()
    {
        var logo = await server.UploadPicture(owner);
        var erased = await server.UploadPicture(owner);
        var kept = await server.UploadPicture(owner);
        var gallery = await Publish(new { id = erased, caption = "Kari ler" }, new { id = kept, caption = "Bålet" });
        var captioned = await Publish(new { id = kept, caption = "Kari ler" });
        await server.Do("PATCH", $"/v1/centres/{owner}", new { logo });
        return
        [
            new("logo", Works(key: null, $"/pictures/{logo}-480.jpg"), Sends("DELETE", $"/v1/pictures/{logo}")),
            new(
                "photograph",
                async () => await Has(gallery, erased)() || await Has(gallery, "Kari ler")(),
                Sends("DELETE", $"/v1/pictures/{erased}")
            ),
            new(
                "caption",
                Has(captioned, "Kari ler"),
                Sends(
                    "PATCH",
                    captioned,
                    new { pictures = new[] { new { id = kept, caption = "Tur" } }, eraseEarlier = true }
                )
            ),
            new(
                "byline",
                Has(gallery, "Kari skrev"),
                Sends("PATCH", gallery, new { byline = "", eraseEarlier = true })
            ),
        ];

        Task<string> Publish(params object[] pictures) =>
            server.Make(
                "/v1/updates",
                new
                {
                    owner,
                    texts = story,
                    pictures,
                    byline = "Kari skrev",
                    publish = true,
                }
            );
    }

    private async Task<Removable[]> CreatePlans()
    {
        var delayed = await server.Make(
            "/v1/updates",
            new
            {
                owner,
                texts = story,
                publishAt = "2099-12-01T09:00",
            }
        );
        var programme = Enumerable
            .Range(20, 3)
            .Select(day => new
            {
                title = "Kveld",
                starts = $"{Day(day)}T18:00",
                ends = $"{Day(day)}T20:00",
            });
        var course = await server.Make(
            "/v1/activities",
            ExampleItems.Activity(
                owner,
                $"{Day(20)}T18:00",
                $"{Day(22)}T20:00",
                kind: "seminar",
                seats: 5,
                place: "Hamar",
                programme: programme
            )
        );
        await server.Do("POST", $"{course}/confirm");
        await server.Do("POST", $"{course}/open");
        await server.Enter(course, "kari");
        return
        [
            new("time of publication", Has(delayed, "2099-12-01"), Schedule("2099-12-09"), Schedule("2099-12-01")),
            new(
                "day of a course",
                Shows(course, Day(21)),
                Sends(
                    "POST",
                    $"{course}/shape",
                    new
                    {
                        to = "physical",
                        reason = "Kari er syk",
                        reasonIsPublic = true,
                        days = new[] { new { day = Day(21) } },
                    }
                )
            ),
        ];

        Func<Task> Schedule(string day) => Sends("PUT", $"{delayed}/schedule", new { publishAt = $"{day}T09:00" });
    }

    private async Task<Removable[]> CreateSuccessors()
    {
        var centrePath = $"/v1/centres/{await server.Gateway.CreateCentre()}";
        var created = await server.Do(
            "POST",
            "/v1/webhooks",
            new { url = receiver.Address(), types = (string[])["member.created"] }
        );
        var webhookPath = $"/v1/webhooks/{created.Text("id")}";
        var newest = created.Text("secret");
        return
        [
            new(
                "centre without a successor",
                async () => !await Has(centrePath, $"\"{other}\"")(),
                Sends("POST", $"{centrePath}/close", new { successor = other }),
                Sends("POST", $"{centrePath}/reopen")
            ),
            new("webhook's secret", SignsWithFirst, Rotate),
        ];

        async Task Rotate() =>
            newest = (await server.Do("POST", $"{webhookPath}/rotate", new { overlapHours = 0 })).Text("secret");

        async Task<bool> SignsWithFirst()
        {
            var earlier = receiver.Told.Count;
            await server.Do("POST", $"{webhookPath}/test");
            var deliveries = receiver.Told.Skip(earlier).ToArray();
            Assert.Contains(deliveries, it => it.SignedWith(newest) > 0);
            return deliveries.Any(it => it.SignedWith(created.Text("secret")) > 0);
        }
    }
}
