using NetworkBackend.Api.Caching;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Feeds;
using NetworkBackend.Offerings;
using NetworkBackend.Selections;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Selections;

/// <summary>
/// Binds and documents the parameters of a selection, the same for every list. All these lists are cached.
/// </summary>
internal static class SelectionParameters
{
    private const int MaxIdsLength = SelectionReader.MostValues * 65;
    private const string Ways =
        "Only items that people join in this way, or in any of several. Cancelled and full dates stay listed.";
    private const string Topics =
        "Only items on this recovery topic of `/v1/topics`, or on any of several, separated by commas.";

    public static Selection ReadSelection(this QueryReader query, SelectionRules rules)
    {
        SelectionReader reader = new(rules, query.RawValuesOf);
        query.Add(reader.Parts, reader.Errors);
        return reader.Selection;
    }

    /// <param name="builder">The endpoint.</param>
    /// <param name="rules">What applies to its list.</param>
    /// <param name="dated">What the period is compared with, such as "publication".</param>
    /// <param name="notes">Sentences about parameters that hold for this list only.</param>
    public static void DocumentSelectionAndEnableCache(
        this EndpointBuilder builder,
        SelectionRules rules,
        string dated,
        params (string Name, string Text)[] notes
    )
    {
        builder.Metadata.Add(new CacheableEndpointMarker());
        foreach (var parameter in rules.Parameters.Select(it => DescribeParameter(it, rules, dated)))
        {
            var sentences = notes
                .Where(it => it.Name == parameter.Name)
                .Select(it => it.Text)
                .Prepend(parameter.Description);
            builder.Metadata.Add(parameter with { Description = string.Join(' ', sentences) });
        }
    }

    private static QueryParameter DescribeParameter(string name, SelectionRules rules, string dated) =>
        name switch
        {
            "centre" => TextParameter(name, "Only items of these centres: ids, separated by commas.", MaxIdsLength),
            "member" => TextParameter(
                name,
                "Only items of these member organisations: ids, separated by commas. "
                    + "Items that no centre stands behind are included only with `member` or `network`.",
                MaxIdsLength
            ),
            "network" => TextParameter(name, "Only items of these networks: ids, separated by commas.", MaxIdsLength),
            "region" => TextParameter(
                name,
                "Only items of centres with this `region`, for example Innlandet. Repeat it for several."
            ),
            "place" when rules.Parameters.Contains("county") => TextParameter(
                name,
                "Only items within `radius` of this municipality, town or postcode, or of several with commas. A county means `county`."
            ),
            "place" => TextParameter(
                name,
                "Only items within 60 kilometres of this municipality, town or postcode in Norway, as people type it."
            ),
            "radius" => new(
                name,
                $"Kilometres around `place`, as the crow flies, from 1 to {SelectionReader.MaxRadius}. Default: 60.",
                typeof(int),
                Maximum: SelectionReader.MaxRadius
            ),
            "days" => new(
                name,
                $"Instead of `to`: so many days from today or from `from`, at most {SelectionReader.MaxDays}. "
                    + "Feeds then list every date, 100 to a page, and not only the next of each item.",
                typeof(int),
                Maximum: SelectionReader.MaxDays
            ),
            "county" => TextParameter(
                name,
                "Only items in these counties, separated by commas: where they happen, or for texts where their centres are."
            ),
            "forWhom" => new(
                name,
                "Only items for these people, or for any of several, separated by commas. "
                    + "The tag `pårørende` counts as `relatives`, and `unge` as `young-people`.",
                typeof(ForWhom)
            ),
            "join" => ChoiceParameter(name, Ways, [.. SelectionRules.Ways.Select(SelectionRules.NameOf)]),
            "online" => new(
                name,
                "true for what people can join online or by telephone, false for what they can come to.",
                typeof(BooleanParameter)
            ),
            "withActivities" => new(
                name,
                "false leaves out the updates that announce activities. The agenda lists those activities.",
                typeof(BooleanParameter)
            ),
            "anyTime" => new(
                name,
                "true also lists offerings without times, after all dates.",
                typeof(BooleanParameter)
            ),
            "placeholder" => new(
                name,
                "true gives an empty RSS, Atom or JSON Feed one item, because WordPress shows an error otherwise.",
                typeof(BooleanParameter)
            ),
            "topic" when rules.TakesUnknownTopic => TextParameter(name, Topics),
            "topic" => ChoiceParameter(name, Topics, [.. RecoveryTopic.All.Select(it => it.Key)]),
            "tag" => TextParameter(
                name,
                "Only items with this tag of `/v1/tags`. Letter case and a leading `#` do not matter. Repeat it for any of several.",
                SelectionReader.LongestTag
            ),
            "kind" => ChoiceParameter(
                name,
                "Only items of this kind, or of any of several, separated by commas.",
                rules.Kinds
            ),
            "q" => TextParameter(name, "Only items with all these words, in any inflected form, as in the search."),
            "from" => new(
                name,
                $"The start of the period, by {dated}: a date in Norway such as 2027-01-11, or a time with its offset.",
                typeof(DateOrTime)
            ),
            "to" => new(
                name,
                $"The end of the period, by {dated}: a date, which is included, or a time, which is not.",
                typeof(DateOrTime)
            ),
            _ => new(
                name,
                "The language of texts, where there is a choice. lettlest is short for nb-x-lettlest.",
                typeof(string),
                Languages.Known
            ),
        };

    private static QueryParameter TextParameter(
        string name,
        string description,
        int maxLength = SelectionReader.Longest
    ) => new(name, description, typeof(string), Maximum: maxLength);

    /// <summary>The schema has one word, not an array: programs with a generated client depend on that type.</summary>
    private static QueryParameter ChoiceParameter(string name, string description, IReadOnlyList<string> words) =>
        new(name, description, typeof(string), words);
}
