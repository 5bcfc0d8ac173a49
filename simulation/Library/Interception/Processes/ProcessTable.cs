using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>The processes of a run, each with its ID and its start time.</summary>
internal sealed class ProcessTable
{
    // Linux has IDs below 2^22, and few computers get this far. So the ID of a simulated process is hardly ever that of a real one.
    private const int FirstId = 4_000_001;

    // A boot takes less time than any message, so a client that starts with its server still finds that listening.
    private const uint BootTicksMax = 150, Bound = 1 << 24;

    private readonly List<Entry> _running = [];
    private int _nextId = FirstId;

    /// <summary>Lets the boot take its time. Ready steps stay ready, so machines that boot together still interleave.</summary>
    public void Start(Incarnation process)
    {
        World world = process.World;

        // A strategy that picks the steps would try every answer.
        uint drawn = process.Machine == world.Harness || world.Scheduler.HasPicks ? 0 : world.ChooseOptional("machine.boot-time", Bound);
        world.Scheduler.Elapse(drawn == 0 ? 0 : 1 + (drawn % BootTicksMax));
        _ = Of(process);
    }

    public Entry Of(Incarnation process)
    {
        if (_running.Find(one => one.Process == process) is not { } entry)
        {
            _running.Add(entry = new(process, _nextId++, process.Machine.Clock.WallTime));
            process.Ending += () => End(entry);
        }

        return entry;
    }

    /// <summary>Returns the running processes on the computer of a machine. Machines that share a disk are one computer.</summary>
    public IEnumerable<Entry> On(Machine machine) => _running.Where(one => one.Process.Machine.Disk == machine.Disk);

    private void End(Entry entry)
    {
        _running.Remove(entry);
        (entry.Process.Intercepted as SimulatedProcess)?.End();
    }

    internal sealed record Entry(Incarnation Process, int Id, DateTimeOffset Start);
}
