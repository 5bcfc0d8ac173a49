// Three kinds of failure never reach the caller of a step. That of an async void method goes to the synchronization context, and that of
// Debug.Assert to the trace listeners; both would end the process. That of a task stays in the task, and only the garbage collector knows
// whether anybody has looked at it. So a collection follows each call that can have left one: few models have any.

using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.ExceptionServices;
using SimGraph.Runtime;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.States;

#pragma warning disable RS0030 // A search is not simulated.

/// <summary>Catches the failures of a user's code on the current thread that are not thrown to its caller.</summary>
internal sealed class LostFailures : IDisposable
{
    private readonly Thread _thread = Thread.CurrentThread;
    private readonly ConditionalWeakTable<Exception, object?> _thrown = [];
    private readonly AssertionListener? _assertions;
    private readonly bool _failsTasksDirectly;
    private volatile Exception? _failure;
    private bool _hasThrown;
    private bool _hasCollected;

    public LostFailures(ModelCode code)
    {
        // The builder of an async method gets only exceptions that were thrown.
        _failsTasksDirectly = code.Calls(static callee => callee.DeclaringType?.Namespace == typeof(Task).Namespace
            && callee.Name is nameof(Task.FromException) or "SetException" or "TrySetException");
        bool hasTasks = code.Calls(static callee => callee.DeclaringType?.Namespace == typeof(Task).Namespace
            || (callee as MethodInfo)?.ReturnType.Namespace == typeof(Task).Namespace);
        if (hasTasks)
        {
            AppDomain.CurrentDomain.FirstChanceException += OnThrown;
            TaskScheduler.UnobservedTaskException += OnUnobserved;
        }

        // The context keeps each continuation within its step. But while a thread has a context, .NET runs the continuations of
        // ConfigureAwait(false) on the pool, so code with that call gets none.
        if (code.Calls(static callee => callee.DeclaringType == typeof(AsyncVoidMethodBuilder))
            || (hasTasks && !code.Calls(static callee => callee.Name == nameof(Task.ConfigureAwait))))
        {
            SynchronizationContext.SetSynchronizationContext(new InlineContext(failure => _failure ??= failure));
        }

        if (code.Calls(static callee => callee.DeclaringType == typeof(Debug) || callee.DeclaringType == typeof(System.Diagnostics.Trace)))
        {
            System.Diagnostics.Trace.Listeners.Insert(0, _assertions = new AssertionListener(_thread));
        }
    }

    /// <summary>Returns a failure of the last call, or null.</summary>
    /// <param name="isThorough">Whether to look at old tasks too, which takes longer.</param>
    public Exception? Find(bool isThorough)
    {
        if (_hasThrown || _failsTasksDirectly)
        {
            Collect(isThorough ? GC.MaxGeneration : 1);
        }

        return _failure;
    }

    /// <summary>Returns a failure of any call, or null.</summary>
    public Exception? FindLate()
    {
        _hasThrown |= _hasCollected;
        return Find(isThorough: true);
    }

    public void Dispose()
    {
        AppDomain.CurrentDomain.FirstChanceException -= OnThrown;
        TaskScheduler.UnobservedTaskException -= OnUnobserved;
        SynchronizationContext.SetSynchronizationContext(null);
        if (_assertions is not null)
        {
            System.Diagnostics.Trace.Listeners.Remove(_assertions);
            _assertions.Dispose();
        }
    }

    private void Collect(int generation)
    {
        (_hasThrown, _hasCollected) = (false, true);

        // The table of tracked tasks holds the latest one of this thread, and so all that waits for it.
        _ = ActiveTaskHook.Instance?.TakeLatest();
        GC.Collect(generation);
        GC.WaitForPendingFinalizers();
    }

    private void OnThrown(object? sender, FirstChanceExceptionEventArgs thrown)
    {
        if (Thread.CurrentThread == _thread)
        {
            _thrown.AddOrUpdate(thrown.Exception, null);
            _hasThrown = true;
        }
    }

    // The tasks of other tests in the process arrive here too. If one is taken for the model's, the replay does not confirm it.
    private void OnUnobserved(object? sender, UnobservedTaskExceptionEventArgs report) => _failure ??= report.Exception.InnerExceptions
        .FirstOrDefault(failure => _thrown.TryGetValue(failure, out _) || (_failsTasksDirectly && failure.StackTrace is null));

    private sealed class AssertionListener(Thread thread) : TraceListener
    {
        public override void Fail(string? message, string? detailMessage)
        {
            if (Thread.CurrentThread == thread)
            {
                throw new InvariantViolationException($"an assertion has failed: {message} {detailMessage}".TrimEnd(' ', ':'));
            }
        }

        public override void Write(string? message)
        {
        }

        public override void WriteLine(string? message)
        {
        }
    }
}
