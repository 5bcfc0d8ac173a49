using System.Diagnostics;
using Microsoft.Coyote.Rewriting;
using Microsoft.Coyote.Runtime;

namespace SimGraph.Coyote.Hooks;

/// <summary>The steps of the user's code in the latest schedule. Tests run one at a time, and so do the threads of a schedule.</summary>
[SkipRewriting("It is a part of the scheduler.")]
internal static class StepLog
{
    private const int StepsShown = 24;

    private static readonly Queue<Step> Steps = [];
    private static object? _runtime;

    /// <summary>False for the threads of an ended schedule, which still run their finally blocks, and for finalizers.</summary>
    internal static bool IsOfThisThread => CoyoteInternals.RuntimeOfThread is { } runtime && runtime == _runtime
        && CoyoteInternals.IsRunning(runtime);

    /// <summary>The stack of the thread on which the schedule has failed. Coyote's own has no source lines.</summary>
    internal static string FailedStack { get; private set; } = string.Empty;

    /// <summary>Call it in the first operation of each schedule.</summary>
    internal static void Begin()
    {
        Steps.Clear();
        FailedStack = string.Empty;
        _runtime = CoyoteInternals.RuntimeOfThread;
        ((ICoyoteRuntime)_runtime!).OnFailure += static _ => FailedStack = new StackTrace(fNeedFileInfo: true).ToString();
    }

    internal static void Add(StepKind kind, string subject, string place)
    {
        if (IsOfThisThread)
        {
            Steps.Enqueue(new Step(CoyoteInternals.IdOf(CoyoteInternals.OperationOfThread!), kind, subject, place));
        }
    }

    /// <summary>The last waits, and the last accesses to memory that several operations use and one of them writes.</summary>
    internal static string[] Describe()
    {
        Step[] steps = [.. Steps];
        HashSet<string> shared = [.. steps.Where(static step => step.Kind != StepKind.Wait).GroupBy(static step => step.Subject)
            .Where(IsContended).Select(static accesses => accesses.Key)];
        string[] lines = [.. steps.Where(step => step.Kind == StepKind.Wait || shared.Contains(step.Subject)).Select(LineOf)];
        return [.. lines.Where((line, index) => index == 0 || line != lines[index - 1]).TakeLast(StepsShown)];
    }

    // The set-up of a test writes much that its tasks only read later, and that explains nothing.
    private static bool IsContended(IEnumerable<Step> accesses) =>
        accesses.Any(static step => step is { Kind: StepKind.Write, Operation: not 0 })
        && accesses.DistinctBy(static step => step.Operation).Skip(1).Any();

    private static string LineOf(Step step) => $"task {step.Operation} ".PadRight(9) + $"{step.Place} ".PadRight(26)
        + step.Kind switch { StepKind.Read => "reads ", StepKind.Write => "writes ", _ => string.Empty } + step.Subject;

    private readonly record struct Step(ulong Operation, StepKind Kind, string Subject, string Place);
}
