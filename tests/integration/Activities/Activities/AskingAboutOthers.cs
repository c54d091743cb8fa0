using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using NetworkBackend.Activities;
using NetworkBackend.Tests.Silo;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>
/// Whoever asks about somebody else is refused with the same answer and after the same work, so that neither says
/// whether that person takes part.
/// </summary>
[Trait("Size", "long")]
public class AskingAboutOthers
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly ActivityId id = new("act-aaaaaaaaaaaa");

    [Theory, OnDatabases]
    public async Task a_refused_lookup_makes_the_same_database_reads_whether_or_not_the_registration_exists(
        DatabaseKind kind
    )
    {
        await using var database = await DemoDatabase.Create(kind);
        CountedReads reads = new();
        await using var silo = await SiloHost.Start(database, with: reads.StandBefore);
        var activity = await Begin(silo);
        var hers = (await activity.RegisterParticipant(new(Person(1), "register", ""), SeatRequest(), none)).Value!.Id;
        RegistrationId nobodys = new($"reg-{new string('a', 32)}");

        Task<string[]> Asked(RegistrationId which) =>
            reads.During(async () =>
                Assert.Equal(
                    "registration.not_found",
                    (await activity.GetRegistration(Person(2), which, none)).Refusal?.Code
                )
            );
        Assert.Equal(await Asked(nobodys), await Asked(hers));
    }

    [Theory, OnDatabases]
    public async Task a_refused_registration_makes_the_same_database_reads_whether_or_not_the_person_has_a_seat(
        DatabaseKind kind
    )
    {
        await using var database = await DemoDatabase.Create(kind);
        CountedReads reads = new();
        await using var silo = await SiloHost.Start(database, with: reads.StandBefore);
        var activity = await Begin(silo);
        foreach (var person in new[] { 1, 3 })
        {
            await silo
                .Grains.Person(Person(person).Person!.Value)
                .Register(new(Caller.System, $"person-{person}", ""), new("Kari", null), none)
                .Succeeds();
        }

        await activity.RegisterParticipant(new(Person(1), "register", ""), SeatRequest(), none).Succeeds();

        Task<string[]> Asked(int person) =>
            reads.During(async () =>
                Assert.Equal(
                    "registration.for_others",
                    (
                        await activity.RegisterParticipant(
                            new(Person(2), $"ask-{person}", ""),
                            SeatRequest() with
                            {
                                Person = Person(person).Person,
                            },
                            none
                        )
                    )
                        .Refusal
                        ?.Code
                )
            );
        Assert.Equal(await Asked(3), await Asked(1));
    }

    private static async Task<IActivityGrain> Begin(SiloHost silo)
    {
        var (activityGrain, starts) = (silo.Grains.Activity(id), TestClock.Now.AddDays(100));
        NewActivity activity = Conference with
        {
            Time = new(new(starts, null), new(starts.AddHours(7), null), null),
            Organisers = [],
        };
        await activityGrain.Propose(new(Editor(Sagatun), "propose", ""), activity, none).Succeeds();
        await activityGrain
            .ConfirmAndPublish(new(Editor(Sagatun), "confirm", ""), new ActivityConfirmation(BasedOn: null), none)
            .Succeeds();
        await activityGrain.OpenRegistration(new(Editor(Sagatun), "open", ""), null, none).Succeeds();
        return activityGrain;
    }

    /// <summary>Notes which queries the silo sends to the read model on behalf of activities.</summary>
    private sealed class CountedReads : IReadModel
    {
        private readonly List<string> _sent = [];
        private IReadModel? _behind;

        public void StandBefore(IServiceCollection services)
        {
            var usual = services.Single(it => it.ServiceType == typeof(IReadModel)).ImplementationType!;
            services.Replace(
                ServiceDescriptor.Singleton<IReadModel>(provider =>
                {
                    _behind = (IReadModel)ActivatorUtilities.CreateInstance(provider, usual);
                    return this;
                })
            );
        }

        /// <summary>
        /// What is read of registrations and persons while something is done, without background work.
        /// </summary>
        public async Task<string[]> During(Func<Task> act)
        {
            lock (_sent)
            {
                _sent.Clear();
            }

            RequestContext.Set(nameof(CountedReads), true);
            await act();
            lock (_sent)
            {
                return
                [
                    .. _sent.Where(statement =>
                        statement.Contains("regist", StringComparison.Ordinal)
                        || statement.Contains("person", StringComparison.Ordinal)
                    ),
                ];
            }
        }

        public Task<ImmutableArray<T>> Query<T>(
            FormattableString sql,
            Func<IRow, T> view,
            CancellationToken cancellation
        ) => Query(Statement.Of(sql), view, cancellation);

        public Task<ImmutableArray<T>> Query<T>(Statement statement, Func<IRow, T> view, CancellationToken cancellation)
        {
            lock (_sent)
            {
                if (RequestContext.Get(nameof(CountedReads)) is not null)
                {
                    _sent.Add(statement.Sql);
                }
            }

            return _behind!.Query(statement, view, cancellation);
        }
    }
}
