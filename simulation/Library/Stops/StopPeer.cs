using SimGraph.Runtime;
using SimGraph.Simulation.Stops;
using SimGraph.Simulation.Stops.Components;

namespace SimGraph.Simulation.Testing;

/// <summary>Another machine in a <see cref="StopTest"/>, such as a replica or a server that the component calls.</summary>
public sealed class StopPeer
{
    /// <summary>Creates a peer that runs a program.</summary>
    /// <param name="machine">The host name of its machine.</param>
    /// <param name="program">Runs until its token is cancelled.</param>
    public StopPeer(string machine, Func<IPlatform, CancellationToken, Task> program)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(machine);
        ArgumentNullException.ThrowIfNull(program);
        (Machine, Program) = (machine, program);
    }

    /// <summary>Creates a peer that runs a component, by its method <c>StartAsync</c>, <c>Start</c> or <c>RunAsync</c>.</summary>
    /// <param name="machine">The host name of its machine.</param>
    /// <param name="create">Creates the component. Called once per plan.</param>
    public StopPeer(string machine, Func<IPlatform, object> create)
        : this(machine, (platform, stop) => HostAsync(machine, create(platform), stop)) => ArgumentNullException.ThrowIfNull(create);

    internal string Machine { get; }

    internal Func<IPlatform, CancellationToken, Task> Program { get; }

    private static async Task HostAsync(string machine, object component, CancellationToken stop)
    {
        var lifecycle = Lifecycle.Of(component.GetType());
        if (component is Task || lifecycle is { Start: null, Run: null, Stop: null })
        {
            throw new ArgumentException(
                $"the peer {machine} has no method StartAsync, Start or RunAsync: give it a program, as in (platform, stop) => ...");
        }

        await (lifecycle.Start?.CallAsync(component, stop) ?? Task.CompletedTask);
        await (lifecycle.Run?.CallAsync(component, stop) ?? Lifecycle.FindBackgroundWork(component) ?? Task.CompletedTask);
        await StopLab.UntilStoppedAsync(stop);
    }
}
