using System.Globalization;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses.Feedback;

/// <summary>The field for the day by which the lead wants answers.</summary>
internal static class ReplyDateField
{
    private const string Name = "svar-innen";

    public static Field Create(DeskWords words, DateOnly? day = null) => Field.Date(words.OptionalReplyBy, Name, day);

    /// <summary>Null if it is empty. Anything that is no date counts as long past, so that it is refused.</summary>
    public static DateOnly? Read(DeskRequest request)
    {
        if (request.ReadLineOrNull(Name) is not { } typed)
        {
            return null;
        }

        var isDate = DateOnly.TryParseExact(
            typed,
            ["yyyy-MM-dd", "d.M.yyyy"],
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out var day
        );
        return isDate ? day : DateOnly.MinValue;
    }
}
