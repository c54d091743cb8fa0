using System.Collections.Immutable;
using System.Globalization;
using Microsoft.Extensions.Primitives;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Materials;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Desk.Versions;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>Writes, publishes and edits an organisation's updates.</summary>
internal sealed class UpdateFormPages(IGrainFactory grains, PageRenderer renderer, PictureUploads pictures, FileUploads files) : IDeskSection
{
    /// <summary>The value that invites all regional centres.</summary>
    public const string AllRegional = "regionale";

    /// <summary>The query parameter after a form that asked other centres.</summary>
    private const string Asked = "spurt";

    /// <summary>The maximum number of retries after concurrent edits.</summary>
    private const int Attempts = 5;

    public ImmutableArray<DeskPage> Pages =>
    [
        new("newItem", "GET", "/desk/{organisation}/saker/ny", Role.Editor, (it, _) => Task.FromResult(Begin(it))),
        new("itemPage", "GET", "/desk/{organisation}/saker/{id}", Role.Reader, Show),
        new("saveItem", "POST", "/desk/{organisation}/saker/{id}", Role.Editor, Save)
            { Publishes = (it, cancellation) => PublicItemTexts.Of(grains, files, it, cancellation), TakesFiles = true },
    ];

    /// <summary>Redirects to a new id, under which the input is kept until it is saved.</summary>
    private static DeskResponse Begin(DeskRequest it) => DeskResponse.To($"{it.At.Home}/saker/{DeskRequest.NewId("upd")}");

    private async Task<DeskResponse> Show(DeskRequest it, CancellationToken cancellation)
    {
        if (it.Id<UpdateId>() is not { } id)
        {
            return DeskResponse.To($"{it.At.Home}/saker");
        }

        var found = await grains.Update(id).Get(it.By, cancellation);
        if (found.Refusal?.Code == "update.deleted" || (found.Value is { State: UpdateState.Withdrawn } gone && gone.Owner == it.Organisation))
        {
            return DeskResponse.To($"{it.At.Home}/saker/{id}/fjernet");
        }

        if (found is { Succeeded: false, Refusal.Kind: not RefusalKind.NotFound })
        {
            return DeskResponse.To($"{it.At.Home}/saker");
        }

        if (found.Succeeded && (found.Value.Owner != it.Organisation || !it.At.MayEdit || found.Value.State == UpdateState.Merged))
        {
            return found.Value.Content.Texts.IsEmpty ? DeskResponse.To($"{it.At.Home}/saker") : await Shown(it, found.Value, cancellation);
        }

        await MarkRead(it, found.Value, cancellation);
        var picture = await pictures.Chosen(it, found.Value?.Content.Picture, cancellation);
        return await Editor(
            WithQuestions(it, found.Value),
            it.Form.Count > 0 ? Read(it, id, found.Value) with { Picture = picture, Material = await Material(it, found.Value, cancellation) }
                : UpdateFormModel.Of(id, found.Value, picture, it.At.WrittenLanguage));
    }

    /// <summary>Adds to the success message which centres are asked now.</summary>
    private static DeskContext WithQuestions(DeskRequest it, UpdateView? item)
    {
        var words = it.At.Words;
        ImmutableArray<OrganisationId> asked =
            [.. (item?.Centres ?? []).Where(centre => centre.Consent == ConsentState.Invited).Select(centre => centre.Id)];
        return it.Query.ContainsKey(InvitationPages.TakenBack) ? it.At with { Done = words.QuestionTakenBack }
            : it.At.Done is { } done && it.Query.ContainsKey(Asked) && !asked.IsEmpty
                ? it.At with { Done = $"{done} {words.AreAsked(it.At.Site.Together(asked), asked.Length)}" }
            : it.At;
    }

