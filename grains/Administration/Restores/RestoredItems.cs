using System.Globalization;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Keys;
using NetworkBackend.Notifications;
using NetworkBackend.Offerings;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;

namespace NetworkBackend.Restores;

/// <summary>Something that a restore has changed.</summary>
/// <param name="Title">What people call it.</param>
/// <param name="Owner">Its organisation.</param>
/// <param name="DeskPath">Its address within an organisation's desk.</param>
/// <param name="HasEnded">True if nobody needs its texts any more.</param>
internal sealed record RestoredItem(
    string Title,
    OrganisationId? Owner = null,
    string? DeskPath = null,
    bool HasEnded = false
)
{
    /// <summary>The day by which people know it, if that is not the day of its creation.</summary>
    public DateTimeOffset? IdentifyingDate { get; init; }
}

/// <summary>
/// Looks up names for the ids in <c>erased.log</c>. They are never stored, so an erasure reaches them.
/// </summary>
internal sealed class RestoredItems(IGrainFactory grains, IReadModel readModel) : ISingleton
{
    /// <summary>Null if the item is gone, or hidden from the caller.</summary>
    public Task<RestoredItem?> Find(Caller by, string stream, PhraseSelector say, CancellationToken cancellation) =>
        Find(by, stream.Split('/')[0], GrainAccess.IdOfStream(stream), say, cancellation);

    private async Task<RestoredItem?> Find(
        Caller by,
        string grainType,
        string id,
        PhraseSelector say,
        CancellationToken cancellation
    ) =>
        grainType switch
        {
            "update" or "recommendations" => await FindUpdate(by, id, cancellation),
            "activity" or "proceedings" or "evaluation" => await FindActivity(by, id, cancellation),
            "offering" => await FindOffering(id, cancellation),
            "consultation" => await FindConsultation(by, id, cancellation),
            "picture" => await FindItemWithPicture(by, id, say, cancellation),
            "page" => await FindPage(by, id, cancellation),
            "source" => await FindSource(by, id, cancellation),
            "webhook" => await FindWebhook(by, id, cancellation),
            "key" => await FindKey(id, cancellation),
            "person" => await FindPerson(by, id, cancellation),
            "centre" => new(
                await LoadOrganisationName(new OrganisationId(id), cancellation) ?? id,
                new OrganisationId(id),
                "senteret"
            ),
            "member" => new(
                await LoadOrganisationName(new OrganisationId(id), cancellation) ?? id,
                new OrganisationId(id),
                "organisasjonen"
            ),
            "network" => new(await LoadNetworkName(id, cancellation), DeskPath: $"nettverk/{id}"),
            "membership" when id.Split('/') is [var network, var member] => new(
                await LoadNetworkName(network, cancellation),
                new OrganisationId(member)
            ),
            "hours" => new(
                say["Åpningstider", "Opningstider", "Opening hours"],
                new OrganisationId(id),
                "apningstider"
            ),
            "calendar" => new(say["Kalender", "Calendar"], new OrganisationId(id), "tilbud/kalender"),
            "help-words" => new(say["Hjelpeord", "Help words"], DeskPath: "hjelpeord"),
            _ => null,
        };

    /// <summary>
    /// What a step is about within its item; null if that means nothing to people. Participants are never named.
    /// </summary>
    public async Task<string?> DescribeRemovalSubject(
        Removal step,
        PhraseSelector say,
        CancellationToken cancellation
    ) =>
        step.ActionCode switch
        {
            "role-removed"
            or "door-links-ended"
            or "consent-ended"
            or "invitation-ended"
            or "co-publisher-removed"
            or "organiser-left"
            or "organiser-removed"
            or "organiser-uninvited"
            or "partner-removed"
            or "party-left"
            or "party-taken-off"
            or "lead-handed-over"
            or "signature-withdrawn"
            or "succeeded-by"
            or "mention-declined" => await LoadOrganisationName(new OrganisationId(step.SubjectParts[0]), cancellation),
            "network-removed" or "removed-by-network" => await LoadNetworkName(step.AffectedIdsOrDates, cancellation),
            "days-closed" or "day-cancelled" or "closing-applies" => string.Join(
                " – ",
                step.SubjectParts.Distinct().Select(it => FormatDay(it, say))
            ),
            "delayed" or "time-cancelled" or "lost-with-offering" => MailDates.FormatTime(
                step.TimeInSubjectPart(0),
                say
            ),
            _ when EditedOut.From(step) is { } edit => RestoreWording.FieldName(edit.Key, say),
            "words-removed" => RestoreWording.FieldName(step.AffectedIdsOrDates, say),
            _ => null,
        };

    /// <summary>
    /// Names an item by its kind and date, because its title can be what a restore has emptied. The title follows if
    /// it is still there.
    /// </summary>
    public async Task<string> DescribeByKindAndDate(
        RestoredItem item,
        string stream,
        PhraseSelector say,
        CancellationToken cancellation
    )
    {
        if (RestoreWording.DatedItemLabel(stream.Split('/')[0], say) is not { } kind)
        {
            return item.Title;
        }

        var created = await readModel.Query(
            $"SELECT at FROM journal WHERE stream = {stream} AND version = 1",
            row => row.Time("at"),
            cancellation
        );
        var dated = $"{kind} {MailDates.FormatDay(item.IdentifyingDate ?? created.Single(), say)}";
        return item.Title is "" or ErasedTexts.Untitled ? dated : $"{dated}, {item.Title}";
    }

