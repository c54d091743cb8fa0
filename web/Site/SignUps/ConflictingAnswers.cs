using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.SignUps;

/// <summary>Keeps staff and a participant from overwriting each other's words, such as an allergy.</summary>
internal static class ConflictingAnswers
{
    /// <summary>
    /// Returns the request with a warning that quotes the stored text, so that its form can then be saved. Null unless
    /// both have edited the same field.
    /// </summary>
    public static DeskRequest? AddWarning(DeskRequest request, RegistrantDetails? stored)
    {
        if (stored is null)
        {
            return null;
        }

        (string Name, string? Text)[] fields =
        [
            ("mat", stored.Answers?.Food),
            ("transport", stored.Answers?.Transport),
            ("merknad", stored.Note),
        ];
        var (name, text) = fields.FirstOrDefault(it => IsEditedByBoth(request, it.Name, it.Text ?? ""));
        if (name is null)
        {
            return null;
        }

        var warning = request.Context.Words.AnswerChangedMeanwhile(text ?? "");
        return request.WithFields(($"var-{name}", text ?? "")).WithError(warning);
    }

    private static bool IsEditedByBoth(DeskRequest request, string name, string stored)
    {
        if (!request.HasField(name) || !request.HasField($"var-{name}"))
        {
            return false;
        }

        string[] versions = [request.ReadText($"var-{name}"), request.ReadText(name), stored];
        return versions.DistinctBy(WithoutWhiteSpace).Count() == versions.Length;
    }

    /// <summary>Browsers and saving both change white space.</summary>
    private static string WithoutWhiteSpace(string text) => string.Concat(text.Where(it => !char.IsWhiteSpace(it)));
}
