using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Tests.Offerings;

/// <summary>A program deletes an offering after the backup that is then restored.</summary>
public class RepeatingASendersEnding
{
    private static readonly DateTimeOffset now = new(2027, 1, 22, 10, 0, 0, TimeSpan.Zero);
    private static readonly Reconciliation program = new(new OrganisationId("kbt"), ProgrammeSender.Program);

    [Fact]
    public void the_program_can_bring_the_offering_back()
    {
        var backup = Offering.None with
        {
            Owner = program.Owner,
            State = OfferingState.Published,
            Facts = WantedOfferingFields.Defaults,
            Sent = [new SentProgramme(ProgrammeSender.Program) { State = WantedState.Published }],
        };
        ImmutableArray<OfferingEvent> ending =
        [
            new OfferingMoved(OfferingState.Ended, now) { Sender = ProgrammeSender.Program },
        ];
        OfferingRemovals removals = new();
        var logged = removals.RemovalsIn(
            new(backup, ending, backup.With(ending), Caller.System, new DateOnly(2027, 1, 22))
        );
        var step = Removal.Parse(logged.Single().ErasureLogKey);

        var restored = backup.With(removals.DecideRepeatedRemoval(backup, step, new("", now)).Events);

        OfferingReconciler reconciler = new(
            new("group"),
            restored,
            program,
            new() { State = WantedState.Published },
            now
        );
        var comparison = reconciler.Compare(WantedOfferingFields.Defaults, hasSignUps: false);
        Assert.Equal(OfferingState.Ended, restored.State);
        Assert.Equal(
            new ProgrammeDifference(ProgrammeField.State, IsNew: true, CanChange: true),
            comparison.Value!.Differences.Single()
        );
    }
}
