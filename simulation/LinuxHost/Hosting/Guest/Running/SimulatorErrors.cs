// The simulator's code runs on the threads of programs, so its exceptions travel through their code. A program may catch one, and fail
// later in its own way. The stack trace of an exception still shows where it began, and whether it reached a program.

using System.Diagnostics;
using System.Reflection;
using System.Runtime.ExceptionServices;
using System.Runtime.Loader;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Reuse;
using SimGraph.Hosting.Guest.Runtime.Rewriting;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Guest.Stops;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Runtime;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Running;

/// <summary>Keeps the latest exceptions of a run, so that a failure of the simulator is not blamed on a program.</summary>
internal sealed class SimulatorErrors : IDisposable
{
    private readonly Exception?[] _latest = new Exception?[256];
    private uint _thrown;

    /// <summary>Each hosted process that starts later inherits the handler.</summary>
    public SimulatorErrors() => AppDomain.CurrentDomain.FirstChanceException += Add;

    /// <summary>Finds an exception of the simulator that has reached a program, or that the verdict is about.</summary>
    public static Exception? Find(IEnumerable<Exception> exceptions, Violation? verdict)
    {
        return exceptions.FirstOrDefault(one => IsOfSimulator(one.GetBaseException()) && (ReachedProgram(one) || IsVerdict(one)));

        bool IsVerdict(Exception thrown) => verdict is { Class: ViolationClass.Unhandled }
            && verdict.Message.Contains($"{thrown.GetType()}: {thrown.Message}", StringComparison.Ordinal);
    }

    /// <summary>Replaces the verdict of a failed run if the simulator has failed.</summary>
    public RunResult Explain(RunResult failed)
    {
        if (failed.Violation?.Class == ViolationClass.Harness || Find(_latest.OfType<Exception>(), failed.Violation) is not { } error)
        {
            return failed;
        }

        string message = $"the simulator failed, so this run says nothing about the programs: {error}";
        var violation = new Violation(ViolationClass.Harness, UnfinishedRun.SimulatorError, message, failed.Steps, failed.VirtualTime);

        // A campaign of tests continues after a test that it cannot simulate, but it must not pass.
        Exception cause = error.GetBaseException();
        string place = MethodsOf(cause).FirstOrDefault() is { DeclaringType: not null } origin ? $" in {CallSites.NameOf(origin)}" : "";
        KeyValuePair<string, long> unmet = Premises.Of(
            isMet: false, $"the simulator itself failed in a run. Report that as its bug, with {cause.GetType().Name}{place}");
        return failed with
        {
            Violation = violation.WithException(cause),
            Counters = failed.Counters.Append(unmet).ToDictionary(),
        };
    }

    public void Dispose() => AppDomain.CurrentDomain.FirstChanceException -= Add;

    // The core library is shared, so its frames belong to their caller.
    private static IEnumerable<MethodBase> MethodsOf(Exception exception) => new StackTrace(exception).GetFrames()
        .Select(static frame => frame.GetMethod()).OfType<MethodBase>().Where(static method => method.Module != typeof(object).Module);

    private static bool IsOfSimulator(MethodBase method) =>
        !method.Module.Assembly.IsDynamic && AssemblyLoadContext.GetLoadContext(method.Module.Assembly) == AssemblyLoadContext.Default;

    private static bool ReachedProgram(Exception exception) => !MethodsOf(exception).All(IsOfSimulator);

    private static bool IsOfSimulator(Exception exception)
    {
        MethodBase? origin = MethodsOf(exception).TakeWhile(IsOfSimulator)
            .FirstOrDefault(static method => GuestModules.Contains(method.Module));
        return origin is not null && !IsOnBehalfOfRuntime(exception, origin.DeclaringType?.Namespace);
    }

    // Where the simulator replaces the runtime's waits, pools and loader, it throws what the runtime would. An early stop throws on
    // purpose, to end its test.
    private static bool IsOnBehalfOfRuntime(Exception exception, string? origin) => exception switch
    {
        OutOfMemoryException or DllNotFoundException or EntryPointNotFoundException => true,
        OperationCanceledException when origin == typeof(EarlyStop).Namespace => true,
        NullReferenceException or IndexOutOfRangeException or InvalidCastException or KeyNotFoundException
            or InvariantViolationException => false,
        FileNotFoundException or FileLoadException or BadImageFormatException or TypeLoadException or MissingMemberException
            when origin == typeof(ProcessAssemblies).Namespace || origin == typeof(RewrittenAssemblies).Namespace => true,
        _ => origin == typeof(ThreadCalls).Namespace || origin == typeof(ProcessCore).Namespace,
    };

    private void Add(object? sender, FirstChanceExceptionEventArgs raised)
    {
        // Each await throws the same exception again.
        if (_latest[_thrown % _latest.Length] != raised.Exception)
        {
            _latest[++_thrown % _latest.Length] = raised.Exception;
        }
    }
}
