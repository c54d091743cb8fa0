using NetworkBackend.Activities;
using NetworkBackend.Tests.Faults;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>
/// Long stories of random commands against a model that looks through lists: never a seat too many, never one free
/// while somebody waits who may have it.
/// </summary>
public class RandomSeats
{
    private const int Steps = 150;

    [Fact, Trait("Size", "rest")]
    public void random_commands_give_the_same_seats_as_a_naive_reference_model()
    {
        var stories = Trials.Size(50, 1_500, 10_000);
        Dictionary<string, int> done = [];
        for (var i = 0; i < stories; i++)
        {
            Story story = new(Trials.Seed + i);
            for (var step = 0; step < Steps; step++)
            {
                var what = story.Step();
                done[what] = done.GetValueOrDefault(what) + 1;
                var violation = story.Wrong();
                Assert.True(violation is null, $"seed {Trials.Seed + i}, step {step}, {what}: {violation}");
            }
        }

        // A story in which nothing happens proves nothing.
        Assert.All(
            new[]
            {
                "register seat",
                "register waits",
                "cancel yes",
                "accept yes",
                "accept registration.offer_expired",
                "choose yes",
                "choose registration.mode_full",
                "clock",
                "clock holds",
                "more yes",
                "reshape yes",
                "release",
                "late registration.has_begun",
                "put off",
            },
            it => Assert.True(done.GetValueOrDefault(it) > stories / 50, $"{it}: {done.GetValueOrDefault(it)}")
        );
        Trials.Note(
            $"seats: {stories * Steps} random commands against the model (seed {Trials.Seed}): {string.Join(", ", done.OrderBy(it => it.Key, StringComparer.Ordinal).Select(it => $"{it.Key} {it.Value}"))}"
        );
    }

    private sealed class Story
    {
        private readonly Random _random;
        private readonly SeatRules _rules;
        private readonly SeatModel _model;
        private readonly HashSet<RegistrationId> _unreached = [];
        private Activity _it;
        private DateTimeOffset _now = Noon;
        private int _number;

        public Story(int seed)
        {
            _random = new(seed);
            _rules = SeatRules.Usual with
            {
                OfferHours = _random.Next(3) == 0 ? 0 : 48,
                MostPasses = _random.Next(4),
                LargestParty = 5,
            };
            _model = new(_rules.MostPasses);
            var (format, plan) = (
                _random.Next(2) == 0 ? ActivityFormat.Hybrid : ActivityFormat.Physical,
                Pool(_random.Next(6, 14), _random.Next(2) == 0)
            );
            _it = OpenWith(
                new(plan, format == ActivityFormat.Hybrid ? Pool(_random.Next(3, 9), false) : null, ReleaseOfShares),
                format,
                _rules
            );
            Plan();
        }

        public string Step()
        {
            _now += TimeSpan.FromHours(_random.Next(10) == 0 ? 30 : _random.Next(4));
            return _random.Next(20) switch
            {
                < 9 => Register(),
                < 13 => Cancel(),
                < 15 => Accept(),
                < 17 => Choose(),
                17 => Clock(),
                18 => More(),
                _ => _random.Next(6) switch
                {
                    0 or 1 => Reshape(),
                    2 => Late(),
                    3 => Postpone(),
                    _ => Clock(),
                },
            };
        }

        public string? Wrong()
        {
            var broken = _model.Broken().FirstOrDefault();
            var other = _model.Guests.FirstOrDefault(it => !it.Is(_it.Seats.FindRegistration(it.Id)!));
            var was = other is null ? null : _it.Seats.FindRegistration(other.Id);
            return broken
                ?? (
                    other is null
                        ? null
                        : $"{other.Id} of {other.Party} is {other.State} {other.Mode} in the model, and {was!.State} {was.Mode}"
                );
        }

        private RegistrationState Gives =>
            _rules.OfferHours == 0 ? RegistrationState.Registered : RegistrationState.Offered;

        private static PoolPlan Pool(int seats, bool shared) =>
            new(seats, shared ? [new(Kbt, 2), new(Sagatun, 1)] : []);

        private void Plan() =>
            _model.Plan(
                Enum.GetValues<AttendanceMode>()
                    .Where(it => _it.Seats.Of(it) is not null)
                    .Select(it => (it, _it.Seats.Of(it)!.Plan))
            );

        private string Register()
        {
            var (id, mode, party) = (Id(++_number), Mode(), _random.Next(3) == 0 ? _random.Next(1, 6) : 1);
            OrganisationId? share =
                _it.SeatsReservedUntil is null || mode == AttendanceMode.Digital
                    ? null
                    : _random.Next(4) switch
                    {
                        0 => Kbt,
                        1 => Sagatun,
                        _ => null,
                    };
            if (_number % 6 == 0)
            {
                _unreached.Add(id);
            }

            var decision = _it.SignUps.Register(Person(_number, share), id, SeatRequest(mode, party, share), [], _now);
            if (decision.Refusal is null)
            {
                _model.Register(id, mode, party, share);
                _it = _it.After(decision);
            }

            return decision.Refusal is null
                ? $"register {(_it.Seats.FindRegistration(id)!.IsWaiting ? "waits" : "seat")}"
                : $"register {decision.Refusal.Code}";
        }

        private string Cancel() =>
            Somebody() is not { } guest
                ? "nobody"
                : Take("cancel", _it.Bookings.CancelRegistration(guest.Id, true, _now), () =>
                {
                    _model.Go(guest);
                    _model.FillFreeSeats(Gives);
                });

        /// <summary>What it would come to after the beginning: nothing.</summary>
        private string Late() =>
            Somebody() is not { } guest
                ? "nobody"
                : Take("late", _it.Bookings.CancelRegistration(guest.Id, true, _it.Times.Starts!.Value), () =>
                    throw new InvalidOperationException("taken back after it began")
                );

