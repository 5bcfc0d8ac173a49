using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Strategies;
using static System.FormattableString;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

// This is the search of dfs (see DepthFirstSearch) for the threads of a test. A schedule is the quiet run with a list
// of preemptions. Each run lists the points at which another thread may be ready, and the next bound adds one preemption at each point
// after the last. So no schedule is missed, and none runs twice.
//
// It cannot use DepthFirstSearch, which must know the alternatives of a decision before it tries one. Whether a blocked thread can continue
// shows only after a switch. So a point is first tried with rival 0, the ready thread that has waited longest, and that run reports how
// many rivals there were. If it reports three, the runs with the rivals 1 and 2 follow. If it reports none, nothing was preempted, and the
// run does not count as a schedule. Results count in the order of their numbers, so the number of jobs changes nothing.
/// <summary>Runs every schedule of one test without a preemption, then with one, and so on up to a bound. It ends at an error.</summary>
internal sealed class PreemptionSeries : RunSeries
{
    /// <summary>The points that are kept for the next bound. They take 32 MB.</summary>
    private const int KeptPointsMax = 4_000_000;

    private readonly int _lastBound;
    private readonly Queue<IEnumerator<Schedule>> _waiting = [];
    private readonly Dictionary<long, Schedule> _running = [];
    private readonly List<(IEnumerable<Schedule> Schedules, int Count)> _nextBound = [];
    private long _keptPoints;
    private long _schedulesOfBound;
    private bool _hasLaterPoints;
    private string? _obstacleOfNextBound;

    public PreemptionSeries(SoloSeries origin, int bound)
        : base(0)
    {
        (Origin, _lastBound) = (origin, bound);
        Coverage = new ScheduleCoverage { Obstacle = ObstacleOf(origin.Quiet!.AsReported(), preemptions: 0) };
        Enqueue([new Schedule([], [], Position: -1)], 1);
    }

    public SoloSeries Origin { get; }

    /// <summary>The bounds that it has finished. It lacks an obstacle if only a limit of the campaign has ended the search.</summary>
    public ScheduleCoverage Coverage { get; private set; }

    protected override double Weight => 1;

    protected override bool IsDecided => Coverage.Obstacle is not null;

    private int Bound => Coverage.SchedulesByPreemptions.Count;

    /// <summary>Withdraws every bound, because two runs of the test that should be equal differ.</summary>
    public void Retract() => Coverage = Coverage.Retracted("its runs are not deterministic");

    protected override TestRun RunAt(long number)
    {
        // A run that was stopped starts again with its number.
        if (!_running.TryGetValue(number, out Schedule? schedule))
        {
            while (!_waiting.Peek().MoveNext())
            {
                _waiting.Dequeue().Dispose();
            }

            _running[number] = schedule = _waiting.Peek().Current;
        }

        return new([Origin.Test], TestRun.QuietSeed) { Interruptions = schedule.Preemptions, ListsPoints = true };
    }

    protected override void Count(TestRun run, TestRunResult result)
    {
        base.Count(run, result);
        _running.Remove(Runs - 1, out Schedule? schedule);
        if (result.Preemptible is { } met && !schedule!.IsFollowedBy(met))
        {
            Retract();
        }
        else if (ObstacleOf(result, Bound) is { } obstacle)
        {
            Coverage = Coverage with { Obstacle = obstacle };
        }
        else
        {
            Extend(schedule!, result.Preemptible!);
            if (Runs == RunsMax)
            {
                FinishBound();
            }
        }
    }

    // A leak that is at most a warning has not cut its run short.
    private static string? ObstacleOf(TestRunResult result, int preemptions)
    {
        if (result.Verdict == TestVerdict.Passed || result is { IsMereWarning: true, HasPassed: true })
        {
            return null;
        }

        string subject = preemptions == 0 ? "the schedule without a preemption" : Invariant($"a schedule of the bound {preemptions}");
        return result.Verdict switch
        {
            TestVerdict.NotSimulated => $"{subject} cannot be simulated",
            _ when result.IsFailure => $"{subject} fails",
            _ => $"{subject} does not run to its end",
        };
    }

    private void Enqueue(IEnumerable<Schedule> schedules, int count)
    {
        if (count > 0)
        {
            _waiting.Enqueue(schedules.GetEnumerator());
            RunsMax += count;
        }
    }

    private void Extend(Schedule schedule, PreemptionPoints met)
    {
        if (schedule.Preemptions is [.., { Rival: 0 }])
        {
            if (met.Rivals == 0)
            {
                return;
            }

            Enqueue(Enumerable.Range(1, met.Rivals - 1).Select(schedule.WithRival), met.Rivals - 1);
        }

        _schedulesOfBound++;
        int later = met.Points.Count - schedule.Position - 1;
        _hasLaterPoints |= later > 0 || met.HasMore;
        if (Bound == _lastBound)
        {
            return;
        }

        _keptPoints += later > 0 ? met.Points.Count : 0;
        if (met.HasMore)
        {
            _obstacleOfNextBound ??= Invariant($"a run has more than {PreemptionPoints.PointsMax:N0} points for a preemption");
        }
        else if (_keptPoints > KeptPointsMax)
        {
            _obstacleOfNextBound ??= "the next bound needs too much memory";
        }
        else if (later > 0)
        {
            long[] points = [.. met.Points];
            _nextBound.Add((Enumerable.Range(schedule.Position + 1, later).Select(position => schedule.Then(points, position)), later));
        }
    }

    private void FinishBound()
    {
        IReadOnlyList<long> finished = Coverage.SchedulesByPreemptions;
        Coverage = Coverage with
        {
            SchedulesByPreemptions = _schedulesOfBound == 0 ? finished : [.. finished, _schedulesOfBound],
            SchedulesOfNextBound = _hasLaterPoints ? null : 0,
            Obstacle = _obstacleOfNextBound,
        };
        _waiting.Clear();
        if (!IsDecided)
        {
            _nextBound.ForEach(family => Enqueue(family.Schedules, family.Count));
        }

        _nextBound.Clear();
        (_keptPoints, _schedulesOfBound, _hasLaterPoints) = (0, 0, false);
    }

    /// <param name="Preemptions">In the order of the run.</param>
    /// <param name="Points">Those of the run without the last preemption.</param>
    /// <param name="Position">The index of the last preemption in <paramref name="Points"/>.</param>
    private sealed record Schedule(Interruption[] Preemptions, long[] Points, int Position)
    {
        public Schedule Then(long[] points, int position) =>
            new([.. Preemptions, new Interruption(points[position], TimeSpan.Zero) { Rival = 0 }], points, position);

        public Schedule WithRival(int rival) => this with { Preemptions = [.. Preemptions[..^1], Preemptions[^1] with { Rival = rival }] };

        /// <summary>Whether a run has repeated the earlier one up to the last preemption, and has found its rival there.</summary>
        public bool IsFollowedBy(PreemptionPoints met)
        {
            bool lacksRival = Preemptions is [.., { Rival: > 0 and var rival }] && rival >= met.Rivals;
            return !lacksRival && met.Points.Take(Position + 1).SequenceEqual(Points.Take(Position + 1));
        }
    }
}
