using System.Globalization;
using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;

namespace NetworkBackend.Api.Activities;

/// <summary>The day on which somebody attended, of an activity over several.</summary>
/// <param name="Day">The day in Norway; null for the current one.</param>
/// <param name="Problem">The validation error; null if the request is valid.</param>
internal sealed record AttendanceDay(DateOnly? Day, Problem? Problem)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public static ValueTask<AttendanceDay?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var day = query.ReadDate("day");
        return new(new AttendanceDay(day, query.CombinedErrorsProblem));
    }

    /// <summary>An idempotency key covers the path and the body, so that the day needs a command of its own.</summary>
    public Command AddDayToCommandId(Command command)
    {
        if (Day is not { } day)
        {
            return command;
        }

        return command with
        {
            Id = string.Create(CultureInfo.InvariantCulture, $"{command.Id}:{day:yyyy-MM-dd}"),
        };
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.DocumentOptionalQueryParameter(
            "day",
            "The day of an activity over several, for example 2027-01-11. Omit it for the day that it is.",
            typeof(DateOnly)
        );
}
