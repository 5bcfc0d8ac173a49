namespace SimGraph.Coyote.Hooks;

/// <summary>An operation of Coyote that gets a thread when it is first scheduled.</summary>
internal sealed class DeferredOperation(ParameterizedThreadStart body, object runtime, object operation)
{
    // A new thread would get the context of its creator.
    private readonly ExecutionContext? _context = ExecutionContext.Capture();

    internal OperationThread? Thread { get; private set; }

    /// <summary>After the end of a schedule, Coyote interrupts the threads of its unfinished operations.</summary>
    internal bool HasScheduleEnded => !CoyoteInternals.IsRunning(runtime);

    internal void Assign(OperationThread owner, Thread thread)
    {
        Thread = owner;
        CoyoteInternals.Register(runtime, operation, thread);
    }

    /// <summary>Returns when the operation has ended, and Coyote has scheduled the next one.</summary>
    internal void Run(ExecutionContext empty)
    {
        ExecutionContext.Run(_context ?? empty, body.Invoke, state: null);
        CoyoteInternals.Unregister(runtime, operation, System.Threading.Thread.CurrentThread);
    }
}
