namespace NetworkBackend.Tests.Clients;

[Trait("Size", "long")]
public class WritingInCSharp
{
    [ClientFact(Generators.CSharp)]
    public async Task a_generated_csharp_client_completes_the_readme_tour()
    {
        await using var by = await Integrator.Start(Generators.CSharp);

        File.Move(Path.Combine(by.Folder, "project.xml"), Path.Combine(by.Folder, "tour.csproj"));
        await by.Follow("dotnet kiota");
        await by.Run(
            "dotnet",
            "build",
            "--output",
            "made",
            "--nologo",
            "-v",
            "quiet",
            "-nodeReuse:false",
            "-p:UseSharedCompilation=false"
        );

        Integrator.AssertTour(Generators.CSharp, await by.Try("dotnet", "made/tour.dll"));
    }
}
