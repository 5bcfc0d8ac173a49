using SimGraph.Hosting.Guest.Systems;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Native;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Containers;

/// <summary>Waits for a server that has been started during a test.</summary>
internal static class ServerReadiness
{
    private static readonly TimeSpan StartTimeMax = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(10);

    /// <summary>Returns when the server accepts clients, has ended, or takes long.</summary>
    public static async Task WaitAsync(Replica replica, Func<bool> isRunning, TimeProvider clock, CancellationToken cancellationToken)
    {
        World world = replica.Machine.World;
        TimeSpan deadline = world.Now + StartTimeMax;
        HealthCheck? check = Preset.OfServer(replica.Service)?.Health;
        var ports = new ImagePorts(replica);
        HealthProbe? probe = null;
        int attempts = 0;
        do
        {
            if (replica.Process is { IsAlive: true, HasListened: true } && check is not null && probe is null or { HasEnded: true })
            {
                probe = new HealthProbe(replica, check, attempts++);
            }

            await clock.DelayAsync(Poll, cancellationToken);
        }
        while (isRunning() && world.Now < deadline && IsStarting());

        bool IsStarting() => check is not null ? probe is not { HasEnded: true, Failure: null }
            : replica.Process is NativeProgram { IsAlive: true } program && ports.FindProblem(program) is not null;
    }
}
