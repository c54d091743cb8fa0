using NetworkBackend.Recommendations;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Recommendations;

namespace NetworkBackend.Web.Desk.Recommendations;

/// <summary>The stored texts of a recommendation, as the fields of its forms.</summary>
/// <param name="stored">Null for a new recommendation.</param>
internal sealed class RecommendationFields(DeskContext at, RecommendationView? stored)
{
    public Field Text =>
        Field.ForDeclaredText(
            WrittenRecommendationFields.Text,
            at.Words.WhatShouldBeDone,
            NameOf("tekst"),
            stored?.Written.Text
        );

    public Field Service =>
        Field.ForDeclaredText(WrittenRecommendationFields.Name, at.Words.WhichService, NameOf("tjeneste"), ServiceName);

    public Field Answer =>
        Field.Radios(
            at.Words.WhatIsYourAnswer,
            NameOf("svar"),
            Field.EnumOptions<ServiceAnswer>(at.Site.Words.LabelOf),
            stored?.Answer?.Answer.ToString()
        );

    public Field AnswerText =>
        Field.ForDeclaredText(RecommendationAnswerFields.Text, at.Words.InWords, NameOf("ord"), stored?.Answer?.Text);

    public Form CorrectionForm => Form.OfPublicFields(Text, Service);

    public Form AnswerForm => Form.OfPublicFields(Answer, AnswerText);

    public string? ServiceName => stored?.Service is { } service ? at.Site.NameOf(service) : stored?.Name;

    private string NameOf(string field) => RecommendationPages.FieldName(field, stored?.Number);
}
