using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel.Exceptions;

namespace SimGraph.Simulation.Kernel;

/// <content>The failures of a process that a fault has made acceptable.</content>
public sealed partial class Incarnation
{
    /// <summary>Whether it has had an error on which a correct program may give up.</summary>
    internal bool MayFail { get; set; }

    /// <summary>Is asked when an exception or an exit code ends a built program. Returns whether the program will be restarted.</summary>
    internal Func<Exception, bool>? GivesUp { get; set; }

    /// <summary>Whether it runs a built program, and not a function.</summary>
    internal bool IsBuilt => GivesUp is not null;

    /// <summary>How it has ended; null while it is alive.</summary>
    internal ProcessExit? Exit { get; private set; }

    /// <summary>As for a task in a scope, cancellation after a stop request counts as a clean end of the program.</summary>
    internal bool IsCleanEnd(Exception? failure) =>
        failure is null || (failure is OperationCanceledException && StopRequest.IsCancellationRequested);

    /// <summary>Whether a fault or a stop has reached the work that has created an exception. Only an intercepted run knows.</summary>
    internal bool IsExplained(Exception exception) => World.Interceptor?.Explains(this, exception) is true;

    /// <summary>Whether it may end with an exception, because an error of its disk has made it give up.</summary>
    internal bool IsOfDiskError(Exception exception) => MayFail && !IsDefect(exception);

    /// <summary>Whether it may end with an exception: for that reason, or because a fault has failed the stop that was requested.</summary>
    internal bool IsExcused(Exception exception) => IsOfDiskError(exception) || (StopRequest.IsCancellationRequested
        && IsExplained(exception) && World.Interceptor!.IsDisturbed(this, TaskScope.DefaultStopLimit));

    /// <summary>Whether an exception is a failed assertion, or a mistake such as a null reference. No fault excuses that.</summary>
    internal static bool IsDefect(Exception exception)
    {
        using Interception.PatchedRuntime.Scope real = Interception.PatchedRuntime.Use(null);
        return ProgrammingErrors.HasFailedCheck(exception) || Misuse.Flatten(exception).Any(Misuse.Is);
    }
}
