using System.Globalization;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Recommendations;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpeningHours;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Recommendations;

/// <summary>The model of a report's recommendations.</summary>
/// <param name="ReportUpdate">The update that has the report.</param>
/// <param name="ServicesWithNobodyToAnswer">The services where nobody can answer.</param>
public sealed record RecommendationsModel(
    UpdateView ReportUpdate,
    ImmutableArray<RecommendationView> Recommendations,
    ImmutableArray<OrganisationId> ServicesWithNobodyToAnswer
);

/// <summary>Centres write recommendations, services answer them, and both record what became of them.</summary>
internal sealed class RecommendationPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    /// <summary>Ends the names of the fields for a new recommendation, in place of a number.</summary>
    public const string New = "ny";

    /// <summary>How the names of the fields begin whose texts everybody can read.</summary>
    private static readonly ImmutableArray<string> texts = ["tekst-", "tjeneste-", "ord-", "sett-"];

    // csharpier-ignore
    public ImmutableArray<DeskPage> Pages =>
    [
        new("recommendationsPage", "GET", UpdateLinks.Route.Recommendations, Role.Reader, Show),
        new("writeRecommendation", "POST", UpdateLinks.Route.Recommendations, Role.Editor, WithRouteItemOrRedirect<UpdateId>(SaveRecommendation))
            { FindPublicTexts = LoadTextsToPublish },
        new("followRecommendation", "POST", UpdateLinks.Route.Recommendation("{number}"), Role.Editor, RecordAnswerOrObservation)
            { FindPublicTexts = LoadTextsToPublish },
    ];

    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation)
    {
        if (
            request.RouteId<UpdateId>() is not { } id
            || (await grains.Update(id).Get(request.By, cancellation)).Value is not { } report
        )
        {
            return DeskResponse.Redirect(request.Context.HomePath);
        }

        var items = (await grains.Recommendations(id).Get(request.By, cancellation)).Value?.Items ?? [];
        return await renderer.RenderDeskPage<RecommendationsPage>(
            request.Context,
            new RecommendationsModel(
                report,
                items,
                await grains.UpdateQueries.ListCentresWithoutStaff(
                    [.. items.Select(item => item.Service).OfType<OrganisationId>().Distinct()],
                    cancellation
                )
            )
        );
    }

    /// <summary>Adds, corrects or removes one recommendation. The others stay as they are.</summary>
    private async Task<DeskResponse> SaveRecommendation(
        DeskRequest request,
        UpdateId id,
        CancellationToken cancellation
    )
    {
        var number = request.ReadNumber("nummer");
        if (number is not null && !request.HasField("fjern"))
        {
            request = await MergeWithStored(request, id, number.Value, it => it.CorrectionForm, cancellation);
        }

        if (request.HasConflicts)
        {
            return await Show(request, cancellation);
        }

        var outcome = request.HasField("fjern")
            ? await grains.Recommendations(id).RemoveRecommendation(request.CreateCommand(), number ?? 0, cancellation)
            : await grains
                .Recommendations(id)
                .SaveRecommendation(request.CreateCommand(), ReadRecommendation(request, number), cancellation);
        var message = request.HasField("fjern") ? RecommendationMessages.Removed : RecommendationMessages.Saved;
        return await RedirectOrShowRefusal(request, id, outcome, message, cancellation);
    }

    /// <summary>Records an answer, or what was seen.</summary>
    private async Task<DeskResponse> RecordAnswerOrObservation(DeskRequest request, CancellationToken cancellation)
    {
        if (request.RouteId<UpdateId>() is not { } id || request.RouteNumber("number") is not { } number)
        {
            return DeskResponse.Redirect(request.Context.HomePath);
        }

        var isAnswer = request.HasField(FieldName("ord", number));
        if (isAnswer)
        {
            request = await MergeWithStored(request, id, number, it => it.AnswerForm, cancellation);
        }

        if (request.HasConflicts)
        {
            return await Show(request, cancellation);
        }

        if (isAnswer && !Enum.TryParse<ServiceAnswer>(request.ReadText(FieldName("svar", number)), out _))
        {
            return await Show(request.WithError(request.Context.Words.WhatIsYourAnswer), cancellation);
        }

        RecommendationAnswer answer = new(
            request.ReadChoice(FieldName("svar", number), ServiceAnswer.WillNot),
            request.ReadText(FieldName("ord", number), RecommendationAnswerLimits.Text),
            HoursForm.ParseDate(request.ReadLine(FieldName("igjen", number)))
        );
        var grain = grains.Recommendations(id);
        var command = request.CreateCommand();
        if (isAnswer)
        {
            var answered = await grain.RecordAnswer(
                command,
                number,
                answer,
                request.ErasesEarlierVersions,
                cancellation
            );
            return await RedirectOrShowRefusal(request, id, answered, RecommendationMessages.AnswerSaved, cancellation);
        }

        var observation = request.ReadText(FieldName("sett", number), CommandTextLimits.Observation);
        var nextDay = HoursForm.ParseDate(request.ReadLine(FieldName("neste", number)));
        var outcome = await grain.RecordFollowUp(
            command,
            number,
            observation,
            nextDay,
            request.ErasesEarlierVersions,
            cancellation
        );
        return await RedirectOrShowRefusal(request, id, outcome, RecommendationMessages.FollowUpSaved, cancellation);
    }

    private async Task<DeskRequest> MergeWithStored(
        DeskRequest request,
        UpdateId id,
        int number,
        Func<RecommendationFields, Form> chooseForm,
        CancellationToken cancellation
    )
    {
        var found = await grains.Recommendations(id).Get(request.By, cancellation);
        var stored = found.Value?.Items.FirstOrDefault(it => it.Number == number);
        return stored is null
            ? request
            : await FormMerge.MergeWholeFields(request, chooseForm(new(request.Context, stored)));
    }

    private async Task<DeskResponse> RedirectOrShowRefusal(
        DeskRequest request,
        UpdateId id,
        Outcome<RecommendationsView> outcome,
        DeskMessage message,
        CancellationToken cancellation
    ) =>
        outcome.Succeeded
            ? DeskResponse.Redirect(request.Context.Links.Update(id).Recommendations, message)
            : await Show(request.WithError(outcome.Refusal), cancellation);

    /// <summary>A name that a member has means that member.</summary>
    private static WrittenRecommendation ReadRecommendation(DeskRequest request, int? number)
    {
        var name = request.ReadLineOrNull(FieldName("tjeneste", number));
        var member = request
            .Context.Site.OrganisationNames.Where(one =>
                string.Equals(one.Value, name, StringComparison.OrdinalIgnoreCase)
            )
            .Select(one => (OrganisationId?)one.Key)
            .FirstOrDefault();
        return new(
            number,
            request.ReadText(FieldName("tekst", number), WrittenRecommendationLimits.Text),
            member,
            member is null ? name : null,
            request.ErasesEarlierVersions
        );
    }

    /// <summary>
    /// The name of a field. Each recommendation has its own, so that a form that is shown again fills no other.
    /// </summary>
    public static string FieldName(string name, int? number) =>
        $"{name}-{number?.ToString(CultureInfo.InvariantCulture) ?? New}";

    /// <summary>
    /// Also while the report is a draft: its recommendations become public with it, and nobody is asked then.
    /// </summary>
    private async Task<TextsToPublish?> LoadTextsToPublish(DeskRequest request, CancellationToken cancellation)
    {
        if (request.HasField("fjern") || request.RouteId<UpdateId>() is not { } id)
        {
            return null;
        }

        var knownRecommendations = (await grains.Recommendations(id).Get(request.By, cancellation)).Value?.Items ?? [];
        return TextsToPublish.FromFormTexts(
            [.. knownRecommendations.SelectMany(item => item.History).Select(entry => entry.Text).OfType<string>()],
            texts.SelectMany(field => TextsToPublish.FieldValuesWithPrefix(request, field))
        );
    }
}
