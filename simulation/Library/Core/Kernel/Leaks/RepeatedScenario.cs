// The program of a machine is its component, and only the scenario knows how to use it. So a further world plays the whole scenario
// several times, without random faults. There the process of that machine outlives its program, and the next boot runs the program in it.
//
// Few scenarios need this, so it waits for the end of a run whose stop has left work.
// Its result depends on no seed, and thus changes no run.

using System.Collections.Concurrent;
using SimGraph.Runtime;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Kernel.Leaks;

/// <summary>Finds the <see cref="Growth"/> of the programs in a scenario.</summary>
/// <param name="scenario">The function, which may be called any number of times.</param>
/// <param name="options">Those of a run without faults.</param>
internal sealed class RepeatedScenario(Func<World, IPlatform, Task> scenario, Func<WorldOptions> options)
{
    private readonly ConcurrentDictionary<string, Lazy<Growth>> _growth = new(StringComparer.Ordinal);

    /// <summary>Call it in a run, which waits meanwhile. A server would keep its data, so its scenario cannot be repeated.</summary>
    public Growth GrowthOf(Machine machine)
    {
        using var real = new RealScope();
        using IDisposable? unwatched = machine.World.Watchdog?.Pause();
        return machine.World is { IsIntercepted: true, HasServers: false }
            ? _growth.GetOrAdd(machine.Name, name => new(() => Measure(name))).Value : Growth.Unknown;
    }

    private static async Task EndRoundAsync(World world, Machine kept)
    {
        await kept.StopAsync(kept.Options.StopLimit);
        Machine[] others = [.. world.Machines.Where(other => other != kept)];
        Array.ForEach(others, static other => other.Crash());
        Array.ForEach(Array.FindAll(others, other => other.Disk != kept.Disk), static other => other.Wipe());
        world.HealAll();
    }

    private Growth Measure(string name)
    {
        var watch = new GrowthWatch();
        async Task RepeatAsync(World world, IPlatform harness)
        {
            for (Incarnation? first = null; !watch.IsComplete;)
            {
                // An assertion may fail on the files of an earlier round. The round then only begins less work.
                int boots = world.FindMachine(name)?.Boots ?? 0;
                await scenario(world, harness)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
                if (world.FindMachine(name) is not { Process: { } process } kept || kept.Boots == boots
                    || (!watch.NeedsNewProcess && (first ??= process) != process))
                {
                    return;
                }

                await EndRoundAsync(world, kept);
                await watch.EndCycleAsync(process);
                (watch.NeedsNewProcess ? kept : null)?.Crash();
            }
        }

        // The thread of the calling run has that run's state.
        var thread = new Thread(() => new World(options() with { Repeated = (name, watch) }).Run(RepeatAsync)) { IsBackground = true };
        thread.UnsafeStart();
        thread.Join();
        return watch.Conclude();
    }
}
