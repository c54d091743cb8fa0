namespace NetworkBackend.Tests.Clients.Packages;

public class CheckingTheTypeScriptClient
{
    [NodeFact]
    public Task the_typescript_client_passes_the_linter() =>
        OtherProgram.Run(TypeScriptDriver.Folder, "npm", "run", "--silent", "lint");

    [NodeFact]
    public Task the_typescript_client_compiles_and_passes_its_unit_tests() =>
        TypeScriptDriver.RunNode([
            "--test",
            .. Directory
                .GetFiles(Path.Combine(TypeScriptDriver.Folder, "test"), "*.test.ts")
                .Select(it => $"build/test/{Path.GetFileNameWithoutExtension(it)}.js"),
        ]);
}
