using System.Reflection;
using SimGraph.Simulation.Interception.Programs;
using SimGraph.Simulation.Interception.Threads;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>Does for a built program what the host of .NET does: it prepares the process, calls the entry point, and exits.</summary>
internal static class MainThread
{
    private const int StackBytes = 8 << 20, TerminatedCode = 143;

    /// <summary>Ends with the program, and fails if that throws or has an exit code other than 0.</summary>
    public static async Task RunAsync(
        SimulatedProcess process, ProgramBuild build, string[] arguments, IReadOnlyDictionary<string, string> variables,
        CancellationToken stop)
    {
        process.Build = build;
        process.TimeZone = InterceptedRun.Really(() => ProgramLocale.ZoneOf(variables)) ?? process.TimeZone;
        process.Culture = InterceptedRun.Really(() => ProgramLocale.CultureOf(variables)) ?? process.Culture;
        process.Machine.World.Builds.Add(build.Identity);
        build.Probes.ToList().ForEach(process.Machine.World.Probes.Declare);
        ProgramRestarts.Of(process.Machine).Watch(process);
        Environment.CurrentDirectory = build.WorkingFolder ?? build.VisibleFolder;
        EnvironmentDetours.Prepare(build.Entry, [build.Entry.Location, .. arguments], variables);
        InterceptedRun.Really(build.ListSettings).ToList().ForEach(static one => AppContext.SetData(one.Key, one.Value));

        SignalDetours.Signals signals = process.Part<SignalDetours.Signals>();
        using CancellationTokenRegistration terminating = stop.Register(() =>
        {
            if (!signals.Raise())
            {
                ExitDetours.EndOnSignal(TerminatedCode, raisesExit: build.ExitsOnSignal);
            }
        });
        var ended = new TaskCompletionSource();
        new Thread(() => Run(process, build.Entry.EntryPoint!, arguments, ended), StackBytes).Start();
        await ended.Task;
    }

    private static void Run(SimulatedProcess process, MethodInfo main, string[] arguments, TaskCompletionSource ended)
    {
        try
        {
            object?[] parameters = main.GetParameters() is [] ? [] : [arguments.Clone()];
            int? code = main.Invoke(null, BindingFlags.DoNotWrapExceptions, binder: null, parameters, culture: null) as int?;
            Baton baton = InterceptedRun.Current.Baton;
            while (baton.StartedBy(process.Incarnation).FirstOrDefault(static one => one != Thread.CurrentThread && !one.IsBackground)
                is { } foreground)
            {
                foreground.Join();
            }

            Exception? failure = ExitDetours.RaiseExit(code);
            if (failure is null && ProgramRestarts.Of(process.Machine).GivesUp(process, failure: null))
            {
                process.Machine.ExitHosted(failure: null);
            }

            _ = failure is null ? ended.TrySetResult() : ended.TrySetException(failure);
        }
#pragma warning disable CA1031 // The machine decides what the exception means.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            ended.SetException(failure);
        }
    }
}
