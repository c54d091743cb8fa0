using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.OpenDoors;
using NetworkBackend.Recommendations;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Updates;
using NetworkBackend.Weekly;

namespace NetworkBackend.Silo.Demo;

/// <summary>
/// Loads a network from a file through the same grains as every other client. Loading it again changes nothing, so an interrupted load is completed by the next
/// one.
/// </summary>
internal sealed class DemoNetwork(
    IGrainFactory grains, DemoPictures pictures, DemoFiles files,
    DemoConsultations consultations, DemoActivities activities, DemoOfferings offerings, TimeProvider clock)
{
    public async Task Load(string file, CancellationToken cancellation)
    {
        var demo = await Read(file, cancellation);
        var folder = Path.Combine(Path.GetDirectoryName(file)!, "pictures");
        await Task.WhenAll([.. demo.Centres.Select(it => Load(it, folder, cancellation)), .. demo.Organisations.Select(it => Load(it, cancellation))]);
        await Task.WhenAll([.. demo.Networks.Select(it => Load(it, cancellation)), offerings.Load(demo, cancellation)]);

        // Past activities have no entries in feeds, so the order does not matter and they can load in parallel.
        await Task.WhenAll(activities.LoadPast(demo, cancellation), LoadInOrder(demo, folder, cancellation));
    }

    private async Task LoadInOrder(DemoFile demo, string folder, CancellationToken cancellation)
    {
        // Feeds are ordered by when entries joined, so the oldest is loaded first.
        var steps = demo.Updates.Select(it => (At: it.Published, Load: (Func<Task>)(() => Load(it, folder, cancellation))))
            .Concat((demo.Consultations ?? []).Select(
                it => (At: it.Deadline ?? DateTimeOffset.MaxValue, Load: (Func<Task>)(() => consultations.Load(it, cancellation)))));
        foreach (var (_, load) in steps.OrderBy(it => it.At))
        {
            await load();
        }

        await activities.LoadComing(demo, cancellation);
    }

    private async Task Load(DemoFile.Centre centre, string folder, CancellationToken cancellation)
    {
        CentreProfile profile = new(
            Kind: centre.Kind,
            Name: centre.Name,
            Summary: centre.Summary,
            Place: centre.Place,
            Region: centre.Region,
            Site: centre.Site,
            Departments: [.. centre.Departments ?? []],
            Values: [.. centre.Values ?? []],
            Board: null,
            Contact: centre.Contact);
        DemoSteps.Check(await grains.Centre(new(centre.Id)).Put(DemoSteps.CommandFor("centre", centre.Id), profile, cancellation));
        if (await pictures.Load(new(centre.Id), centre.Picture, folder, cancellation) is { } picture)
        {
            DemoSteps.Check(await grains.Centre(new(centre.Id)).Put(
                DemoSteps.CommandFor("centre-picture", centre.Id), profile with { Picture = picture }, cancellation));
        }

        if (centre.Hours is { } hours)
        {
            var week = WeeklyTimes.None with { Times = [.. hours.Times.Select(it => new WeeklyTime([.. it.Days], it.Starts, it.Ends))] };
            CentreHours written = new(week, hours.Visits, FirstVisit: hours.FirstVisit, Checked: Oslo.DayOf(clock.GetUtcNow()));
            DemoSteps.Check(await grains.Hours(new(centre.Id)).Put(DemoSteps.CommandFor("hours", centre.Id), written, cancellation));
        }
    }

    private async Task Load(DemoFile.Organisation it, CancellationToken cancellation) =>
        DemoSteps.Check(await grains.Member(new(it.Id)).Put(DemoSteps.CommandFor("member", it.Id), new(it.Kind, it.Name, null, null), cancellation));

    private async Task Load(DemoFile.Network network, CancellationToken cancellation)
    {
        NetworkId id = new(network.Id);
        var from = Day(network.From ?? network.Since);
        DemoSteps.Check(await grains.Network(id).Put(
            DemoSteps.CommandFor("network", network.Id), new(network.Kind, network.Name, [.. network.Goals ?? []], from, Day(network.To)), cancellation));
        await Task.WhenAll(network.Members.Select(async member =>
        {
            var membership = grains.Membership(id, new(member.Id));
            DemoSteps.Check(await membership.Invite(DemoSteps.CommandFor("invite", $"{network.Id}/{member.Id}"), member.Role, cancellation));
            DemoSteps.Check(await membership.Accept(DemoSteps.CommandFor("accept", $"{network.Id}/{member.Id}"), from, cancellation));
        }));
    }

    private async Task Load(DemoFile.Update update, string folder, CancellationToken cancellation)
    {
        UpdateId id = new($"upd-{Digest.Of($"{update.Owner}\n{update.Title}", 20)}");
        var grain = grains.Update(id);
        UpdateContent content = new(
            [new(update.Language, update.Title, update.Summary)], [.. update.Topics ?? []], [.. update.Tags ?? []],
            [.. (update.Networks ?? []).Select(it => new NetworkId(it))],
            Picture: await pictures.Load(new(update.Owner), update.Picture, folder, cancellation))
        {
            Material = update.Material is { } kind ? new(kind, [.. update.ForWhom ?? []]) : null,
        };
        var attached = await files.Load(new(update.Owner), update.Files ?? [], Path.Combine(folder, "..", "files"), cancellation);
        var others = (update.JointWith ?? []).Select(it => new OrganisationId(it)).ToImmutableArray();
        UpdateDraft draft = new(new(update.Owner), content, others, update.Published) { Files = attached };
        DemoSteps.Check(await grain.Draft(DemoSteps.CommandFor("draft", id.Value), draft, cancellation));
        foreach (var centre in others)
        {
            DemoSteps.Check(await grain.Answer(DemoSteps.CommandFor("answer", $"{id}/{centre}"), new(centre, ConsentAnswer.Accept), cancellation));
        }

        DemoSteps.Check(await grain.Publish(DemoSteps.CommandFor("publish", id.Value), cancellation));
        await Load(id, update.Recommendations ?? [], cancellation);
    }

    private async Task Load(UpdateId report, IReadOnlyList<DemoFile.Recommendation> all, CancellationToken cancellation)
    {
        if (all.Count == 0)
        {
            return;
        }

        var grain = grains.Recommendations(report);
        DemoSteps.Check(await grain.Write(
            DemoSteps.CommandFor("recommend", report.Value), [.. all.Select(it => new WrittenRecommendation(null, it.Text, null, it.Service))], cancellation));
        foreach (var (i, it) in all.Index().Where(it => it.Item.Answer is not null))
        {
            DateOnly? again = it.DaysAhead is { } days ? Oslo.DayOf(clock.GetUtcNow()).AddDays(days) : null;
            DemoSteps.Check(await grain.Answer(
                DemoSteps.CommandFor("answer-recommendation", $"{report}/{i + 1}"), i + 1, new(it.Answer!.Value, it.Said!, again), false, cancellation));
        }
    }

    private static async Task<DemoFile> Read(string file, CancellationToken cancellation)
    {
        try
        {
            await using var stream = File.OpenRead(file);
            return await JsonSerializer.DeserializeAsync<DemoFile>(stream, DemoFile.Json, cancellation) ?? throw new JsonException("it is empty");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or JsonException)
        {
            throw new SiloRefusedException($"The demo network '{file}' cannot be read: {e.Message}", e);
        }
    }

    /// <summary>A date, or the first day of a year.</summary>
    private static DateOnly? Day(string? text) => text switch
    {
        null => null,
        { Length: 4 } => new DateOnly(int.Parse(text, CultureInfo.InvariantCulture), 1, 1),
        _ => DateOnly.ParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture),
    };
}
