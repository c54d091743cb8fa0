using NetworkBackend.Shared.Search;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Consultations;

/// <summary>What the search knows of a joint text: nothing until it is submitted, and nothing erased.</summary>
internal static class ConsultationSearch
{
    public static string TermsOfSection(string markdown) =>
        SearchTerms.TermsOfTitleAndText("", StoredTextFactory.ToPlainText(markdown));

    public static ImmutableArray<string> SectionHashesOf(Consultation consultation) =>
        [.. PublicSectionsOf(consultation.Response).Select(it => it.Stored)];

    /// <summary>The titles of the sections, and what the site calls a submitted response.</summary>
    public static ImmutableArray<string> KeywordsOf(Consultation consultation)
    {
        ImmutableArray<string> titles = [.. PublicSectionsOf(consultation.Response).Select(it => it.Title)];
        return titles.IsEmpty || consultation.IsOpEd ? titles : [.. titles, "Høringssvar", "Consultation response"];
    }

    private static IEnumerable<Section> PublicSectionsOf(JointResponse response) =>
        response.Submission is null
            ? []
            : response.CurrentSections.Where(it => it.Bytes > 0 && !response.Redacted.Contains(it.Stored));
}
