using System.Collections.Immutable;
using Microsoft.Extensions.Logging;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Journals;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>Maintains the joint updates that announce activities.</summary>
internal sealed partial class ActivityUpdates(
    IGrainFactory grains, IEventStore store, IReadModel readModel, ILogger<ActivityUpdates> log) : ISingleton
{
    private const int AtOnce = 20;

    /// <summary>
    /// Updates the text to the activity's current state, and publishes it in the organisers' feeds. An update that staff withdrew stays withdrawn, and a centre
    /// that withdrew its consent by hand is not added again. If only people with its link may find the activity from now on, the update is withdrawn.
    /// </summary>
    public async Task BringInLine(ActivityId id, string stream, Activity of, long version, AnnounceActivity announcement)
    {
        var earlier = await WithdrawEarlier(id, of, Step);
        if (announcement.ErasesEarlier)
        {
            await EraseWithdrawn(id, of, Step);
        }

        if (!of.IsListed || earlier.Any(IsWithdrawnByStaff))
        {
            return;
        }

        var update = grains.Update(ActivityAnnouncement.IdFor(id, of.TimesUnlisted));
        foreach (var removal in of.Removals)
        {
            // Refused if the announcement never had the network, which leaves nothing to do.
            await update.RemoveNetwork(Step($"remove-{removal.Network}"), removal with { Reason = null }, CancellationToken.None);
        }

        if (await Draft(id, stream, of, update) is not { State: not UpdateState.Withdrawn } there)
        {
            LeftAlone(id);
            return;
        }

        var refusing = earlier.SelectMany(it => it.Centres).Where(it => it.Consent == ConsentState.Withdrawn).Select(it => it.Id).Except(announcement.Joined);
        var others = of.NamedOrganisers.Skip(1).Except(refusing).ToImmutableArray();
        var consents = there.Centres.ToImmutableDictionary(it => it.Id, it => it.Consent);
        foreach (var centre in announcement.Left.Except(others).Where(it => consents.GetValueOrDefault(it) == ConsentState.Accepted))
        {
            Check(id, await update.Answer(Step($"withdraw-{centre}"), new(centre, ConsentAnswer.Withdraw), CancellationToken.None));
        }

        var content = await Content(of, stream, there.Content.Networks);
        ImmutableArray<string> tags = [.. content.Tags.Union(there.Content.Tags.Except(announcement.Untagged ?? [])).Take(UpdateContentLimits.TagsItems)];
        var networks = content.Networks.RemoveRange(there.Removals.Select(it => it.Network));
        var unasked = others.RemoveAll(consents.ContainsKey);
        UpdateChange change = new(content.Texts, content.Topics, tags, networks, [.. unasked.Intersect(of.Centres)])
        {
            InviteMembers = [.. unasked.Except(of.Centres)],
            Kind = UpdateChangeKind.Automatic, ErasesEarlier = announcement.ErasesEarlier,
        };
        Check(id, await Revise(update, Step("revise"), change));
        foreach (var some in others.Where(
            it => announcement.Joined.Contains(it) || consents.GetValueOrDefault(it, ConsentState.Invited) == ConsentState.Invited)
            .Chunk(AtOnce))
        {
            var answers = await Task.WhenAll(some.Select(it => update.Answer(Step($"accept-{it}"), new(it, ConsentAnswer.Accept), CancellationToken.None)));
            Array.ForEach(answers, it => Check(id, it));
        }

        Check(id, await update.Publish(Step("publish"), CancellationToken.None));

        Command Step(string step) => new(Caller.System, $"{CommandsOf(id, of)}@{version}:{step}", "");
    }

    /// <summary>The beginning of the ids of commands to the current announcement.</summary>
    private static string CommandsOf(ActivityId id, Activity of) => of.TimesUnlisted == 0 ? $"{id}:announce" : $"{id}:announce-{of.TimesUnlisted}";

    /// <summary>
    /// Withdraws the announcements from before the activity was unlisted, and returns them as they were. All of them: it can have been unlisted and listed
    /// again since the last delivery.
    /// </summary>
    private async Task<List<UpdateView>> WithdrawEarlier(ActivityId id, Activity of, Func<string, Command> step)
    {
        List<UpdateView> earlier = [];
        foreach (var update in Enumerable.Range(0, of.TimesUnlisted).Select(it => grains.Update(ActivityAnnouncement.IdFor(id, it))))
        {
            var there = (await update.Get(Caller.System, CancellationToken.None)).Value;
            earlier.AddRange(there is null ? [] : [there]);
            if (there is { State: not UpdateState.Withdrawn })
            {
                var reason = new AnnouncementWords(of.Facts!.Profile.Language).IsUnlisted;
                Check(id, await update.Withdraw(step($"hide-{there.Id}"), reason, CancellationToken.None));
            }
        }

        return earlier;
    }

    /// <summary>A withdrawn announcement cannot be corrected, so all of it is erased.</summary>
    private async Task EraseWithdrawn(ActivityId id, Activity of, Func<string, Command> step)
    {
        foreach (var update in Enumerable.Range(0, of.TimesUnlisted + 1).Select(it => grains.Update(ActivityAnnouncement.IdFor(id, it))))
        {
            if ((await update.Get(Caller.System, CancellationToken.None)).Value is { State: UpdateState.Withdrawn } withdrawn)
            {
                Check(id, await update.Erase(step($"erase-{withdrawn.Id}"), ErasedTexts.AfterCorrection, CancellationToken.None));
            }
        }
    }

    /// <summary>
    /// An activity can return to what an erased version said, such as its first date. An update refuses that very text, and
    /// would go on showing the wrong date. A line break at the end makes it another text.
    /// </summary>
    private static async Task<Outcome<UpdateView>> Revise(IUpdateGrain update, Command command, UpdateChange change)
    {
        var outcome = await update.Revise(command, change, CancellationToken.None);
        return outcome.Refusal?.Code == UpdateRefusals.TextRedacted.Code
            ? await Revise(update, command, change with { Texts = [.. change.Texts!.Value.Select(it => it with { Body = $"{it.Body}\n" })] })
            : outcome;
    }

    private static bool IsWithdrawnByStaff(UpdateView update) =>
        update.State == UpdateState.Withdrawn && Activity.Languages.All(it => update.Reason != new AnnouncementWords(it).IsUnlisted);

    /// <summary>The existing update, or a new draft; null if it could not be created.</summary>
    private async Task<UpdateView?> Draft(ActivityId id, string stream, Activity of, IUpdateGrain update)
    {
        var found = await update.Get(Caller.System, CancellationToken.None);
        if (found.Refusal?.Code == UpdateRefusals.NotFound.Code)
        {
            Command command = new(Caller.System, $"{CommandsOf(id, of)}:draft", "");
            found = await update.Draft(command, new(of.Owner, await Content(of, stream, []), []), CancellationToken.None);
        }

        return Check(id, found) ? found.Value : null;
    }

    private async Task<UpdateContent> Content(Activity of, string stream, ImmutableArray<NetworkId> had)
    {
        var reason = of is { Reshaping: not null, ReasonHash: { } hash }
            ? (await store.ReadTexts(stream, [hash], CancellationToken.None)).GetValueOrDefault(hash)?.Body : null;
        var organisers = await grains.NamesOf(of.NamedOrganisers, CancellationToken.None);
        var house = of.Facts!.Profile.Location?.Centre is { } centre ? (await grains.NamesOf([centre], CancellationToken.None))[0] : null;
        return new([ActivityAnnouncement.Of(of, organisers, reason, house)], [.. of.Facts.Profile.Topics.Distinct()],
            of.Facts.Profile.Tags ?? [], await Networks(of, had));
    }

    /// <summary>The activity's network, if the update is already published there or the owner may publish there.</summary>
    private async Task<ImmutableArray<NetworkId>> Networks(Activity of, ImmutableArray<NetworkId> had) =>
        of.Facts!.Profile.Network is { } network
            && (had.Contains(network) || of.IsOfMember
                || await grains.NetworkQueries.Standings([network], of.Owner, CancellationToken.None) is [{ Exists: true, IsClosed: false, IsMember: true }])
            ? [network]
            : [];

    /// <summary>
    /// Returns true on success. A refusal is logged, and the next change tries again. If another delivery has the same command in progress, an exception makes
    /// the outbox retry.
    /// </summary>
    private bool Check(ActivityId id, Outcome<UpdateView> outcome)
    {
        if (outcome.Refusal is not { } refusal)
        {
            return true;
        }

        if (refusal.Code == CommonRefusals.InProgress.Code || refusal.Code == UpdateRefusals.Exists.Code)
        {
            throw new StorageException(refusal.Code, refusal.Detail);
        }

        Refuses(id, refusal.Code);
        return false;
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "The joint update on {Activity} was refused: {Code}")]
    private partial void Refuses(ActivityId activity, string code);

    [LoggerMessage(Level = LogLevel.Information, Message = "The joint update on {Activity} was withdrawn or cannot be changed; it stays as it is")]
    private partial void LeftAlone(ActivityId activity);
}