    /// <summary>Whoever opens an item has read the others' answers or corrections, which then leave the list of tasks.</summary>
    private async Task MarkRead(DeskRequest it, UpdateView? item, CancellationToken cancellation)
    {
        if (item is not null && it.At.MayEdit && item.Unread.Contains(it.Organisation))
        {
            var command = it.Command(string.Create(CultureInfo.InvariantCulture, $":read-{item.Version}"));
            await grains.Update(item.Id).Read(command, it.Organisation, cancellation);
        }
    }

    /// <summary>Saves the update, and publishes it if requested. The input is never lost, whatever error occurs.</summary>
    private async Task<DeskResponse> Save(DeskRequest it, CancellationToken cancellation)
    {
        if (it.Id<UpdateId>() is not { } id)
        {
            return DeskResponse.To($"{it.At.Home}/saker");
        }

        var saved = (await grains.Update(id).Get(it.By, cancellation)).Value;
        var (picture, error) = await pictures.Take(it, saved?.Content.Picture, cancellation);
        var written = Read(it, id, saved) with { Picture = picture, Material = await Material(it, saved, cancellation) };
        if (it.Has("sprak") && UpdateFormModel.AllLanguages.Contains(it.Text("sprak")))
        {
            return await Editor(it.At, written with { Texts = written.Texts.Add(new(it.Text("sprak"), "", "", "")) });
        }

        error ??= FileUploads.Error(it);
        error ??= written.When.Length > 0 && it.Time("nar") is null ? it.At.Words.GiveTime
            : it.Text("knapp") is "publiser" or "na" && written.Texts.All(text => string.IsNullOrWhiteSpace(text.Body)) ? it.At.Words.WriteSomething
            : null;
        if (error is not null || it.Text("knapp") == "vis")
        {
            return await Editor(it.At.With(error), written with { IsPreviewed = error is null });
        }

        var asks = written.Ask.Length > 0 || written.Kind == UpdateFormModel.NewContent;
        var (outcome, conflict) = await Write(it, written, cancellation);
        if (conflict is not null)
        {
            return await Editor(it.At.With(conflict.ChangedMeanwhile ?? it.At.Words.SayWhatIsChanged), conflict);
        }

        if (outcome.Succeeded)
        {
            written = written.After(outcome.Value);
            outcome = await Publish(it, written, cancellation);
        }

        if (outcome is { Succeeded: true, Value: { State: UpdateState.Published } now } && it.Has("slett-gammelt")
            && await new EarlierVersions(grains).EraseAll(it, now, cancellation) is { } notErased)
        {
            return await Editor(it.At.With(notErased), written);
        }

        return outcome.Succeeded ? DeskResponse.To(
            $"{it.At.Home}/saker/{id}{(asks ? $"?{Asked}=ja" : "")}",
            outcome.Value.PublishAt is not null ? "planlagt" : it.Text("knapp") is "publiser" or "na" ? "publisert" : written.When.Length > 0 ? "ikke-planlagt"
                : "lagret")
            : await Editor(it.At.With(it.At.Words.RefusalOfDeleted(outcome.Refusal) ?? it.At.Words.RefusalOf(outcome.Refusal)), written);
    }

    /// <summary>Publishes or schedules the update, as requested. A plan stays when something is corrected, unless its time is removed.</summary>
    private async Task<Outcome<UpdateView>> Publish(DeskRequest it, UpdateFormModel written, CancellationToken cancellation)
    {
        var update = grains.Update(written.Id);
        return written.IsOut ? written.Saved!
            : it.Text("knapp") == "publiser" && it.Time("nar") is { } time ? await update.Schedule(it.Command(":plan"), time, cancellation)
            : it.Text("knapp") is "publiser" or "na" ? await update.Publish(it.Command(":publish"), cancellation)
            : written.Saved!.PublishAt is null ? written.Saved
            : it.Text("knapp") == "lagre" && it.Time("nar") is { } kept ? await update.Schedule(it.Command(":plan"), kept, cancellation)
            : await update.Unschedule(it.Command(":unplan"), cancellation);
    }