        /// <summary>
        /// Put off for so long that nobody knows any more who registered, and then given a date: all seats are free.
        /// </summary>
        private string Postpone()
        {
            if (_it.AreRegistrantsForgotten || _it.Seats.All.IsEmpty)
            {
                return "nobody";
            }

            _it = _it.Halted();
            _now = _it.Retention.RegistrantsErasureDueAt!.Value;
            _it = _it.After(it => it.ApplyDueChanges(_now));
            _it = _it.Reshaped(
                To(
                        _it.Format switch
                        {
                            ActivityFormat.Physical => ActivityShape.Physical,
                            ActivityFormat.Digital => ActivityShape.Digital,
                            _ => ActivityShape.Hybrid,
                        }
                    )
                    .At(_now.AddDays(200)),
                _now
            );
            _it = _it.After(it => it.ApplyDueChanges(_now));
            _model.GoAll();
            Plan();
            return "put off";
        }

        private string Accept() =>
            Somebody(RegistrationState.Offered) is not { } guest
                ? "nobody"
                : Take("accept", _it.Bookings.AcceptSeatOffer(guest.Id, _now, _unreached.Contains(guest.Id)), () =>
                    guest.State = RegistrationState.Registered
                );

        private string Choose() =>
            Somebody() is not { } guest || Mode() is var mode && guest.Mode == mode
                ? "nobody"
                : Take("choose", _it.Bookings.ChooseAttendanceMode(guest.Id, mode, _now), () =>
                {
                    _model.GoOver(guest, mode);
                    _model.FillFreeSeats(Gives);
                });

        private string Clock()
        {
            var holds = _it.AnswerDeadlines.HoldUnreachedOffers(_unreached, _now);
            foreach (var ended in _it.Seats.OffersAndChoicesExpiredBy(_now).ToArray())
            {
                var waitsForCall = _unreached.Contains(ended.Id);
                if (
                    ended.State == RegistrationState.Offered
                        ? !waitsForCall
                        : _it.UnansweredChoiceRule == Unanswered.Release
                )
                {
                    _model.Go(_model.Find(ended.Id));
                }
            }

            _it = _it.After(holds).After(it => it.ApplyDueChanges(_now));
            _model.FillFreeSeats(Gives);
            return holds.Events.IsEmpty ? "clock" : "clock holds";
        }

        /// <summary>More seats, or the shares are everybody's.</summary>
        private string More()
        {
            if (_it.SeatsReservedUntil is not null && _random.Next(5) == 0)
            {
                // The date of the shares, for once, has come.
                _it = (_it with { SeatsReservedUntil = _now }).After(it =>
                    it.ApplyDueChanges(_now) is { Events: [var first, ..] } ? Decision(first) : default
                );
                Plan();
                _it = _it.After(it => it.ApplyDueChanges(_now));
                return Freed();
            }

            var (physical, digital) = (_it.Seats.Physical?.Plan, _it.Seats.Digital?.Plan);
            var plan = new SeatPlan(
                More(physical),
                digital,
                _it.SeatsReservedUntil is { } until ? new(until, null) : null
            );
            return Take(
                "more",
                _it.ChangeFactsSeatsAndRules(
                    Editor(Sagatun),
                    null,
                    new(null, null, null, null, plan, null),
                    ActivityContext.Empty,
                    _now
                ),
                () =>
                {
                    Plan();
                    _model.FillFreeSeats(Gives);
                }
            );
        }

        private string Freed()
        {
            // What runs out at the same time is the clock's; here the seats of the shares alone are looked at.
            foreach (
                var ended in _model.Guests.Where(it =>
                    it.IsActive && _it.Seats.FindRegistration(it.Id)!.State == RegistrationState.Cancelled
                )
            )
            {
                _model.Go(ended);
            }

            _model.FillFreeSeats(Gives);
            return "release";
        }

        private static Decision<ActivityEvent> Decision(ActivityEvent change) => change;

        private static PoolPlan? More(PoolPlan? plan) =>
            plan is { Capacity: { } seats } ? plan with { Capacity = Math.Min(seats + 1, 20) } : plan;

        private string Reshape()
        {
            var to = _random.Next(3) switch
            {
                0 => ActivityShape.Hybrid,
                1 => ActivityShape.Digital,
                _ => ActivityShape.Physical,
            };
            ScheduleChange change = new(
                to,
                to == ActivityShape.Digital ? null : new(_random.Next(5, 15), []),
                to == ActivityShape.Physical ? null : new(_random.Next(5, 9), []),
                null,
                null,
                _random.Next(2) == 0 ? Unanswered.Keep : Unanswered.Release,
                "Nytt"
            );
            return Take("reshape", _it.DecideScheduleChange(Editor(Sagatun), null, change, "hash", _now), () =>
            {
                Plan();
                _model.Rehouse(Gives);
                _model.TakeBack();
                _model.FillFreeSeats(Gives);
            });
        }

        private string Take(string what, Decision<ActivityEvent> decision, Action model)
        {
            if (decision.Refusal is { } refusal)
            {
                return $"{what} {refusal.Code}";
            }

            if (decision.Events.IsEmpty)
            {
                return $"{what} nothing";
            }

            _it = _it.After(decision);
            model();
            return $"{what} yes";
        }

        private AttendanceMode Mode() =>
            _it.Seats.Digital is not null && _random.Next(3) == 0 ? AttendanceMode.Digital : AttendanceMode.Physical;

        private Guest? Somebody(RegistrationState? state = null)
        {
            var among = _model.Guests.Where(it => state is null ? it.IsActive : it.State == state).ToArray();
            return among.Length == 0 ? null : among[_random.Next(among.Length)];
        }
    }
}
