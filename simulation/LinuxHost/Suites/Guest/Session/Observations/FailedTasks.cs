// TaskScheduler.UnobservedTaskException depends on a finalizer, which runs only on request. This class reads the same flag.

using System.Diagnostics;
using System.Reflection;
using System.Runtime.ExceptionServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Suites.Guest.Session.Observations;

/// <summary>Finds a task that has failed in the user's code, and whose exception nothing has observed.</summary>
internal sealed class FailedTasks(OwnCode own)
{
    private readonly List<(Task Task, string Test)> _failed = [];
    private readonly List<Task> _excused = [];

    public void OnFailed(Task task, string test)
    {
        if (_failed.Count <= CheckLimits.FailedTasks.Max)
        {
            _failed.Add((task, test));
        }
    }

    /// <summary>The program has seen that the task has failed, as a test of an error does.</summary>
    public void OnInspected(Task task) => Excuse(task);

    public void OnFixtureTask(Task task) => Excuse(task);

    /// <summary>Returns null if there is no such task.</summary>
    public TestRunResult? Judge(TestRunResult result)
    {
        // A run with more failures usually provokes them on purpose.
        if (!CheckLimits.FailedTasks.Allows(Math.Max(_failed.Count, _excused.Count), NotedGaps.Add))
        {
            return null;
        }

        (Task Task, string Test, Exception? Exception)[] failed =
            [.. _failed.Where(static one => one.Task.IsFaulted).Select(static one => (one.Task, one.Test, ExceptionOf(one.Task)))];
        foreach ((Task task, string test, Exception? exception) in failed)
        {
            // An exception passes from task to task. Only the last of them has to be observed.
            if (exception is not null && Members.Read(HolderOf(task), "m_isHandled") is false && IsFailureOfOwnCode(exception)
                && Array.FindAll(failed, other => other.Exception == exception) is var carriers && carriers[^1].Task == task
                && !Array.Exists(carriers, carrier => _excused.Contains(carrier.Task)))
            {
                TestFailure failure = Caller.Unsimulated(() => TestFailureText.Of(exception));
                return result with
                {
                    Verdict = TestVerdict.UnobservedException,
                    Test = test,
                    Signature = $"unobserved {failure.Signature}",
                    ExceptionType = failure.ExceptionType,
                    Message = $"A task has failed, and nothing has observed its exception: {failure.Message}",
                    Frames = failure.Frames,
                };
            }
        }

        return null;
    }

    private static object? HolderOf(Task task) => Members.Read(task, "m_contingentProperties", "m_exceptionsHolder");

    // Task.Exception would mark the exception as observed.
    private static Exception? ExceptionOf(Task task) =>
        Members.Read(HolderOf(task), "m_faultExceptions") is List<ExceptionDispatchInfo> and [var first, ..] ? first.SourceException : null;

    private void Excuse(Task task)
    {
        if (_excused.Count <= CheckLimits.FailedTasks.Max)
        {
            _excused.Add(task);
        }
    }

    // The last frame has caught the exception. Anything but a task or an async method has handled it, and then stored it in a promise.
    private bool IsFailureOfOwnCode(Exception exception)
    {
        MethodBase?[] methods = [.. new StackTrace(exception).GetFrames().Select(static frame => frame.GetMethod())];
        return !Cancellations.Includes(exception)
            && methods is [.., { } last] && (AsyncFrame.FailsTask(last) || last.DeclaringType?.Namespace == "System.Threading.Tasks")
            && Array.Exists(methods, own.Contains);
    }
}
