using SimGraph.Simulation.Kernel;

namespace SimGraph.Posix.Files;

/// <summary>
/// Detects interleaved writes to one disk. Two processes share a disk only when a service is started twice. One may take over from the
/// other, but they must not write alternately. The resulting corruption could take thousands of writes to show.
/// </summary>
internal sealed class DiskWriters
{
    // In the order of their first writes.
    private readonly List<Incarnation> _writers = [];

    public void CheckWrite(Machine machine, string path)
    {
        Incarnation writer = machine.Process!;
        if (!_writers.Contains(writer))
        {
            _writers.Add(writer);
        }
        else if (_writers.FindLast(other => other.Machine.Disk == machine.Disk) is { } latest && latest != writer)
        {
            machine.Fail(
                ViolationClass.Safety,
                "hosted.two-writers",
                $"{machine.Name} writes /{path} after {latest.Machine.Name}, another start of its command, has written to the same disk");
        }
    }
}
