// Runs a workload once and saves the disk and the expectation whenever either has changed. The moment just before an in-flight operation
// takes effect represents all moments since the previous one: the disk is the same, and the expectation includes every promise made in
// between.

using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Storage;

/// <summary>Records the crash points of one run of a workload.</summary>
internal sealed class Recording(IStorageWorkload workload)
{
    private readonly List<CrashPoint> _points = [];
    private long _changes = -1;
    private object? _expectation;
    private int _operations;

    /// <summary>The crash points, in order; the last one is the end of the run.</summary>
    public IReadOnlyList<CrashPoint> Points => _points;

    /// <summary>Runs and records the workload.</summary>
    /// <returns>False when the series has ended.</returns>
    public bool Run(WorldSeries worlds, DiskSnapshot disk, string what, long faultsBefore = 0) => worlds.Run(
        new WorldSetting(disk, workload.RunAsync)
        {
            FaultsBefore = faultsBefore,
            Script = async (_, machine, _) =>
            {
                machine.Disk.OperationLanding = () => Take(worlds, machine);
                await machine.Process!.Exited;
                machine.Disk.OperationLanding = null;
                Take(worlds, machine);
            },
        },
        () => new($"while the workload was recorded ({what})", workload));

    /// <summary>
    /// Runs a workload, interrupts it at a random moment, and returns the surviving disk with its expectation. Returns null when the series
    /// has ended.
    /// </summary>
    public static (DiskSnapshot Disk, object Expectation)? CutOff(WorldSeries worlds, IStorageWorkload workload, ulong seed, string what)
    {
        var recording = new Recording(workload);
        return recording.Run(worlds, DiskSnapshot.Empty, what) ? recording.CutOff(seed) : null;
    }

    /// <summary>Returns the disk that survives an interruption at a random moment, with its expectation.</summary>
    public (DiskSnapshot Disk, object Expectation) CutOff(ulong seed)
    {
        CrashPoint point = _points[(int)(seed % (ulong)_points.Count)];
        Survivor[] survivors = [.. new SurvivalPatterns(point.Disk, subsetsMax: 0, chosenMax: 2, seed).All()];
        return (survivors[(seed >> 32) % (ulong)survivors.Length].Disk, point.Expectation);
    }

    private void Take(WorldSeries worlds, Machine machine)
    {
        _operations++;
        object expectation = workload.CaptureExpectation();
        if (machine.Disk.Changes == _changes && ReferenceEquals(expectation, _expectation))
        {
            return;
        }

        _changes = machine.Disk.Changes;
        _expectation = expectation;
        _points.Add(worlds.Capture(_operations, machine, expectation));
    }
}
