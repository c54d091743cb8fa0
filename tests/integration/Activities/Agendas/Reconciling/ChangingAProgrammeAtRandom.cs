using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Agendas.Reconciling;

/// <summary>Each entrance has a test here, or beside its own code, that runs <see cref="RandomProgramme"/>.</summary>
[Collection("site")]
public class ChangingAProgrammeAtRandom(RunningGateway gateway)
{
    [Fact]
    public async Task the_agenda_follows_a_program_and_nobody_is_told_twice()
    {
        var centre = await gateway.CreateCentre();
        var program = await gateway.IssueKeyFor(centre, "editor", "offerings.write", "activities.write");

        await new RandomProgramme(gateway, centre, new ApiEntrance(program, centre)).Run(Trials.Size(15, 60, 700));
    }
}
