using System.Runtime.CompilerServices;
using System.Runtime.ExceptionServices;
using System.Runtime.Loader;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>Gives each process its own exit, with an exit code and the handlers that .NET calls at that time.</summary>
internal static class ExitDetours
{
    private const string EnvironmentType = "System.Environment", Domain = "System.AppDomain";
    private const string Context = "System.Runtime.Loader.AssemblyLoadContext";

    private static InterceptedRun Run => InterceptedRun.Current;

    // The end of the scenario is the end of the run, so its handlers are never called.
    private static Handlers Own => Run.Process.Machine == Run.World.Harness ? Run.Part<Handlers>()
        : (Handlers)(Run.Process.Incarnation.Handlers ??= new Handlers());

    /// <summary>Calls the handlers of the exit. Returns the failure of the process, if one throws or the exit code is not 0.</summary>
    /// <param name="code">The result of the entry point, if it has one.</param>
    public static Exception? RaiseExit(int? code)
    {
        Own.Code = code ?? Own.Code;
        return Own.RaiseExit();
    }

    /// <summary>Ends the running process, as a signal does that it has not handled. That is no failure.</summary>
    public static void EndOnSignal(int code, bool raisesExit)
    {
        Own.Code = code;
        End(raisesExit && Own.RaiseExit() is { } failure and not ProcessExitException ? failure : null);
    }

    [Replaces(EnvironmentType, "Exit")]
    private static void Exit(int code)
    {
        Own.Code = code;
        Exception? failure = Run.Process.IsRunning ? Own.RaiseExit($"Environment.Exit({code})") : null;
        End(failure ?? (Run.Process.Machine == Run.World.Harness ? Describe($"Environment.Exit({code})") : null));
    }

    // A failed Debug.Assert ends here too.
    [Replaces(EnvironmentType, "FailFast")]
    private static void FailFast(string? message)
    {
        const int AbortedCode = 134;
        Own.Code = AbortedCode;
        End(Describe($"Environment.FailFast(\"{message}\")"));
    }

    [Replaces(PatchedFiles.HookType, "FindExitCode")]
    private static ref byte FindExitCode() => ref Unsafe.As<int, byte>(ref Own.Code);

    [Detour(Domain, "add_ProcessExit")]
    private static bool AddExit(AppDomain domain, EventHandler? handler) => Change(own => own.Exit += handler);

    [Detour(Domain, "remove_ProcessExit")]
    private static bool RemoveExit(AppDomain domain, EventHandler? handler) => Change(own => own.Exit -= handler);

    [Detour(Context, "add_Unloading")]
    private static bool AddUnloading(AssemblyLoadContext context, Action<AssemblyLoadContext>? handler) =>
        Change(own => own.Unloading.Add((context, handler)));

    [Detour(Context, "remove_Unloading")]
    private static bool RemoveUnloading(AssemblyLoadContext context, Action<AssemblyLoadContext>? handler) =>
        Change(own => own.Unloading.Remove((context, handler)));

    [Detour(Context, "RaiseUnloadEvent")]
    private static void Unload(AssemblyLoadContext context) => Own.RaiseUnloading(context);

    [Detour(Domain, "add_UnhandledException")]
    private static bool AddUnhandled(AppDomain domain, UnhandledExceptionEventHandler? handler) => Change(own => own.Unhandled += handler);

    [Detour(Domain, "remove_UnhandledException")]
    private static bool RemoveUnhandled(AppDomain domain, UnhandledExceptionEventHandler? handler) =>
        Change(own => own.Unhandled -= handler);

    [Replaces("System.Runtime.ExceptionServices.ExceptionHandling", "SetUnhandledExceptionHandler")]
    private static void SetFilter(Func<Exception, bool> handler)
    {
        ArgumentNullException.ThrowIfNull(handler);
        Own.Filter = Own.Filter is null ? handler : throw new InvalidOperationException("The process already has such a handler.");
    }

    // The handlers of a shared static constructor, such as that of a coverage tool, belong to the real process.
    private static bool Change(Action<Handlers> change)
    {
        (StaticFields.IsInSharedInitializer ? null : change)?.Invoke(Own);
        return !StaticFields.IsInSharedInitializer;
    }

    private static Exception Describe(string call) => ExceptionDispatchInfo.SetCurrentStackTrace(new ProcessExitException(call));

    // The thread never continues, so no finally block runs.
    private static void End(Exception? failure)
    {
        if (Run.Process.IsRunning && failure is null)
        {
            Run.Process.Machine.ExitHosted(failure: null);
        }
        else if (Run.Process.IsRunning)
        {
            Run.Process.Machine.EndWithFailure(failure!);
        }

        throw Run.Waits.WaitForever();
    }

    // Each handler is removed before its call, because it may end the process again.
    private sealed class Handlers : IProcessHandlers
    {
        private int _code;
        private Thread? _exiting;

        public ref int Code => ref _code;

        public int ExitCode => _code;

        public EventHandler? Exit { get; set; }

        public List<(AssemblyLoadContext Context, Action<AssemblyLoadContext>? Handler)> Unloading { get; } = [];

        public UnhandledExceptionEventHandler? Unhandled { get; set; }

        public Func<Exception, bool>? Filter { get; set; }

        public bool Handles(Exception exception)
        {
            bool isHandled = false;
            return Filter is { } filter && FailureOf(() => isHandled = filter(exception)) is null && isHandled;
        }

        // As in .NET, the exception of such a handler is dropped.
        public void RaiseUnhandled(Exception exception)
        {
            (UnhandledExceptionEventHandler? all, Unhandled) = (Unhandled, null);
            foreach (var handler in Delegate.EnumerateInvocationList(exception is ProcessExitException ? null : all))
            {
                _ = FailureOf(() => handler(AppDomain.CurrentDomain, new UnhandledExceptionEventArgs(exception, isTerminating: true)));
            }
        }

        public Exception? RaiseExit() => RaiseExit(call: null);

        // As in .NET, the first exit counts, and the handlers have the time that they need.
        public Exception? RaiseExit(string? call)
        {
            _exiting = _exiting is null || _exiting == Thread.CurrentThread ? Thread.CurrentThread : throw Run.Waits.WaitForever();
            Exception? failure = FailureOf(() =>
            {
                (EventHandler? all, Exit) = (Exit, null);
                RaiseUnloading(context: null);
                all?.Invoke(AppDomain.CurrentDomain, EventArgs.Empty);
            });
            _exiting = null;
            return failure ?? (Code == 0 ? null : Describe(call ?? $"the exit code {Code}"));
        }

        public void RaiseUnloading(AssemblyLoadContext? context)
        {
            var due = Unloading.FindAll(one => one.Context == (context ?? one.Context));
            Unloading.RemoveAll(due.Contains);
            due.ForEach(static one => one.Handler?.Invoke(one.Context));
        }

        private static Exception? FailureOf(Action handler)
        {
            try
            {
                handler();
                return null;
            }
#pragma warning disable CA1031 // The caller decides what the exception of a handler means.
            catch (Exception failure)
#pragma warning restore CA1031
            {
                return failure;
            }
        }
    }
}
