using NetworkBackend.Agendas;
using NetworkBackend.Search;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.SiteSearch;

/// <summary>Reads what one page of an answer shows: texts, dates, seats and opening statuses.</summary>
internal sealed class SiteAnswerBuilder(SearchResultReader results, AgendaRows rows) : ISingleton
{
    public async Task<SiteAnswer> Build(
        SiteQuestion request,
        QuestionHits hits,
        AgendaSources sources,
        CancellationToken cancellation
    )
    {
        var question = hits.Question;
        var doors = sources.Directory.OpenCentresAt(request.Now);

        // With a filter, a later page continues only one of the two lists.
        var hasLocal = request.After is null || !question.HasFilter;
        LocalHit[] local = hasLocal ? [.. hits.Local.Skip(request.LocalOffset).Take(HitFinder.PageSize)] : [];
        var others = request.LocalOffset == 0 ? hits.Others : [];

        // An offering's card has its next date instead of a snippet.
        var offerings = local.Where(it => it.Row.Kind == ThingKind.Offering).Select(it => it.Row.Id);
        var things = await results.Read(
            [.. local.Select(it => it.Row), .. others],
            hits.Criteria,
            language: null,
            idsWithoutSnippet: [.. offerings],
            cancellation
        );
        var localHits = local.Zip(things, (hit, thing) =>
            new SiteHit(thing, hit.Fit, hit.Distance, hit.FirstDate)
            {
                Door = thing.Kind == ThingKind.Centre ? doors.StatusesOf(thing.Centres).FirstOrDefault() : null,
                Offering = thing.Kind == ThingKind.Offering ? sources.FindOffering(new(thing.Id))?.View : null,
            }
        );
        var otherHits = things[local.Length..].Select(it => new SiteHit(it, HitFit.Fits, Distance: null));
        var localEnd = request.LocalOffset + local.Length;
        var place = question.Place?.Sought;
        return new(
            Words: question.IsRewritten ? QuestionWord.Join(question.Words) : request.Text,
            place?.ToNearestCentresResult(doors.StatusesByDistanceFrom(place.Place)),
            RemovePlace(request.Text, question),
            question.IsRewritten
        )
        {
            Needs = [.. hits.Needs.Select(it => it.Name)],
            AreTextsFirst = hits.AreTextsFirst,
            LocalHits = await WithCurrentSeats([.. localHits], cancellation),
            NextLocalOffset = local.Length > 0 && localEnd < hits.Local.Length ? localEnd : null,
            Hits = [.. otherHits],
            Next = request.LocalOffset == 0 ? hits.Next : null,
            Agenda = question.Words.IsEmpty ? await ReadAgenda(new(sources, question, request.Now), cancellation) : [],
        };
    }

    /// <summary>Also removes the word that introduces the place: "bolig i Skien" becomes "bolig".</summary>
    private static string RemovePlace(string text, ParsedQuestion question)
    {
        if (question.Place?.Words is not [var first, ..] name)
        {
            return text;
        }

        var before = question.Typed.TakeWhile(it => it != first).LastOrDefault();
        var start = before is { Key: "i" or "på" or "nær" or "in" or "near" } ? before.Start : first.Start;
        return (text[..start].TrimEnd() + text[name[^1].End..]).Trim(' ', ',', ':');
    }

    private async Task<ImmutableArray<SiteHit>> WithCurrentSeats(
        ImmutableArray<SiteHit> hits,
        CancellationToken cancellation
    )
    {
        var dates = await rows.WithCurrentSeats([.. hits.Select(it => it.Date).OfType<Occurrence>()], cancellation);
        return [.. hits.Select(hit => hit with { Date = dates.FirstOrDefault(it => it.Id == hit.Date?.Id) })];
    }

    private async Task<ImmutableArray<AnsweredDay>> ReadAgenda(AskedAgenda agenda, CancellationToken cancellation)
    {
        List<AnsweredDay> days = [];
        foreach (var day in agenda.ListDays())
        {
            days.Add(day with { Entries = await rows.WithCurrentSeats(day.Entries, cancellation) });
        }

        return [.. days];
    }
}
