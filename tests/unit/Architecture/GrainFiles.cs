using NetworkBackend.Centres;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Architecture;

public class GrainFiles
{
    [Theory]
    [InlineData("grains.interfaces", typeof(ICentreGrain))]
    [InlineData("grains", typeof(CentreGrain))]
    public void each_grain_has_a_file_with_its_name(string project, Type example)
    {
        var files = Repository.SourceFiles(project).Select(Path.GetFileNameWithoutExtension);
        var grains = example.Assembly.GetTypes().Where(IsGrain).Select(it => it.Name.Split('`')[0]).ToList();

        Assert.Contains(example.Name, grains);
        Assert.Empty(grains.Except(files));
    }

    private static bool IsGrain(Type type) =>
        type.IsAssignableTo(typeof(IAddressable)) && !type.IsAssignableTo(typeof(GrainReference));
}
