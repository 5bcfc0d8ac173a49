using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Testing;

/// <summary>Handlers of <c>ProcessExit</c>, which are subscribed while the exit code 0 would claim a result that does not exist.</summary>
internal static class FalseSuccess
{
    /// <summary>Calls may overlap. Without a patched runtime, nothing can keep the process alive.</summary>
    public static Scope ForbidExit()
    {
        AppDomain.CurrentDomain.ProcessExit += OnEarlyExit;
        return default;
    }

    public static void AllowExit() => AppDomain.CurrentDomain.ProcessExit -= OnEarlyExit;

    /// <summary>Makes this process fail unless it reaches <see cref="NoteTest"/>.</summary>
    public static void RequireTest() => AppDomain.CurrentDomain.ProcessExit += OnExitWithoutTest;

    public static void NoteTest() => AppDomain.CurrentDomain.ProcessExit -= OnExitWithoutTest;

    private static void OnEarlyExit(object? sender, EventArgs exit) => Refuse(
        "Environment.Exit(0) has ended the real process before a verdict. With SimGraph.Interception, it ends only a simulated one.");

    private static void OnExitWithoutTest(object? sender, EventArgs exit) =>
        Refuse("this command has selected no test that uses SimGraph. Has the test been renamed or skipped?");

    private static void Refuse(string reason)
    {
        if (Environment.ExitCode == 0)
        {
            Console.Error.WriteLine($"error: {reason}");
            Environment.ExitCode = (int)ViolationClass.Harness;
        }
    }

    internal readonly struct Scope : IDisposable
    {
        public void Dispose() => AllowExit();
    }
}
