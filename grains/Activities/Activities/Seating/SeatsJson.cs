using System.Text.Json;
using System.Text.Json.Serialization;

namespace NetworkBackend.Activities.Seating;

/// <summary>
/// Stores the registrations, the plan and the recorded skips. Everything else is derived when reading.
/// </summary>
internal sealed class SeatsJson : JsonConverter<Seats>
{
    public override Seats Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var keptSeats = JsonSerializer.Deserialize<StoredSeats>(ref reader, options)
            ?? throw new JsonException("no seats in the JSON");
        return Seats.Of(keptSeats.Plan, keptSeats.Registrations);
    }

    public override void Write(Utf8JsonWriter writer, Seats value, JsonSerializerOptions options) =>
        JsonSerializer.Serialize(
            writer,
            new StoredSeats(
                new SeatPlanSnapshot(ToSnapshot(value.Physical), ToSnapshot(value.Digital)),
                [.. value.All.Values]
            ),
            options
        );

    private static PoolSnapshot? ToSnapshot(SeatPool? pool) => pool is null ? null : new(pool.Plan, pool.AllPasses);

    private sealed record StoredSeats(SeatPlanSnapshot Plan, ImmutableArray<Registration> Registrations);
}
