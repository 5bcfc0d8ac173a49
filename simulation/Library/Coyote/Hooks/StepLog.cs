using System.Diagnostics;
using System.Runtime.InteropServices;
using Microsoft.Coyote.Runtime;

namespace SimGraph.Coyote.Hooks;

/// <summary>The steps of the user's code in the latest schedule. Tests run one at a time, and so do the threads of a schedule.</summary>
internal static class StepLog
{
    private const int UsesPerLineMax = 16, AccessesPerLateStep = 64;

    private static readonly Queue<Step> Steps = [];
    private static readonly HashSet<ulong> Approaching = [];
    private static readonly Dictionary<(string Action, string Place), int> Uses = [];

    private static Step _last;

    /// <summary>Whether two threads have been about to use memory or a lock at once, in any schedule since it was cleared.</summary>
    internal static bool HasOverlapped { get; set; }

    /// <summary>The steps that certainly concern shared state.</summary>
    internal static int Count => Steps.Count(static step => step.Kind != StepKind.Use);

    /// <summary>The number of all steps.</summary>
    internal static int Length => Steps.Count;

    /// <summary>The source line of the latest step, or null.</summary>
    internal static string? LastPlace => _last.Place;

    /// <summary>The source line of the latest step if that has set a timer, or null.</summary>
    internal static string? TimerPlace => _last.Subject is "a timer" or "sets a timer" ? _last.Place : null;

    /// <summary>False for the threads of an ended schedule, which still run their finally blocks, and for finalizers.</summary>
    internal static bool IsOfThisThread => ScheduleThread.Current is { Schedule.IsRunning: true };

    /// <summary>The stack of the thread on which the schedule has failed. Coyote's own has no source lines.</summary>
    internal static string FailedStack { get; private set; } = string.Empty;

    /// <summary>Call it in the first operation of each schedule.</summary>
    internal static void Begin(object runtime)
    {
        Steps.Clear();
        Approaching.Clear();
        Uses.Clear();
        _last = default;
        FailedStack = string.Empty;
        ((ICoyoteRuntime)runtime).OnFailure += static _ => FailedStack = new StackTrace(fNeedFileInfo: true).ToString();
    }

    internal static void Add(StepKind kind, string subject, string place)
    {
        if (IsOfThisThread)
        {
            ulong operation = CoyoteInternals.IdOf(CoyoteInternals.OperationOfThread!);
            Approaching.Remove(operation);
            Steps.Enqueue(_last = new Step(operation, kind, subject, place));
        }
    }

    /// <summary>Returns false if this use has been a step often enough. A long loop of calls must not exhaust the steps.</summary>
    internal static bool TryCountUse(string action, string place) => CountUse(action, place) <= UsesPerLineMax;

    /// <summary>Likewise for an access to memory. Some later ones stay steps, because the loop may wait for another thread.</summary>
    internal static bool TryCountAccess(string memory, string place, int allUpTo) =>
        CountUse(memory, place) is var count && (count <= allUpTo || count % AccessesPerLateStep == 0);

    /// <summary>Notes that this thread is about to use memory or a lock, until its next step.</summary>
    internal static void Approach()
    {
        if (!HasOverlapped && IsOfThisThread)
        {
            Approaching.Add(CoyoteInternals.IdOf(CoyoteInternals.OperationOfThread!));
            HasOverlapped = Approaching.Count > 1;
        }
    }

    internal static Step[] ToArray() => [.. Steps];

    private static int CountUse(string subject, string place) =>
        ++CollectionsMarshal.GetValueRefOrAddDefault(Uses, (subject, place), out _);
}
