using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Callers;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Recommendations;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.OpenDoors;
using NetworkBackend.Web.Desk.PersonalData;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using static NetworkBackend.Web.Desk.Layout.DeskHandlers;

namespace NetworkBackend.Web.Desk.Recommendations;

/// <summary>The model of a report's recommendations.</summary>
/// <param name="Report">The update that has the report.</param>
/// <param name="Items">The recommendations.</param>
/// <param name="Unattended">The services where nobody can answer.</param>
public sealed record RecommendationsModel(
    UpdateView Report,
    ImmutableArray<RecommendationView> Items,
    ImmutableArray<OrganisationId> Unattended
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
        new("writeRecommendation", "POST", UpdateLinks.Route.Recommendations, Role.Editor, With<UpdateId>(Write))
            { Publishes = PublicText },
        new("followRecommendation", "POST", UpdateLinks.Route.Recommendation("{number}"), Role.Editor, Follow)
            { Publishes = PublicText },
    ];

    private async Task<DeskResponse> Show(DeskRequest request, CancellationToken cancellation)
    {
        if (
            request.Id<UpdateId>() is not { } id
            || (await grains.Update(id).Get(request.By, cancellation)).Value is not { } report
        )
        {
            return DeskResponse.To(request.At.Home);
        }

        var items = (await grains.Recommendations(id).Get(request.By, cancellation)).Value?.Items ?? [];
        return await renderer.Desk<RecommendationsPage>(
            request.At,
            new RecommendationsModel(
                report,
                items,
                await grains.UpdateQueries.Unattended(
                    [.. items.Select(item => item.Service).OfType<OrganisationId>().Distinct()],
                    cancellation
                )
            )
        );
    }

    /// <summary>Adds, corrects or removes one recommendation. The others stay as they are.</summary>
    private async Task<DeskResponse> Write(DeskRequest request, UpdateId id, CancellationToken cancellation)
    {
        var number = request.Number("nummer");
        var outcome = request.Has("fjern")
            ? await grains.Recommendations(id).Remove(request.Command(), number ?? 0, cancellation)
            : await grains.Recommendations(id).Put(request.Command(), Written(request, number), cancellation);
        return await After(request, id, outcome, cancellation);
    }

    /// <summary>Records an answer, or what was seen.</summary>
    private async Task<DeskResponse> Follow(DeskRequest request, CancellationToken cancellation)
    {
        if (request.Id<UpdateId>() is not { } id || request.NumberInPath("number") is not { } number)
        {
            return DeskResponse.To(request.At.Home);
        }

        var isAnswer = request.Has(Field("ord", number));
        if (isAnswer && !Enum.TryParse<ServiceAnswer>(request.Text(Field("svar", number)), out _))
        {
            return await Show(request.With(request.At.Words.WhatIsYourAnswer), cancellation);
        }

        RecommendationAnswer answer = new(
            request.Choice(Field("svar", number), ServiceAnswer.WillNot),
            request.Text(Field("ord", number), RecommendationAnswerLimits.Text),
            HoursForm.Day(request.Line(Field("igjen", number)))
        );
        var grain = grains.Recommendations(id);
        var command = request.Command();
        if (isAnswer)
        {
            var answered = await grain.Answer(command, number, answer, request.ErasesEarlier, cancellation);
            return await After(request, id, answered, cancellation);
        }

        var observation = request.Text(Field("sett", number), CommandTextLimits.Observation);
        var nextDay = HoursForm.Day(request.Line(Field("neste", number)));
        var outcome = await grain.See(command, number, observation, nextDay, request.ErasesEarlier, cancellation);
        return await After(request, id, outcome, cancellation);
    }

    private async Task<DeskResponse> After(
        DeskRequest request,
        UpdateId id,
        Outcome<RecommendationsView> outcome,
        CancellationToken cancellation
    ) =>
        outcome.Succeeded
            ? DeskResponse.To(request.At.Links.Update(id).Recommendations, SharedMessages.Saved)
            : await Show(request.With(outcome.Refusal), cancellation);

    /// <summary>A name that a member has means that member.</summary>
    private static WrittenRecommendation Written(DeskRequest request, int? number)
    {
        var name = request.LineOrNull(Field("tjeneste", number));
        var member = request
            .At.Site.Names.Where(one => string.Equals(one.Value, name, StringComparison.OrdinalIgnoreCase))
            .Select(one => (OrganisationId?)one.Key)
            .FirstOrDefault();
        return new(
            number,
            request.Text(Field("tekst", number), WrittenRecommendationLimits.Text),
            member,
            member is null ? name : null,
            request.ErasesEarlier
        );
    }

    /// <summary>The name of a field. Each recommendation has its own, so that a form that is shown again fills no other.</summary>
    public static string Field(string name, int? number) =>
        $"{name}-{number?.ToString(CultureInfo.InvariantCulture) ?? New}";

    /// <summary>Also while the report is a draft: its recommendations become public with it, and nobody is asked then.</summary>
    private async Task<PublicForm?> PublicText(DeskRequest request, CancellationToken cancellation)
    {
        if (request.Has("fjern") || request.Id<UpdateId>() is not { } id)
        {
            return null;
        }

        var known = (await grains.Recommendations(id).Get(request.By, cancellation)).Value?.Items ?? [];
        return PublicForm.Of(
            [.. known.SelectMany(item => item.History).Select(entry => entry.Text).OfType<string>()],
            texts.SelectMany(field => PublicForm.FieldsOf(request, field))
        );
    }
}
