using SimGraph.Runtime;

namespace SimGraph.Simulation.Kernel;

/// <summary>Runs a machine's program as the main task of a process and ends the process with it.</summary>
internal sealed class MainTask(
    Machine machine, SimulatedTask task, LedgerEntry entry, IPlatform platform, Func<IPlatform, CancellationToken, Task> program)
{
    public void Start() => _ = RunAsync();

    private Task CallProgramAsync() => program(platform, task.Incarnation.StopRequest.Token);

    private async Task RunAsync()
    {
        Exception? failure = null;
        try
        {
            entry.Task = task;
            task.Body = machine.World.Interceptor?.StartAsync(task.Incarnation, CallProgramAsync) ?? CallProgramAsync();
            await task.Body;
        }
#pragma warning disable CA1031 // The machine decides what the exception means.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            failure = exception;
        }

        if (task.Incarnation is { IsAlive: true, Handlers: { } handlers } && task.Incarnation.IsCleanEnd(failure))
        {
            failure = handlers.RaiseExit() ?? failure;
        }

        // A failed task would keep its exception and all that it refers to.
        task.Body = null;

        // The exit gives cancelled work its last steps, and then judges it.
        (task.HasEnded, task.MayBeOutlived) = (true, task.MayBeOutlived || !machine.IsStrict);
        task.Incarnation.Ledger.Remove(entry);

        // The program may end inside the call that completes its last await. After that call, Task.WaitAsync still disposes its timer,
        // and an async method that has made the call may wait again. So a clean exit is checked when the step is over.
        Scheduler scheduler = machine.World.Scheduler;
        if (failure is null or OperationCanceledException && scheduler.Current == task)
        {
            scheduler.AtEndOfStep += () => machine.MainEnded(task.Incarnation, failure);
            return;
        }

        machine.MainEnded(task.Incarnation, failure);
    }
}
