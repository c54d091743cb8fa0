using NetworkBackend.Consultations;
using NetworkBackend.Tests.Faults;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

/// <summary>
/// Long stories of random commands from many centres against a model that knows no hashes and no events: it keeps what
/// was written and what each centre had before its eyes when it signed, word for word.
/// </summary>
public class RandomHistories
{
    private const int Steps = 320;
    private static readonly int stories = Trials.Size(60, 100, 300);

    [Fact]
    [Trait("Size", "rest")]
    public void random_commands_never_leave_a_signature_on_unread_text_or_lose_an_edit()
    {
        var done = new Dictionary<string, int>();
        for (var seed = 0; seed < stories; seed++)
        {
            Story story = new(seed);
            for (var i = 0; i < Steps; i++)
            {
                var what = story.Step();
                done[what] = done.GetValueOrDefault(what) + 1;
                var hasChanged = what.EndsWith(" yes", StringComparison.Ordinal);
                var violation = hasChanged ? story.Wrong() : null;
                Assert.True(violation is null, $"seed {seed}, step {i}, {what}: {violation}");
            }
        }

        // A story in which nothing happens proves nothing.
        Assert.All(
            new[]
            {
                "write yes",
                "write precondition.failed",
                "write response.not_drafting",
                "sign yes",
                "judge yes",
                "judge verdict.text_changed",
                "reopen yes",
                "clock yes",
                "move yes",
                "confirm yes",
                "submit yes",
                "submit response.is_submitted",
                "add yes",
                "leave yes",
                "hand-over yes",
                "rename yes",
                "finish yes",
            },
            it => Assert.True(done.GetValueOrDefault(it) > stories / 10, $"{it}: {done.GetValueOrDefault(it)}")
        );
        Assert.Contains("sign response.findings_open", done.Keys);
        Assert.All(["discard yes", "send yes"], it => Assert.True(done.GetValueOrDefault(it) > stories / 20, it));
        Assert.Contains("judge response.file_fixed", done.Keys);
        Assert.True(done.GetValueOrDefault("correct yes") > stories);
        Assert.Contains("correct response.findings_open", done.Keys);
    }

    private sealed class Story(int seed)
    {
        private const string Called = "Ring 22 33 44 55.";
        private static readonly string[] texts =
        [
            "Ja.",
            "Nei.",
            "Kanskje.",
            "Vi vet ikke.",
            "Vi vil ha mer tid.",
            Called,
        ];
        private static readonly OrganisationId[] centres = [Kbt, Varres, Bikuben, Sagatun];
        private readonly Random _random = new(seed);
        private readonly List<List<string>> _written =
        [
            ["Vi støtter forslaget."],
            ["Vi har innvendinger."],
        ];
        private readonly Dictionary<OrganisationId, (Verdict Verdict, int[] Except, string[] Read)> _said = [];
        private readonly HashSet<int> _confirmed = [];
        private readonly List<OrganisationId> _parties = [Kbt, Varres, Bikuben];
        private OrganisationId _lead = Kbt;
        private List<string>? _sent;
        private string? _fixedLetter;
        private Consultation _it = Begin(
            new(
                seed % 3 + 1,
                seed % 2 == 0 ? [] : [Varres],
                seed % 5 == 0 ? IfMissed.SubmitForSigners : IfMissed.DoNotSubmit
            )
        );
        private DateTimeOffset _now = Noon;

        private JointResponse Response => _it.Response;

        /// <summary>The stories work on after the deadline, but not on a fixed file.</summary>
        private Refusal? ClosedRefusal => _fixedLetter is null ? null : _it.CheckOpenForWork(Editor(_lead), _now);

        private string Letter =>
            JournalJson.Write(
                new
                {
                    _it.Profile,
                    Response.Lead,
                    Response.Named,
                    Text = Response.CurrentSections.Select(it => it.Hash),
                }
            );

        public string Step() =>
            _random.Next(25) switch
            {
                < 5 => Write(),
                5 or 6 or 7 => Take(
                    "sign",
                    Response.ConfirmFindingsAndBeginSigning(
                        WorkContext(Editor(_lead), _now, ClosedRefusal),
                        new(Confirmed: [])
                    )
                ),
                8 or 9 or 10 => Judge(),
                11 => Take("reopen", _it.Reopen(Editor(_lead), "Nytt", "hash", _now)),
                12 => Clock(),
                13 => Confirm(),
                14 or 15 or 16 => Take("submit", _it.Submit(_now), NoteSent),
                17 or 18 => ChangeParties(),
                19 or 20 or 21 or 22 => FinishOrSend(),
                23 when _random.Next(2) == 0 => Rename(),
                _ => Take(
                    "move",
                    _it.Edit(
                        Editor(_lead),
                        null,
                        new(null, null, null, new(_now.AddDays(_random.Next(5, 90)), null), null, null, null),
                        _now,
                        NothingMissing
                    )
                ),
            };

