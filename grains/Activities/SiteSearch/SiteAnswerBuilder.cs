using NetworkBackend.Agendas;
using NetworkBackend.OpenDoors;
using NetworkBackend.Places;
using NetworkBackend.Search;
using NetworkBackend.Shared.Search;

namespace NetworkBackend.SiteSearch;

/// <summary>Reads what one page of an answer shows: texts, dates, seats and opening statuses.</summary>
internal sealed class SiteAnswerBuilder(SearchResultReader results, AgendaRows rows) : ISingleton
{
    private const int MaxNameLength = 30;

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
        LocalHit[] local =
            request.After is null || !question.HasFilter
                ?
                [
                    .. hits
                        .Local.Skip(request.LocalOffset)
                        .Take(request.After is null ? HitFinder.PageSize : int.MaxValue),
                ]
                : [];
        var others = request.LocalOffset == 0 ? hits.Others : [];
        var things = await results.Read(
            [.. local.Select(it => it.Row), .. others],
            hits.Criteria,
            language: null,
            cancellation
        );
        var localHits = local.Zip(things, (hit, thing) =>
            new SiteHit(thing, hit.Fit, hit.Distance, hit.FirstDate, DoorOf(thing))
            {
                Offering = thing.Kind == ThingKind.Offering ? sources.FindOffering(new(thing.Id))?.View : null,
            }
        );
        var otherHits = others.Zip(things[local.Length..], (row, thing) =>
            new SiteHit(
                thing,
                HitFit.Fits,
                HitFinder.DistanceOf(row, question.Place, sources),
                Date: null,
                DoorOf(thing)
            )
        );
        var localEnd = request.LocalOffset + local.Length;
        return DescribeQuestion(request, hits, doors) with
        {
            LocalHits = await WithCurrentSeats([.. localHits], cancellation),
            NextLocalOffset = local.Length > 0 && localEnd < hits.Local.Length ? localEnd : null,
            Hits = [.. otherHits],
            Next = request.LocalOffset == 0 ? hits.Next : null,
            Agenda = question.Words.IsEmpty ? await ReadAgenda(new(sources, question, request.Now), cancellation) : [],
        };

        Door? DoorOf(FoundThing thing) =>
            thing.Kind == ThingKind.Centre ? doors.StatusesOf(thing.Centres).FirstOrDefault() : null;
    }

    private static SiteAnswer DescribeQuestion(SiteQuestion request, QuestionHits hits, OpenCentres doors)
    {
        var question = hits.Question;
        var place = question.Place;
        return new(
            Words: question.IsRewritten ? QuestionWord.Join(question.Words) : request.Text,
            question.Days.Dates,
            question.Days.IsEvening,
            place?.Sought.ToNearestCentresResult(doors.StatusesByDistanceFrom(place.Sought.Place)),
            RemovePlace(request.Text, question),
            question.IsRewritten,
            NamesakeOf(hits)?.Name
        )
        {
            Needs = [.. hits.Needs.Select(it => it.Name)],
            AreTextsFirst = hits.AreTextsFirst,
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

    /// <summary>Many words are nearly the name of a village, so that is offered only if nothing else was found.</summary>
    private static SoughtPlace? NamesakeOf(QuestionHits hits)
    {
        if (hits.Question is not { Place: null, Words: [{ Text.Length: <= MaxNameLength } word] })
        {
            return null;
        }

        if (AskedNeeds.Read([word]).Includes(word))
        {
            return null;
        }

        return hits.AreWordsMissing
            ? PlaceLocator.FindSoughtPlace(word.Text)
            : AskedPlace.FindCandidates([word]).FirstOrDefault()?.Sought;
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
            var current = await rows.WithCurrentSeats([.. day.Entries.Select(it => it.Occurrence)], cancellation);
            var entries = day.Entries.Zip(current, (entry, occurrence) => entry with { Occurrence = occurrence });
            days.Add(day with { Entries = [.. entries] });
        }

        return [.. days];
    }
}