    /// <summary>
    /// Saves the changed fields. If somebody else changed the same language concurrently, returns both texts instead; and the form as it was, if other centres
    /// have their names on the text and the writer has not said what the change is.
    /// </summary>
    private async Task<(Outcome<UpdateView> Outcome, UpdateFormModel? Conflict)> Write(DeskRequest it, UpdateFormModel written, CancellationToken cancellation)
    {
        var update = grains.Update(written.Id);
        var changed = written.Texts.Where(text => text.IsChanged).ToArray();
        if (written.Saved is null)
        {
            UpdateContent content = new([.. changed.Select(TextOf)], written.Topics, [], written.Networks, Picture: written.Picture?.Id)
            {
                Media = written.Material.Media, Material = written.Material.Material,
            };
            UpdateDraft draft = new(it.Organisation, content, written.Ask)
            {
                Publish = it.Text("knapp") == "publiser" && it.Time("nar") is null, Files = [.. written.Material.Files.Select(file => file.Id)],
            };
            return (await update.Draft(it.Command(":draft"), draft, cancellation), null);
        }

        for (var attempt = 1; ; attempt++)
        {
            var now = await update.Get(it.By, cancellation);
            if (!now.Succeeded)
            {
                return (now, null);
            }

            var conflicting = written.Texts.Select(
                text => text.IsChanged && TextIn(now.Value, text.Language) is { } theirs && UpdateTextForm.SignOf(theirs) is var sign && sign != text.Base
                && sign != UpdateTextForm.SignOf(TextOf(text)) ? text with { Theirs = theirs, Base = sign } : text).ToImmutableArray();
            if (conflicting.Any(text => text.Theirs is not null))
            {
                return (now, written with { Texts = conflicting, Saved = now.Value, ChangedMeanwhile = await WhoChanged(it, now.Value, cancellation) });
            }

            var texts = now.Value.Content.Texts.Select(text => changed.FirstOrDefault(mine => mine.Language == text.Language) is { } mine ? TextOf(mine) : text)
                .Concat(changed.Where(mine => TextIn(now.Value, mine.Language) is null).Select(TextOf)).Where(
                    text => text.Title.Length > 0 || text.Body.Length > 0).ToImmutableArray();
            var invite = written.Ask.Where(asked => now.Value.Centres.All(other => other.Id != asked)).ToImmutableArray();
            var change = written.Change with
            {
                Texts = texts, Invite = invite.IsEmpty ? null : invite,
                Kind = written.Kind == UpdateFormModel.Correction ? UpdateChangeKind.Correction : UpdateChangeKind.NewContent,
                ErasesOldFiles = it.Has("slett-gammelt"),
            };
            written = written with { Saved = now.Value };
            var saysOtherwise = !texts.SequenceEqual(now.Value.Content.Texts) || change.HasNoPicture || change.Picture is not null || change.Files is not null
                || change.Media is not null;
            if (saysOtherwise && written is { HasOtherNames: true, Kind: "" })
            {
                return (now, written);
            }

            var outcome = await update.Revise(
                it.Command(string.Create(CultureInfo.InvariantCulture, $":revise{attempt}"), now.Value.Version), change, cancellation);
            if (outcome.Succeeded || outcome.Refusal.Kind != RefusalKind.Stale || attempt == Attempts)
            {
                return (outcome, null);
            }
        }
    }

    /// <summary>Says who changed the text last.</summary>
    private async Task<string> WhoChanged(DeskRequest it, UpdateView now, CancellationToken cancellation) => it.At.Words.ChangedBy(
        await grains.VersionQueries.LastAuthor(it.By, "update", now.Id.Value, cancellation), await new Authors(grains).Of(it, cancellation), it.At);

    private async Task<MaterialForm> Material(DeskRequest it, UpdateView? saved, CancellationToken cancellation) =>
        MaterialForm.Read(it, await files.Chosen(it, saved?.Content.Files ?? [], cancellation), saved?.Content);

