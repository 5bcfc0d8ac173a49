using System.Diagnostics;

namespace SimGraph.Hosting.Threads;

/// <summary>Formats the stacks of hosted threads for reports.</summary>
internal static class StackText
{
    private const int FramesMax = 12;

    // The frames through which the simulator calls Main.
    private static readonly string[] CallsOfMain =
    [
        " SimGraph.Hosting.", " System.RuntimeMethodHandle.InvokeMethod(", " System.Reflection.MethodBaseInvoker.",
        " System.Reflection.RuntimeMethodInfo.Invoke(", " InvokeStub_",
    ];

    /// <summary>The text of an exception without the frames of the simulator.</summary>
    public static string Of(Exception exception) => string.Join(
        Environment.NewLine,
        exception.ToString().Split(Environment.NewLine).Where(static line => !IsCallOfMain(line)));

    /// <summary>Applies <see cref="OfProgram"/> to the stack of the current thread.</summary>
    public static string OfCaller() => OfProgram(new StackTrace(fNeedFileInfo: true));

    /// <summary>Returns the frames of the program and its libraries, innermost first.</summary>
    public static string OfProgram(StackTrace stack)
    {
        IEnumerable<string> lines = stack.ToString().Split(Environment.NewLine, StringSplitOptions.RemoveEmptyEntries)
            .TakeWhile(static line => !line.Contains(" SimGraph.Simulation.", StringComparison.Ordinal))
            .Where(static line => !IsCallOfMain(line))
            .SkipWhile(static line => line.Contains(" System.Threading.", StringComparison.Ordinal))
            .Take(FramesMax);
        return string.Join(Environment.NewLine, lines);
    }

    private static bool IsCallOfMain(string line) => Array.Exists(CallsOfMain, call => line.Contains(call, StringComparison.Ordinal));
}
