using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Kernel.Leaks;
using SimGraph.Simulation.Testing;

namespace SimGraph.Simulation.Stops.Components;

/// <summary>Starts, uses and stops several components in one process, without a fault, for a <see cref="GrowthWatch"/>.</summary>
internal sealed class RepeatedComponent<T>(UserSubject<T> subject, StopLab lab, GrowthWatch watch)
    where T : notnull
{
    private const int Calls = 5;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(400);

    // The object of each cycle, and whether one of its calls has succeeded.
    private readonly List<(object Instance, bool HasSucceeded)> _cycles = [];
    private string? _retainer;

    /// <summary>Nothing is known if a cycle fails, or without the static fields of a simulated process.</summary>
    public static Growth Measure(UserSubject<T> subject)
    {
        (var watch, RepeatedComponent<T>? repeated) = (new GrowthWatch(), null);
        var plan = new StopPlan(Seed: 1, Variant: 0, Calls * Pause, StopFault.None, default, default, Stops: 1, default) { Callers = 0 };
        var options = new WorldOptions { ChancePoints = false, VirtualTimeMax = subject.TimeMax, StepsMax = StopRun.StepsMax / 10 };
        _ = !PatchedRuntime.IsLoaded ? null : new World(options).Run(async (world, harness) =>
        {
            var lab = new StopLab(world, harness, subject, plan);
            Machine machine = lab.AddMachine(subject.MachineName);
            await subject.PrepareAsync(lab);
            repeated = new(subject, lab, watch);
            do
            {
                await machine.Boot((platform, _) => repeated.RunAsync(platform, machine.Process!)).Exited;
            }
            while (watch is { NeedsNewProcess: true, IsComplete: false } && machine.Boots < GrowthWatch.ProcessesMax);
        });
        Growth growth = watch.Conclude();
        growth.Retainer = repeated?._retainer;
        return growth;
    }

    private async Task RunAsync(IPlatform platform, Incarnation process)
    {
        process.Watch = watch;
        do
        {
            long before = lab.World.CountOf(UserCounters.Succeeded);
            _cycles.Add((await CycleAsync(platform), lab.World.CountOf(UserCounters.Succeeded) > before));

            // A cycle whose calls have failed would not begin their work again.
            lab.Require(_cycles[^1].HasSucceeded || !_cycles[0].HasSucceeded, "stop.not-repeatable", "the calls of a later component fail");
            await watch.EndCycleAsync(process);
        }
        while (!watch.NeedsNewProcess);

        // The first one may be on the stack of a thread, and a singleton may keep it.
        object[] later = [.. _cycles.Skip(1).Select(static cycle => cycle.Instance).Distinct(ReferenceEqualityComparer.Instance)!];
        _retainer = _cycles.Count == GrowthWatch.Cycles && later.Length > 1 ? Retainers.Of(process, later) : _retainer;
        lab.Machine.ExitHosted(failure: null);
        await new TaskCompletionSource().Task;
    }

    private async Task<object> CycleAsync(IPlatform platform)
    {
        StopComponent component = subject.Create(lab, platform);
        using var hang = new Alarm(lab.World, subject.Bound + StopLab.Patience, () => lab.Require(false, "stop.hangs", "a cycle hangs"));
        lab.IsEnding = false;
        await component.StartAsync(StopLab.Uncancelled);
        Task calls = subject.Options.Call is null ? Task.CompletedTask : RepeatAsync(() => component.OperateAsync(0));
        Machine? client = subject.Options.Client is not { } request ? null : lab.BootPeer(
            $"{StopTestOptions<T>.ClientPrefix}{_cycles.Count + 1}",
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
