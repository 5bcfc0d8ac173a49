using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Native;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Systems.Faults;

/// <summary>A failover to a standby. Faults may interrupt it, so it is repeated until the standby is a primary.</summary>
/// <param name="machines">The machines of the system.</param>
/// <param name="standby">The replica to promote.</param>
/// <param name="clock">A clock that no fault affects.</param>
internal sealed class Promotion(SystemMachines machines, Replica standby, TimeProvider clock)
{
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);

    private readonly Failover _failover = Preset.OfServer(standby.Service)!.Failover!;

    // The process in which the command is running.
    private MachineProgram? _promoting;

    private bool IsStandby => MachineFiles.Exists(standby.Machine, MachineFiles.PathOf(_failover.StandbyFileOf(standby.Program)));

    public async Task RunAsync()
    {
        // Two primaries would both accept writes, so the old one is fenced first.
        foreach (Machine primary in machines.Of(standby.Service.StandbyOf!))
        {
            machines.Kill(primary);
        }

        while (!standby.HasEnded && standby.Machine.World.Violation is null && (IsStandby || _promoting is { IsAlive: true }))
        {
            if (_promoting is not { IsAlive: true })
            {
                await machines.WaitUntilHealthyAsync(standby.Machine, timeout: null, CancellationToken.None);
                if (standby.Process is NativeProgram { IsAlive: true } server)
                {
                    _promoting = server;
                    server.Kernel.Run("promote", token => PromoteAsync(server, token));
                }
            }

            await clock.DelayAsync(Poll, CancellationToken.None);
        }
    }

    private async Task PromoteAsync(NativeProgram server, CancellationToken cancellationToken)
    {
        NativeCommand command = server.Command with { Program = "/bin/sh", Arguments = ["-c", _failover.Command] };
        await server.RunAsync(command, server.Output, cancellationToken);
        _promoting = null;
    }
}
