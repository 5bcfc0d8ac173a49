using System.Diagnostics;
using Microsoft.Coyote.Runtime;

namespace SimGraph.Coyote.Hooks;

/// <summary>The steps of the user's code in the latest schedule. Tests run one at a time, and so do the threads of a schedule.</summary>
internal static class StepLog
{
    private const int StepsShown = 24;
    private const int UsesShown = 8;
    private const int UsesPerLineMax = 16;

    private static readonly Queue<Step> Steps = [];
    private static readonly HashSet<ulong> Approaching = [];
    private static readonly Dictionary<string, string> Awaits = [];
    private static readonly List<(Task Task, string Place)> Starts = [];
    private static readonly Dictionary<(string Action, string Place), int> Uses = [];

    private static Step _last;

    /// <summary>Whether two threads have been about to use memory or a lock at once, in any schedule since it was cleared.</summary>
    internal static bool HasOverlapped { get; set; }

    /// <summary>The steps that certainly concern shared state.</summary>
    internal static int Count => Steps.Count(static step => step.Kind != StepKind.Use);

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
        Awaits.Clear();
        Starts.Clear();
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
    internal static bool TryCountUse(string action, string place) =>
        (Uses[(action, place)] = Uses.GetValueOrDefault((action, place)) + 1) <= UsesPerLineMax;

    /// <summary>Notes that this thread is about to use memory or a lock, until its next step.</summary>
    internal static void Approach()
    {
        if (!HasOverlapped && IsOfThisThread)
        {
            Approaching.Add(CoyoteInternals.IdOf(CoyoteInternals.OperationOfThread!));
            HasOverlapped = Approaching.Count > 1;
        }
    }

    internal static void AddAwait(string stateMachine, string place)
    {
        if (IsOfThisThread)
        {
            Add(StepKind.Wait, "awaits", place);
            Awaits[stateMachine] = place;
        }
    }

    internal static void AddStart(Task task, string place)
    {
        if (IsOfThisThread)
        {
            Starts.Add((task, place));
        }
    }

    /// <summary>The line at which an async method has last waited, or null.</summary>
    internal static string? LastAwaitOf(Type stateMachine) =>
        Awaits.GetValueOrDefault((stateMachine.IsGenericType ? stateMachine.GetGenericTypeDefinition() : stateMachine).FullName!);

    /// <summary>The line of the first <c>Task.Run</c> whose task has not ended, or null.</summary>
    internal static string? FirstUnfinishedStart() => Starts.Find(static start => !start.Task.IsCompleted).Place;

    /// <summary>The last waits, and the last accesses to memory that several operations use and one of them writes.</summary>
    internal static string[] Describe()
    {
        Step[] steps = [.. Steps];
        HashSet<string> shared = [.. steps.Where(static step => step.Kind != StepKind.Wait).GroupBy(static step => step.Subject)
            .Where(IsContended).Select(static accesses => accesses.Key)];
        steps = [.. steps.Where(step => step.Kind == StepKind.Wait || shared.Contains(step.Subject))];
        steps = [.. steps.Where((step, index) => index == 0 || step != steps[index - 1])];

        // Uses have their own allowance, because most of them, such as logging, explain nothing.
        int[] all = [.. Enumerable.Range(0, steps.Length)];
        int start = all.Where(index => steps[index].Kind != StepKind.Use).SkipLast(StepsShown).LastOrDefault(-1) + 1;
        IEnumerable<int> surplusUses = all.Where(index => steps[index].Kind == StepKind.Use).SkipLast(UsesShown);
        Step[] last = [.. all[start..].Except(surplusUses).Select(index => steps[index])];

        // A lost update begins with a read, after which its thread may pause for long. It may also be over long before the test fails.
        IEnumerable<int> reads = all[..start].DistinctBy(index => steps[index])
            .Where(index => steps[index].Kind == StepKind.Read && last.Contains(steps[index] with { Kind = StepKind.Write }));
        string[] earlier =
            [.. reads.Union(LastLostUpdate(steps)).Where(index => index < start).Order().Select(index => LineOf(steps[index]))];
        return [.. earlier, .. earlier.Length > 0 ? ["..."] : (string[])[], .. last.Select(LineOf)];
    }

    // The positions of the last write that overwrites one which its operation has not seen, of that one, and of the reads before both.
    private static int[] LastLostUpdate(Step[] steps)
    {
        Dictionary<(ulong Operation, string Subject), int> reads = [];
        Dictionary<string, (int Read, int Write)> updates = [];
        int[] lost = [];
        foreach ((int index, Step step) in steps.Index())
        {
            if (step.Kind == StepKind.Read)
            {
                reads[(step.Operation, step.Subject)] = index;
            }
            else if (step.Kind == StepKind.Write && reads.Remove((step.Operation, step.Subject), out int read))
            {
                bool overwrites = updates.TryGetValue(step.Subject, out (int Read, int Write) other) && other.Write > read;
                lost = overwrites ? [other.Read, other.Write, read, index] : lost;
                updates[step.Subject] = (read, index);
            }
        }

        return lost;
    }

    // The set-up of a test writes much that its tasks only read later, and that explains nothing.
    private static bool IsContended(IEnumerable<Step> accesses) =>
        accesses.Any(static step => step is { Kind: StepKind.Write or StepKind.Use, Operation: not 0 })
        && accesses.DistinctBy(static step => step.Operation).Skip(1).Any();

    private static string LineOf(Step step) => $"task {step.Operation} ".PadRight(9) + $"{step.Place} ".PadRight(26)
        + step.Kind switch { StepKind.Read => "reads ", StepKind.Write => "writes ", _ => string.Empty } + step.Subject;

    private readonly record struct Step(ulong Operation, StepKind Kind, string Subject, string Place);
}
