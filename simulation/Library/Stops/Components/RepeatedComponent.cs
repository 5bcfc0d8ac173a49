using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Kernel.Leaks;
using SimGraph.Simulation.Testing;

namespace SimGraph.Simulation.Stops.Components;

/// <summary>Starts, uses and stops several components in one process, without a fault, for a <see cref="GrowthWatch"/>.</summary>
internal sealed class RepeatedComponent<T>(UserSubject<T> subject, StopLab lab, IPlatform platform)
    where T : notnull
{
    private const int Calls = 5;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(400);

    /// <summary>Returns <see cref="Growth.Unknown"/> if a cycle fails, or without the static fields of a simulated process.</summary>
    public static Growth Measure(UserSubject<T> subject)
    {
        Growth? growth = null;
        var plan = new StopPlan(Seed: 1, Variant: 0, Calls * Pause, StopFault.None, default, default, Stops: 1, default) { Callers = 0 };
        var options = new WorldOptions { ChancePoints = false, VirtualTimeMax = subject.TimeMax, StepsMax = StopRun.StepsMax / 10 };
        _ = !PatchedRuntime.IsLoaded ? null : new World(options).Run(async (world, harness) =>
        {
            var lab = new StopLab(world, harness, subject, plan);
            Machine machine = lab.AddMachine(subject.MachineName);
            await subject.PrepareAsync(lab);
            await machine.Boot(async (platform, _) =>
            {
                growth = await new RepeatedComponent<T>(subject, lab, platform).RunAsync(machine.Process!);
                machine.ExitHosted(failure: null);
                await new TaskCompletionSource().Task;
            }).Exited;
        });
        return growth ?? Growth.Unknown;
    }

    private async Task<Growth> RunAsync(Incarnation process)
    {
        GrowthWatch watch = process.Watch = new();
        List<(object Instance, long Successes)> cycles = [];
        while (cycles.Count < GrowthWatch.Cycles)
        {
            long before = lab.World.CountOf(UserCounters.Succeeded);
            cycles.Add((await CycleAsync(cycles.Count), lab.World.CountOf(UserCounters.Succeeded) - before));
            await watch.EndCycleAsync(process);
        }

        // A cycle whose calls have failed would not begin their work again.
        bool hasFailed = cycles[0].Successes > 0 && cycles.Exists(static cycle => cycle.Successes == 0);
        Growth growth = (hasFailed ? new GrowthWatch() : watch).Conclude();

        // The first one may be on the stack of a thread, and a singleton may keep it.
        object[] later = [.. cycles.Skip(1).Select(static cycle => cycle.Instance).Distinct(ReferenceEqualityComparer.Instance)!];
        growth.Retainer = later.Length > 1 && process.Intercepted is StaticFields statics ? Retainers.Of(statics, later) : null;
        return growth;
    }

    private async Task<object> CycleAsync(int number)
    {
        StopComponent component = subject.Create(lab, platform);
        using var hang = new Alarm(lab.World, subject.Bound + StopLab.Patience, () => lab.Require(false, "stop.hangs", "a cycle hangs"));
        lab.IsEnding = false;
        await component.StartAsync(StopLab.Uncancelled);
        Task calls = subject.Options.Call is null ? Task.CompletedTask : RepeatAsync(() => component.OperateAsync(0));
        Machine? client = subject.Options.Client is not { } request ? null : lab.BootPeer(
            $"{StopTestOptions<T>.ClientPrefix}{number + 1}",
            (own, stop) => RepeatAsync(() => subject.TryCallAsync(lab, () => request(own, stop))));
        await lab.WaitAsync(Calls * Pause);
        await component.StopAsync(0);
        await component.CloseAsync();
        await calls;
        client?.Crash();
        return component.Instance!;
    }

    private async Task RepeatAsync(Func<Task> call)
    {
        for (int made = 0; made < Calls && !lab.IsEnding; made++)
        {
            await call();
            await lab.WaitAsync(Pause);
        }
    }
}