        /// <summary>What is another than the model says; null for nothing.</summary>
        public string? Wrong()
        {
            var sections = Response.Sections;
            if (!sections.Select(it => it.Hash).SequenceEqual(_written.Select((it, i) => Section(i + 1, it[^1]).Hash)))
            {
                return "a section says something else than was written last";
            }

            if (!sections.Select(it => it.Version).SequenceEqual(_written.Select(it => it.Count)))
            {
                return "an edit is lost, or there are two of one";
            }

            if (Response.Lead != _lead || centres.Any(it => Response.IsVisibleTo(Reader(it)) != _parties.Contains(it)))
            {
                return "somebody else leads, or has access";
            }

            var outsider = new ResponseViews(texts: null!, readModel: null!, TestClock.Provider).BuildView(
                default,
                new(_it, 0),
                Caller.Public,
                coordinates: false
            );
            var isPublic =
                outsider.Response is not null
                || SubmissionOutbox.OutboxMessageForChange(Consultation.None, _it) is not null;
            if (isPublic != (_sent is not null))
            {
                return "it is public without being sent, or sent without being public";
            }

            if (_fixedLetter is not null && _fixedLetter != Letter)
            {
                return "the letter has changed since its file was fixed";
            }

            var signers = _said.Where(it => Stands(it.Value)).Select(it => it.Key).ToHashSet();
            var quorum = signers.Count >= seed % 3 + 1 && (seed % 2 == 0 || signers.Contains(Varres));
            var looked = Enumerable
                .Range(1, _written.Count)
                .All(it => _written[it - 1][^1] != Called || _confirmed.Contains(it));
            if (
                _sent is not null
                && (Response.State != ResponseState.Submitted || !_sent.SequenceEqual(_written.Select(it => it[^1])))
            )
            {
                return "what was submitted is not what there is";
            }

            if (!signers.SetEquals(Response.Named.Where(it => it.IsSignature).Select(it => it.Centre)))
            {
                return "the letter has other signers than those who read its text";
            }

            var all =
                _said.Count == Response.Parties.Length
                && _said.All(it => signers.Contains(it.Key) || IsCurrentNo(it.Value.Verdict, it.Value.Read));
            return !signers.SetEquals(Response.ValidSignatures.Select(it => it.Centre))
                    ? "a signature stands on a text that its centre did not read, or does not stand though it did"
                : Response.HasQuorum != quorum ? "the quorum is wrong"
                : Response.State is ResponseState.Ready or ResponseState.Submitted
                && !quorum
                && !(Response.IsForSignersOnly && signers.Count > 0)
                    ? "it rests on a signature that has left"
                : Response.State == ResponseState.Ready && !(quorum && all) ? "it is ready, and should not be"
                : Response.State is ResponseState.Ready or ResponseState.Submitted && !looked
                    ? "nobody has looked at what was found"
                : Response.State == ResponseState.Signing && quorum && all && looked ? "it should be ready"
                : null;
        }

        private bool Stands((Verdict Verdict, int[] Except, string[] Read) said) =>
            said.Verdict is Verdict.Sign or Verdict.SignExcept
            && Enumerable
                .Range(0, _written.Count)
                .All(i => said.Except.Contains(i + 1) || (i < said.Read.Length && said.Read[i] == _written[i][^1]));

        private bool IsCurrentNo(Verdict verdict, string[] read) =>
            verdict is not (Verdict.Sign or Verdict.SignExcept) && read.SequenceEqual(_written.Select(it => it[^1]));

        private string Write()
        {
            var by = _parties[_random.Next(_parties.Count)];
            var isNew = _written.Count < 5 && _random.Next(12) == 0;
            var number = isNew ? _written.Count + 1 : _random.Next(_written.Count) + 1;
            var text = texts[_random.Next(texts.Length)];
            var basedOn = isNew ? 0 : _written[number - 1].Count - (_random.Next(4) == 0 ? 1 : 0);
            var what = Response.AcceptsVerdicts && by == _lead ? "correct" : "write";
            return Take(
                what,
                Response.WriteSection(
                    WorkContext(Editor(isNew ? _lead : by), notOpen: ClosedRefusal),
                    basedOn,
                    Section(number, text)
                ),
                () =>
                {
                    if (isNew)
                    {
                        _written.Add([]);
                    }

                    _written[number - 1].Add(text);
                }
            );
        }

