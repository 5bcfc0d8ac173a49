// An entry script initialises its data with a temporary server, which passes most health checks, but accepts no other machine. And a health
// command may cost as much as a boot. So the health of an image is not checked before its ports are open.

using SimGraph.Posix;

namespace SimGraph.Hosting.Guest.Systems;

/// <summary>One wait for the server of an image to open its ports.</summary>
internal sealed class ImagePorts(Replica replica)
{
    private const int FirstEphemeralPort = 32_768;

    // Images expose more ports than they open, and a helper such as Erlang's port mapper listens long before its server.
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(5);

    private int[] _open = [];
    private TimeSpan _changedAt;

    /// <summary>After this time, only the health check decides.</summary>
    public TimeSpan WaitMax => Expected is [] ? TimeSpan.Zero : TimeSpan.FromMinutes(1);

    private IReadOnlyList<int> Expected => replica.Service.FirstBoot?.Ports ?? replica.Program.Root?.Ports ?? [];

    /// <summary>The ports that a process will probably open again at its next start.</summary>
    public static int[] Of(MachineProgram process) => Array.FindAll(process.Ports.Reachable, static port => port < FirstEphemeralPort);

    /// <summary>Returns null if the wait has ended.</summary>
    public string? FindProblem(MachineProgram process)
    {
        TimeSpan now = replica.Machine.World.Now;
        if (now - replica.StartedAt >= WaitMax)
        {
            return null;
        }

        int[] open = process.Ports.Reachable;
        (_open, _changedAt) = (open, open.SequenceEqual(_open) ? _changedAt : now);
        bool hasSettled = replica.Service.FirstBoot is null && open is not [] && now - _changedAt >= SettleTime;
        return hasSettled || Expected.All(open.Contains) ? null : $"it does not listen on port {Expected.Except(open).First()}";
    }
}
