using System.Diagnostics;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Simulation.Interception.Races.Detection;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Formats the stacks of hosted threads for reports.</summary>
internal static class StackText
{
    private const int FramesMax = 12;

    // The frames through which the simulator calls Main.
    private static readonly string[] CallsOfMain =
    [
        " SimGraph.Hosting.", " SimGraph.Posix.", " SimGraph.Rules.", " System.RuntimeMethodHandle.InvokeMethod(",
        " System.Reflection.MethodBaseInvoker.", " System.Reflection.RuntimeMethodInfo.Invoke(", " InvokeStub_", " System.SimulatorHook.",
    ];

    /// <summary>The text of an exception without the frames of the simulator.</summary>
    public static string Of(Exception exception) => string.Join(
        Environment.NewLine,
        Caller.Unsimulated(exception.ToString).Split(Environment.NewLine).Where(static line => !IsCallOfMain(line)));

    /// <summary>Applies <see cref="OfProgram"/> to the stack of the current thread.</summary>
    public static string OfCaller() => OfProgram(new StackTrace(fNeedFileInfo: true));

    /// <summary>Returns the stack of the program while the simulator records an event on its thread.</summary>
    public static string OfEvent() => OfProgram(new StackTrace(new StackTrace(fNeedFileInfo: true).GetFrames().SkipWhile(IsOfSimulator)));

    /// <summary>Returns the frames of the program and its libraries, innermost first.</summary>
    public static string OfProgram(StackTrace stack)
    {
        List<string> lines = Caller.Unsimulated(stack.ToString).Split(Environment.NewLine, StringSplitOptions.RemoveEmptyEntries)
            .Where(static line => !line.Contains($" {typeof(RaceDetector).Namespace}.", StringComparison.Ordinal))
            .TakeWhile(static line => !line.Contains(" SimGraph.Simulation.", StringComparison.Ordinal))
            .Where(static line => !IsCallOfMain(line))
            .SkipWhile(static line => line.Contains(" System.Threading.", StringComparison.Ordinal) && !IsTaskWait(line))
            .ToList();

        // The caller in the program matters even if many frames of the framework are above it.
        return string.Join(Environment.NewLine, lines.Take(FramesMax).Concat(lines.Skip(FramesMax).Where(IsOwnFrame).Take(FramesMax / 2)));
    }

    /// <summary>Whether a line of a stack trace is a synchronous wait for a task.</summary>
    public static bool IsTaskWait(string line) =>
        line.Split('(')[0].Split(" System.Threading.Tasks.Task.") is [_, var method] && method.Contains("Wait", StringComparison.Ordinal);

    /// <summary>Reduces a stack to the frames of the program, and the call that the innermost of them has made.</summary>
    public static string[] OwnFrames(string stack)
    {
        string[] frames = stack.Split(Environment.NewLine, StringSplitOptions.RemoveEmptyEntries);
        int first = Array.FindIndex(frames, IsOwnFrame);

        // The frame that calls Main has the same name, but no source line.
        return first < 0 ? [] : [.. frames.Where((frame, i) =>
            i == first - 1 || (IsOwnFrame(frame) && !(i > 0 && frames[i - 1].StartsWith($"{frame} in ", StringComparison.Ordinal))))];
    }

    /// <summary>Whether the name of a type or an assembly is one of .NET or ASP.NET Core.</summary>
    public static bool IsFramework(string name) =>
        name.StartsWith("System.", StringComparison.Ordinal) || name.StartsWith("Microsoft.", StringComparison.Ordinal);

    /// <summary>Whether a line of a stack trace belongs to the program or its libraries.</summary>
    public static bool IsOwnFrame(string line) => line.Contains(":line ", StringComparison.Ordinal)
        || (line.TrimStart().Split(' ', 2) is ["at", var method] && !IsFramework(method)
            && !method.StartsWith("Interop.", StringComparison.Ordinal));

    private static bool IsOfSimulator(StackFrame frame) =>
        frame.GetMethod()?.Module is var module && (module == typeof(World).Module || GuestModules.Contains(module));

    private static bool IsCallOfMain(string line) => Array.Exists(CallsOfMain, call => line.Contains(call, StringComparison.Ordinal));
}
