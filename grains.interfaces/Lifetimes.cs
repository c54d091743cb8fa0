namespace NetworkBackend;

/// <summary>
/// The container creates the class once for each process. Found by type: there is no list to enter it in.
/// </summary>
public interface ISingleton;

/// <summary>
/// The container creates the class for each activation of a grain. Found by type, in the project of the grains only.
/// </summary>
public interface IScoped;
