// A run of a storage scenario is a series of small worlds: a recording, then a recovery for each survivor of each crash point. Their steps,
// faults and probes are summed, their hashes are folded into one, and the first violation ends the series. Each world's seed is derived
// from the run's seed and the world's number, so the entire run remains a function of the choices that its plan was drawn from.
// Only that plan is recorded and shrunk, and `--until` counts steps across all worlds. The trace shows the first world, the last one in
// which the workload ran, and the one that ended the run.

using SimGraph.Runtime;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Properties.Storage;

/// <summary>Runs worlds and aggregates their results.</summary>
/// <param name="request">The request, including its listeners.</param>
/// <param name="seed">The seed from which the worlds' seeds are derived.</param>
/// <param name="chancePoints">Whether chance points in the code fire.</param>
/// <param name="isShown">Selects, by number, the worlds whose events reach the listeners.</param>
/// <param name="origins">The crashes at which the events of the shown worlds end.</param>
internal sealed class WorldSeries(
    ScenarioRequest request, ulong seed, bool chancePoints, Func<long, bool> isShown, IReadOnlyList<DiskOrigin>? origins = null)
{
    public const long Unlimited = long.MaxValue;
    public const string TriedCounter = "storage.cases-tried";
    public const string LeftOutCounter = "storage.cases-left-out";

    /// <summary>Building a world and its disk takes as long as this many steps.</summary>
    private const int StepsPerWorld = 50;

    private const string MachineName = "storage";

    // Counts the faults that led to a violation, across the otherwise independent worlds.
    private const string FaultsToViolation = "storage.faults-to-violation";
    private static readonly TimeSpan VirtualTimeMax = TimeSpan.FromHours(1);
    private readonly SortedDictionary<string, long> _faults = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, long> _counters = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, ProbeCount> _probes = new(StringComparer.Ordinal);
    private readonly List<HashCheckpoint> _checkpoints = [];
    private readonly SeriesTrace? _trace = request.TraceListener is { } listener ? new SeriesTrace(listener, origins ?? []) : null;
    private long _points;
    private ulong _hash;
    private long _steps;
    private long _eventsFired;
    private TimeSpan _virtualTime;
    private bool _stopped;

    /// <summary>The number of worlds that have run.</summary>
    public long Worlds { get; private set; }

    /// <summary>The cost of these worlds, in steps. Unlike a time, it is the same on every machine.</summary>
    public long Work => _steps + (Worlds * StepsPerWorld);

    /// <summary>The number of the newest world in which the workload ran; later worlds only check its disk.</summary>
    public long LastWorkload { get; private set; }

    /// <summary>The origin of the newest world's disk, if that is known.</summary>
    public DiskOrigin? Origin { get; private set; }

    /// <summary>The number of faults in the newest world.</summary>
    public long LastFaults { get; private set; }

    /// <summary>The first violation.</summary>
    public Violation? Violation { get; private set; }

    /// <summary>True when no further world runs, because of a violation or because the run was stopped.</summary>
    public bool HasEnded => Violation is not null || _stopped;

    public void Count(string counter, long by = 1) => _counters[counter] = _counters.GetValueOrDefault(counter) + by;

    /// <summary>Marks a probe as reached.</summary>
    public void Reached(string probe) => AddProbe(probe, new ProbeCount(ProbeKind.Reachable, 1, 1));

    /// <summary>
    /// Yields cases until their worlds have used a part of the limit, and counts the rest. The order is random, so that the end of a long
    /// workload is tried as often as its beginning. Without a limit, it yields all cases in their order.
    /// </summary>
    public IEnumerable<T> Sample<T>(IReadOnlyList<T> cases, StorageLimits limits, double share = 1)
    {
        long begun = Work;
        ulong key = Seeds.Derive(~seed, (ulong)Worlds);
        IEnumerable<int> order = Enumerable.Range(0, cases.Count);
        foreach (int index in limits.WorkMax == Unlimited ? order : order.OrderBy(place => Seeds.Derive(key, (ulong)place)))
        {
            bool isTried = Work - begun <= limits.WorkMax * share;
            Count(isTried ? TriedCounter : LeftOutCounter);
            if (isTried)
            {
                yield return cases[index];
            }
        }
    }

    /// <summary>Saves the present moment of the running world.</summary>
    public CrashPoint Capture(int number, Machine machine, object expectation)
    {
        var point = new CrashPoint(number, machine.Disk.TakeSnapshot(), expectation)
        {
            Id = ++_points,
            World = Worlds - 1,
            Origin = Origin,
        };
        _trace?.Reach(point, machine.Name);
        return point;
    }

    /// <summary>Runs a world with one machine on a disk.</summary>
    /// <param name="setting">The disk, faults, program and script.</param>
    /// <param name="context">Describes this world and its plan for a violation report.</param>
    /// <returns>False when the series has ended.</returns>
    public bool Run(WorldSetting setting, Func<StorageMessage> context)
    {
        if (HasEnded || request.Abort.IsCancellationRequested || _steps >= request.StopAtStep)
        {
            _stopped |= Violation is null;
            return false;
        }

        long number = Worlds++;
        Origin = setting.Origin;
        LastWorkload = setting.Script is null ? LastWorkload : number;
        var world = new World(new WorldOptions
        {
            Seed = Seeds.Derive(seed, (ulong)number),
            ChancePoints = chancePoints,
            TracksTasks = TaskTracking.IsOn(seed),
            VirtualTimeMax = VirtualTimeMax,
            CaptureStacks = request.CaptureStacks,
            TraceListener = isShown(number) ? _trace?.Begin(_steps, _virtualTime) : null,
            StopAtStep = request.StopAtStep == long.MaxValue ? long.MaxValue : request.StopAtStep - _steps,
            BreakAtStep = request.BreakAtStep == long.MaxValue ? long.MaxValue : Math.Max(0, request.BreakAtStep - _steps),
            Abort = request.Abort,
        });
        RunResult result = world.Run((_, harness) => RunMachineAsync(world, harness, setting));
        Add(result, setting, context);
        return !HasEnded;
    }

    /// <summary>The combined result of all worlds.</summary>
    public RunResult Result() => new()
    {
        Seed = request.Seed,
        Hash = _hash,
        Steps = _steps,
        EventsFired = _eventsFired,
        VirtualTime = _virtualTime,
        Violation = Violation,
        Stopped = _stopped,
        Faults = _faults,
        Probes = _probes,
        Counters = _counters,
        Checkpoints = _checkpoints,
    };

    private static async Task RunMachineAsync(World world, IPlatform harness, WorldSetting setting)
    {
        Machine machine = world.AddMachine(MachineName, StrictMachines.Options with { Disk = setting.Faults });
        machine.Disk.Load(setting.Disk);
        machine.ExpectsFailure = exception =>
        {
            if (exception is StorageViolationException violation)
            {
                world.Fail(ViolationClass.Safety, violation.ViolationName, violation.Message);
            }

            return exception is StorageViolationException;
        };
        Incarnation process = machine.Boot(setting.Program);
        if (setting.Script is { } script)
        {
            await script(world, machine, harness);
        }
        else
        {
            await process.Exited;
        }
    }

    private void Add(RunResult result, WorldSetting setting, Func<StorageMessage> context)
    {
        LastFaults = result.Faults.Values.Sum();
        if (result.Violation is { } violation)
        {
            Violation = context().Complete(violation) with
            {
                Step = _steps + violation.Step,
                At = _virtualTime + violation.At,
            };
            Count(FaultsToViolation, setting.FaultsBefore + LastFaults);
        }

        _stopped |= result.Stopped;
        _steps += result.Steps;
        _eventsFired += result.EventsFired;
        _virtualTime += result.VirtualTime;
        _hash = Seeds.Derive(_hash, result.Hash);
        if ((Worlds & (Worlds - 1)) == 0 || Worlds % 64 == 0)
        {
            _checkpoints.Add(new HashCheckpoint(_steps, _hash));
        }

        foreach ((string fault, long count) in result.Faults)
        {
            _faults[fault] = _faults.GetValueOrDefault(fault) + count;
        }

        foreach ((string counter, long count) in result.Counters)
        {
            Count(counter, count);
        }

        foreach ((string probe, ProbeCount count) in result.Probes)
        {
            AddProbe(probe, count);
        }
    }

    private void AddProbe(string name, ProbeCount count) => _probes[name] = _probes.TryGetValue(name, out ProbeCount known)
        ? known with { Evaluations = known.Evaluations + count.Evaluations, Hits = known.Hits + count.Hits }
        : count;
}
