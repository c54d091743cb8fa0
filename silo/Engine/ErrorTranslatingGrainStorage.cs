using System.Data.Common;
using NetworkBackend.Silo.Storage.Databases;
using Orleans.Storage;

namespace NetworkBackend.Silo.Engine;

/// <summary>
/// Orleans' storage of grain state with errors that callers in other processes can deserialise: gateways lack the
/// exception types of the database drivers.
/// </summary>
internal sealed class ErrorTranslatingGrainStorage(AdoNetGrainStorage storage)
    : IGrainStorage,
        ILifecycleParticipant<ISiloLifecycle>
{
    public void Participate(ISiloLifecycle observer) => storage.Participate(observer);

    public Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
        TranslateDatabaseErrors(storage.ReadStateAsync(stateName, grainId, grainState));

    public Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
        TranslateDatabaseErrors(storage.WriteStateAsync(stateName, grainId, grainState));

    public Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
        TranslateDatabaseErrors(storage.ClearStateAsync(stateName, grainId, grainState));

    private static async Task TranslateDatabaseErrors(Task work)
    {
        try
        {
            await work;
        }
        catch (DbException)
        {
            throw DatabaseFault.Unavailable.ToException();
        }
    }
}
