using NetworkBackend.Networks;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Materials;
using NetworkBackend.Web.Desk.Networks;
using NetworkBackend.Web.Desk.Pictures;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The fields of an update.</summary>
internal static class UpdateForm
{
    /// <summary>What the writer says about a change to something that other centres have their names on.</summary>
    public const string Correction = "retting",
        NewContent = "nytt";

    /// <summary>The box that keeps an update within its networks.</summary>
    public const string MembersOnly = "bare-medlemmer";

    /// <summary>The supported languages, the most frequent first.</summary>
    public static ImmutableArray<string> AllLanguages { get; } = ["nb", "nn", "nb-x-lettlest", "se", "en"];

    /// <param name="submittedRequest">The request with what was typed, which can be in further languages.</param>
    /// <param name="savedUpdate">The stored update; null for a new one.</param>
    /// <param name="networks">The networks that the organisation is a member of.</param>
    public static Form<UpdateContent> Build(
        DeskRequest submittedRequest,
        UpdateView? savedUpdate,
        NetworkChoice networks
    )
    {
        var content = savedUpdate?.Content ?? new(Texts: [], Topics: [], Tags: [], Networks: []);
        var words = submittedRequest.Context.Words;
        var isOut = savedUpdate.IsHiddenUntilCompared || savedUpdate is { State: UpdateState.Published };
        Form<UpdateContent> form = new(content)
        {
            StoredVersion = savedUpdate?.Version ?? 0,
            EventStreamKey = ("update", $"{savedUpdate?.Id}"),
            VersionHistoryKey = isOut
                ? new(DraftVersions.Name, $"{savedUpdate?.Id}", DraftVersions.Published)
                : new(DraftVersions.Name, $"{savedUpdate?.Id}"),
            IsPublic = isOut || savedUpdate?.PublishAt is not null,
            IsScheduled = !isOut && savedUpdate?.PublishAt is not null,
            IsPublishRequest = it => it.PressedButton is UpdateButtons.Publish or UpdateButtons.PublishNow,
            HasInputThatDraftsLack = it => it.ReadText("nar").Length > 0,
            IsPublicAfterRequest = it =>
                !IsNonSavingButton(it)
                && (isOut || ReadPublicationSchedule(it, savedUpdate) is { IsNow: true } or { At: not null }),
            Files = content.Files,
            AsksAboutPersonNames = savedUpdate?.Source is not null,
            ReportedActivity = savedUpdate?.Source?.Activity,
        };
        var added = AllLanguages.Where(it =>
            submittedRequest.HasField($"tittel-{it}")
            || submittedRequest.HasField($"tekst-{it}")
            || submittedRequest.ReadText("sprak") == it
        );
        UpdateText[] texts =
        [
            .. content
                .Texts.DefaultIfEmpty(Blank(submittedRequest.Context.LanguageOfNewText))
                .UnionBy(added.Select(Blank), it => it.Language),
        ];
        var membersOnly = Field.Checkbox(words.OnlyForMembers, MembersOnly, content.Audience == Audience.Members);
        var publishingTime = Field.DateTime(words.PublishingTime, "nar", savedUpdate?.PublishAt);
        var hasFixedAudience =
            isOut
            || savedUpdate?.Centres.Any(it => it.Consent is ConsentState.Invited or ConsentState.Accepted) is true;
        return form.AddFields(
                texts.SelectMany(it => FieldsOf(it, words, isOnly: texts.Length == 1)),
                (updateContent, request) => updateContent with { Texts = ReadTexts(request, texts, form) }
            )
            .BeginFold(words.LanguagesAndMore)
            .AddText(UpdateContentFields.Byline, words.Byline, "skrevet-av")
            .AddTags(UpdateContentFields.Tags, words)
            .AddTopics(submittedRequest.Context, content.Topics, (it, topics) => it with { Topics = topics })
            .Add(
                Field.Checkboxes(words.ForNetworks, NetworkChoice.Name, networks.Options, Ids(content)) with
                {
                    FoldTitle = Form.Unplaced,
                },
                (updateContent, request) =>
                    updateContent with
                    {
                        Networks =
                        [
                            .. ReadTickedValues(request, form["nettverk"], Ids(updateContent))
                                .Select(id => new NetworkId(id)),
                        ],
                    }
            )
            .Add(hasFixedAudience ? null : membersOnly with { FoldTitle = Form.Unplaced }, (updateContent, request) =>
                updateContent with
                {
                    Audience = request.HasField(MembersOnly) ? Audience.Members : Audience.Public,
                }
            )
            .Add(isOut ? null : publishingTime with { FoldTitle = words.PublishLater })
            .AddOriginalUrlAndDate(savedUpdate, words)
            .BeginFold(words.IsMaterial)
            .AddMaterialFields(content, submittedRequest);

        static UpdateText Blank(string language) => new(language, "", "");

        static IEnumerable<string> Ids(UpdateContent content) => content.Networks.Select(it => it.Value);
    }

    public static IEnumerable<Field> FieldsOf(UpdateText text, DeskWords words, bool isOnly)
    {
        var language = text.Language;
        var suffix = isOnly && !words.IsEnglish ? "" : $" ({words.NameOfLanguage(text.Language)})";
        var title = Field.ForDeclaredText(
            UpdateTextFields.Title,
            words.Title + suffix,
            $"tittel-{language}",
            text.Title
        );
        var body = Field.ForDeclaredText(UpdateTextFields.Body, words.Text + suffix, $"tekst-{language}", text.Body);
        return
        [
            title with
            {
                IsRequired = false,
                Placeholder = words.TitleMayBeEmpty,
                TextLanguage = language,
            },
            body with
            {
                Type = InputType.Editor,
                TextLanguage = language,
            },
        ];
    }

    /// <summary>True for the buttons that save nothing: the preview, another language, and moving a picture.</summary>
    public static bool IsNonSavingButton(DeskRequest request) =>
        request.PressedButton == UpdateButtons.Preview
        || request.HasField("sprak")
        || request.HasField(PictureOrder.Move);

    /// <summary>
    /// When the form publishes; null to leave that as it is. A plan stays when something is corrected, unless its time
    /// is removed.
    /// </summary>
    public static Publication? ReadPublicationSchedule(DeskRequest request, UpdateView? savedUpdate) =>
        (request.PressedButton, request.ReadLocalDateTime("nar")) switch
        {
            (UpdateButtons.Publish, { } time) => new(time),
            (UpdateButtons.Publish or UpdateButtons.PublishNow, _) => Publication.Now,
            _ when savedUpdate?.PublishAt is null => null,
            (not UpdateButtons.Unschedule, { } time) => new(time),
            _ => Publication.Unscheduled,
        };

    /// <summary>A language without title and text is none.</summary>
    private static ImmutableArray<UpdateText> ReadTexts(DeskRequest request, UpdateText[] texts, Form form)
    {
        var typedTexts = texts.Select(text =>
            text with
            {
                Title = Read($"tittel-{text.Language}"),
                Body = Read($"tekst-{text.Language}"),
            }
        );
        return [.. typedTexts.Where(it => it.Title.Length + it.Body.Length > 0)];

        string Read(string name) =>
            form[name].IsChangedIn(request) ? form[name].ReadSubmittedText(request) : form[name].DisplayValue;
    }

    /// <summary>The ticked values, those from before first and in their order.</summary>
    private static IEnumerable<string> ReadTickedValues(DeskRequest request, Field boxes, IEnumerable<string> before) =>
        before.Union(boxes.Options.Select(it => it.Value)).Where(request.SubmittedFields[boxes.Name].Contains);
}