    private static UpdateFormModel Read(DeskRequest it, UpdateId id, UpdateView? saved)
    {
        ImmutableArray<string> languages =
            [.. (saved?.Content.Texts ?? []).Select(text => text.Language).Append(it.At.WrittenLanguage).Concat(UpdateFormModel.AllLanguages).Distinct()];
        var texts = languages.Where(language => it.Has($"tekst-{language}"))
            .Select(language => new UpdateTextForm(language, it.Line($"tittel-{language}"), it.Text($"tekst-{language}"), it.Text($"fra-{language}")))
                .ToImmutableArray();
        var asked = it.Form["spor"];
        ImmutableArray<OrganisationId> ask =
        [
            .. it.At.Site.Centres.Where(centre => centre.Id != it.Organisation
                && (asked.Contains(centre.Id.Value) || (asked.Contains(AllRegional) && centre.Profile.Kind == CentreKind.Regional)))
                .Select(centre => centre.Id),
        ];
        return new(id, saved, texts.IsEmpty ? UpdateFormModel.TextsOf(saved, it.At.WrittenLanguage) : texts)
        {
            Kind = it.Text("endring") is UpdateFormModel.Correction or UpdateFormModel.NewContent ? it.Text("endring") : "",
            Ask = ask,
            When = it.Text("nar"),
            Topics = Kept(it.Form["tema"], it.Text("var-tema"), RecoveryTopic.All.Select(topic => topic.Key)),
            TopicsBefore = it.Text("var-tema"),
            Networks = [.. Kept(it.Form["nettverk"], it.Text("var-nettverk"), it.At.Site.Networks.Select(network => network.Id.Value))
                .Select(network => new NetworkId(network))],
            NetworksBefore = it.Text("var-nettverk"),
            PictureBefore = it.Text("var-bilde"),
        };
    }

    /// <summary>Returns the selected values, in their previous order first.</summary>
    private static ImmutableArray<string> Kept(StringValues ticked, string before, IEnumerable<string> all) =>
        [.. before.Split(' ', StringSplitOptions.RemoveEmptyEntries).Concat(all).Distinct(StringComparer.Ordinal).Where(ticked.Contains)];

    private static UpdateText TextOf(UpdateTextForm text) => new(text.Language, text.Title, text.Body);

    private static UpdateText? TextIn(UpdateView update, string language) => update.Content.Texts.FirstOrDefault(text => text.Language == language);

    private async Task<DeskResponse> Editor(DeskContext at, UpdateFormModel written)
    {
        var standings = await grains.NetworkQueries.Standings(
            [.. at.Site.Networks.Select(network => network.Id)], at.Organisation!.Value, CancellationToken.None);
        written = written with { Material = written.Material with { Properties = await files.Properties(written.Material.Files, CancellationToken.None) } };
        written = written with { MemberOf = [
            .. at.Site.Networks.Where(network => standings.Any(it => it.Id == network.Id && it is { IsMember: true, IsClosed: false }))],
            Unattended = await grains.UpdateQueries.Unattended([.. at.Site.Centres.Select(centre => centre.Id)], CancellationToken.None) };
        return await renderer.Desk<UpdateFormPage>(at, written);
    }

    private async Task<DeskResponse> Shown(DeskRequest it, UpdateView update, CancellationToken cancellation)
    {
        await MarkRead(it, update, cancellation);
        var hasChanged = update.Unconfirmed.Any(consent => consent.Centre == it.Organisation);
        var changes = hasChanged ? (await grains.Update(update.Id).ChangesFor(it.By, it.Organisation, cancellation)).Value : [];
        var overtaken = it.Query.ContainsKey(InvitationPages.Overtaken) ? it.At.Words.HasNewContent : null;
        return await renderer.Desk<InvitationPage>(
            it.At.With(overtaken),
            new InvitationModel(update, await pictures.Find(update.Content.Picture, cancellation), hasChanged, changes.IsDefault ? [] : [
                .. await Task.WhenAll(changes.Select(
                    async text => text with { Runs = await grains.VersionQueries.AsRead(text.Runs, cancellation) }))]));
    }
}
