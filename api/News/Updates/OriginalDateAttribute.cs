using System.ComponentModel.DataAnnotations;
using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Api.Updates;

/// <summary>A date, or a time with or without an offset. Empty stands for none.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class OriginalDateAttribute : RegularExpressionAttribute
{
    private const string Form = @"^(\d{4}-\d{2}-\d{2}([T ]\d{2}:\d{2}(:\d{2}(\.\d{1,7})?)?(Z|[+-]\d{2}:?\d{2})?)?)?$";

    public OriginalDateAttribute()
        : base(Form) => ErrorMessage = "must be a date, e.g. 2021-05-17, or a time, e.g. 2021-05-17T12:00:00+02:00";

    /// <summary>
    /// An hour that came twice is not refused: nobody could say which it was, and it only sorts old news.
    /// </summary>
    public static DateTimeOffset? Parse(string? text)
    {
        // WordPress and SQL write a space before the time.
        text = text?.Replace(' ', 'T');
        if (!Moment.TryParse(text, out var moment) && !Moment.TryParse($"{text}T00:00", out moment))
        {
            return null;
        }

        return moment.Instant ?? Oslo.InstantOfLocalTime(moment.Local!.Value).ToUniversalTime();
    }

    public override bool IsValid(object? value) =>
        base.IsValid(value) && (value is "" || Parse(value as string) is not null);
}
