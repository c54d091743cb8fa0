using System.ComponentModel.DataAnnotations;
using NetworkBackend.Api.Weekly;

namespace NetworkBackend.Api.Activities;

/// <summary>A date that the calendar has, or an empty string that removes one.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class DayOrEmptyAttribute : RegularExpressionAttribute
{
    public DayOrEmptyAttribute()
        : base(@"^(\d{4}-\d{2}-\d{2})?$") => ErrorMessage = "must be a date, e.g. 2026-05-17, or empty";

    public override bool IsValid(object? value) =>
        value is null or "" || DayAttribute.ParseOrNull(value as string) is not null;
}