        /// <summary>Sometimes somebody has an older text before their eyes.</summary>
        private string Judge()
        {
            var centre = _parties[_random.Next(_parties.Count)];
            var read = _written.Select(it => _random.Next(10) == 0 ? it[_random.Next(it.Count)] : it[^1]).ToArray();
            var verdict = _random.Next(2) == 0 ? Verdict.Sign : (Verdict)_random.Next(1, 6); // or few stories reach a quorum
            var isReservation = verdict == Verdict.SignExcept && _random.Next(2) == 0;
            int[] except = verdict == Verdict.SignExcept && !isReservation ? [_random.Next(_written.Count) + 1] : [];
            CentreVerdict givenVerdict = new(
                centre,
                verdict,
                [.. except],
                null,
                [.. read.Select((text, i) => new SignedSection(i + 1, 0, Section(i + 1, text).Hash))],
                _now
            );
            return Take(
                "judge",
                Response.GiveVerdict(
                    WorkContext(Leader(centre), _now, notOpen: ClosedRefusal),
                    givenVerdict,
                    verdict == Verdict.Dissent || isReservation ? "Vi er uenige." : null
                ),
                () => _said[centre] = (verdict, except, read)
            );
        }

        private string ChangeParties()
        {
            var centre = centres[_random.Next(centres.Length)];
            if (!_parties.Contains(centre))
            {
                return Take(
                    "add",
                    Response.AddParty(WorkContext(Editor(_lead), _now, notOpen: ClosedRefusal), centre),
                    () => _parties.Add(centre)
                );
            }

            if (_random.Next(2) == 0)
            {
                return Take(
                    "hand-over",
                    Response.HandOverLead(WorkContext(Editor(_lead)), centre, isCentre: true),
                    () => _lead = centre
                );
            }

            return Take("leave", _it.Leave(Leader(centre), centre), () =>
            {
                _parties.Remove(centre);
                _said.Remove(centre);
            });
        }

        /// <summary>
        /// An answer belongs to the heading that was read. Only a missing case number can be filled in.
        /// </summary>
        private string Rename()
        {
            var other = $"{_random.Next()}";
            var change = _random.Next(5) switch
            {
                0 => ConsultationChange.None with { Title = other },
                1 => ConsultationChange.None with { Issuer = other },
                2 => ConsultationChange.None with { Reference = "" },
                _ => ConsultationChange.None with { Reference = other },
            };
            var fillsIn = change.Reference is not null && _it.Profile.Reference is "";
            return Take(
                "rename",
                _it.Edit(Editor(_lead), null, change, _now, NothingMissing),
                fillsIn ? null : _said.Clear
            );
        }

        private string FinishOrSend()
        {
            if (_fixedLetter is null)
            {
                return Take("finish", _it.FixFile(_now), () => _fixedLetter = Letter);
            }

            return _random.Next(2) == 0
                ? Take("discard", Response.DiscardUnsentFile(Editor(_lead), _now), () => _fixedLetter = null)
                : Take("send", _it.ConfirmFileWasSent(Editor(_lead), sentFile: null, _now), NoteSent);
        }

        private void NoteSent() => _sent = [.. _written.Select(it => it[^1])];

        private string Confirm()
        {
            var open = Response
                .PersonalDataFindings.Where(it => !Response.ConfirmedFindings.Contains(it.Finding.Id))
                .ToArray();
            return open is []
                ? "nothing found"
                : Take(
                    "confirm",
                    Response.ApproveFindingForPublication(WorkContext(Person(_lead)), open[0].Finding.Id),
                    () => _confirmed.Add(open[0].SectionNumber!.Value)
                );
        }

        private string Clock()
        {
            _now = _now.AddHours(_random.Next(1, 24 * 10));
            return Take("clock", _it.ApplyDueSteps(_now));
        }

        private string Take(string what, Decision<ConsultationEvent> decision, Action? model = null)
        {
            if (decision.Refusal is null && !decision.Events.IsEmpty)
            {
                _it = _it.After(decision);
                model?.Invoke();
            }

            return $"{what} {OutcomeCode(decision)}";
        }
    }
}