    public async Task<string?> LoadOrganisationName(OrganisationId? organisation, CancellationToken cancellation)
    {
        if (organisation is not { } id)
        {
            return null;
        }

        var centre = (await grains.Centre(id).Get(cancellation)).Value;
        return centre?.Profile.Name ?? (await grains.Member(id).Get(cancellation)).Value?.Profile.Name;
    }

    private static string FormatDay(string date, PhraseSelector say) =>
        MailDates.FormatDay(Oslo.InstantOfLocalTime(DateTime.Parse(date, CultureInfo.InvariantCulture)), say);

    private async Task<string> LoadNetworkName(string id, CancellationToken cancellation) =>
        (await grains.Network(new(id)).Get(cancellation)).Value?.Profile.Name ?? id;

    private async Task<RestoredItem?> FindUpdate(Caller by, string id, CancellationToken cancellation)
    {
        if ((await grains.Update(new(id)).Get(by, cancellation)).Value is not { } update)
        {
            return null;
        }

        var title = update.Content.Texts.Select(it => it.Title).FirstOrDefault(it => it.Length > 0)
            ?? ErasedTexts.Untitled;
        return new(title, update.Owner, $"saker/{id}", HasEnded: update.State == UpdateState.Withdrawn)
        {
            IdentifyingDate = update.Published,
        };
    }

    private async Task<RestoredItem?> FindActivity(Caller by, string id, CancellationToken cancellation)
    {
        var activity = (await grains.Activity(new(id)).Get(by, cancellation)).Value;
        return activity is null
            ? null
            : new(activity.Profile.Title, activity.Owner, $"aktiviteter/{id}") { IdentifyingDate = activity.Starts };
    }

    private async Task<RestoredItem?> FindOffering(string id, CancellationToken cancellation)
    {
        var offering = (await grains.Offering(new(id)).Get(Caller.System, cancellation)).Value;
        return offering is { Facts.Texts: [var text, ..] }
            ? new(text.Title, offering.Owner, $"tilbud/{id}", HasEnded: offering.State == OfferingState.Ended)
            : null;
    }

    private async Task<RestoredItem?> FindConsultation(Caller by, string id, CancellationToken cancellation)
    {
        var consultation = (await grains.Consultation(new(id)).Get(by, cancellation)).Value;
        return consultation is null ? null : new(consultation.Profile.Title, DeskPath: $"svar/{id}");
    }

    /// <summary>A picture has no page of its own, so it is named after an item that shows it.</summary>
    private async Task<RestoredItem?> FindItemWithPicture(
        Caller by,
        string id,
        PhraseSelector say,
        CancellationToken cancellation
    )
    {
        if (await PictureUses.ListUses(readModel, new PictureId(id), cancellation) is not [var use, ..])
        {
            return null;
        }

        return await Find(by, use.GrainType, use.Id, say, cancellation);
    }

    private async Task<RestoredItem?> FindPage(Caller by, string id, CancellationToken cancellation)
    {
        var page = (await grains.Page(new(id)).GetIncludingHidden(by, cancellation)).Value;
        return page is { Texts: [var text, ..] } ? new(text.Title, page.Centre, $"sider/{id}") : null;
    }

    private async Task<RestoredItem?> FindSource(Caller by, string id, CancellationToken cancellation)
    {
        var source = (await grains.Source(new(id)).Get(by, cancellation)).Value;
        return source is null ? null : new(source.Label, source.Centre, "kilder");
    }

    /// <summary>Named by its host, because the rest of the address can be a secret.</summary>
    private async Task<RestoredItem?> FindWebhook(Caller by, string id, CancellationToken cancellation)
    {
        var webhook = (await grains.Webhook(new(id)).Get(by, cancellation)).Value;
        return webhook is null ? null : new(new Uri(webhook.Address).Host, webhook.Organisation);
    }

    private async Task<RestoredItem?> FindPerson(Caller by, string id, CancellationToken cancellation)
    {
        var person = (await grains.Person(new(id)).Get(by, cancellation)).Value;
        return person?.Details?.Name is { } name ? new(name) : null;
    }

    private async Task<RestoredItem?> FindKey(string id, CancellationToken cancellation)
    {
        var label = await KeyLabels.ReadLabel(readModel, new KeyId(id), cancellation);
        var holders = await readModel.Query(
            $"""
            SELECT k.organisation AS organisation, p.name AS name FROM key_row k LEFT JOIN person p ON p.id = k.person
            WHERE k.id = {id}
            """,
            row => (row.TextOrNull("organisation"), row.TextOrNull("name")),
            cancellation
        );
        var (organisation, person) = holders.FirstOrDefault();
        var title = person is null ? label : $"{person}: {label}";
        return new(title.Length > 0 ? title : id, organisation is null ? null : new(organisation));
    }
}
