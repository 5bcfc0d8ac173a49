// No exception is allowed for its type alone. A call may be refused or may fail at any time, because the test cannot know what the
// component answers. Anything else needs a cause: the fault or the stop must have reached the work.

using System.Reflection;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Exceptions;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Stops.Components;

/// <summary>Judges the exceptions that leave a user's component, its calls and its peers.</summary>
/// <param name="lab">The run.</param>
/// <param name="own">The assemblies of the test and of the component.</param>
internal sealed class StopFailures(StopLab lab, params Assembly[] own)
{
    /// <summary>Whether the plan's fault can have caused an exception. It never causes a mistake or a failed assertion.</summary>
    /// <remarks>Some faults, and all in a run that is not intercepted, are not followed. Then any failed call may be theirs.</remarks>
    public bool IsOfFault(Exception exception) => lab.IsDisturbed && !Incarnation.IsDefect(exception)
        && (GivesUp(exception) || (lab.World.RunningProcess ?? lab.Machine.Process)?.IsExplained(exception) is true);

    /// <summary>Whether code reports a failed call, or has ended its process with an exit code.</summary>
    public static bool GivesUp(Exception exception) => exception is ProcessExitException || FailedCalls.AreIn(exception);

    /// <summary>Whether the user's code has refused a call on purpose, as in "the queue is full".</summary>
    public bool IsRefusal(Exception exception)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        return !ProgrammingErrors.HasFailedCheck(exception) && (own.Contains(exception.GetType().Assembly)
            || (exception is InvalidOperationException && Misuse.ThrowerOf(exception) is var thrower
                && (thrower is null || CodeOwners.IsOfUser(thrower.Assembly))));
    }

    /// <summary>Whether a call may end with an exception.</summary>
    public bool MayEndCall(Exception exception) => IsRefusal(exception) || IsOfFault(exception)
        || (!Incarnation.IsDefect(exception) && (GivesUp(exception) || IsOfStop(exception)));

    // What the user's own code throws then is a check of the test, unless it is a refusal.
    private bool IsOfStop(Exception exception)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        return lab.IsEnding && (Misuse.ThrowerOf(exception) is not { } thrower || !CodeOwners.IsOfUser(thrower.Assembly));
    }
}
